import ArgumentParser
import Engine
import Files
import Formats
import Maelstrom
import ProtocolFiles

/// `gossip-lab run`: runs one scenario, once or with many seeds, and reports on it.
///
/// `validate` turns the options into a `RunRequest`, and `run` takes one of three paths:
///
///     gossip-lab run heap                          one run, with all details (`RunResults`)
///     gossip-lab run heap --runs 20                a series over 20 seeds (`SeriesReport`)
///     gossip-lab run … --job … --format ndjson     one run of a sweep, as a line of JSON
struct RunCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "run",
        abstract: "Run one scenario in simulated time and report on it.",
        usage: "gossip-lab run [<name> ...] [<options>]",
        discussion: """
            The default is the challenge's load: 100 operations per second for 20 s on a grid of \
            25, without anti-entropy, seed 42. The same options and seed give the same run on \
            every machine. Ctrl-C ends the run and prints the statistics so far; a second Ctrl-C \
            exits at once.

            With --latency-map, the report adds statistics per group: the latency to all its \
            nodes, the values that it lacked when a fault ended, the time to catch up, and its \
            traffic to each other group.

            The line that 'gossip-tui' prints when it ends works here, too: it repeats the same \
            run, and prints its statistics.

            Exit status: 0 when the run is valid or 'end' stops it early, 1 when a value was lost \
            or is missing at some node in the end, 2 when the options are wrong, 70 when the \
            program failed, 130 after Ctrl-C.

            --challenge adds the runs that the challenge requires, such as one with partitions. \
            The status is then 0 if it is passed, 1 if it is not passed, and 2 if it is not judged.
            """)

    @Option(help: ReportFormat.help)
    var format = ReportFormat.text

    /// The number of runs, from `--runs`; nil for a single run.
    @Option(runs: "The number of runs, with seeds from --seed on. Their means are reported.")
    var seeds: Int?

    @Option(
        name: .shortAndLong,
        help: ArgumentHelp("Maelstrom's workload; only broadcast is simulated.", valueName: "name"))
    var workload: String?

    @Flag(help: "Report only what a sweep keeps: nothing on groups or failure detection.")
    var asSweep = false

    @Option(
        help: ArgumentHelp(
            "Print the line of one run of a sweep. 'gossip-lab sweep --list-jobs' writes this option.",
            valueName: "job"),
        transform: SweepJob.init(argument:))
    var job: SweepJob?

    @OptionGroup(title: "A session of the dashboard")
    var repetition: SessionOptions

    @OptionGroup(title: "Scenario")
    var options: ScenarioOptions

    /// The run that `validate` has built. It is kept because an option may name a pipe, which can
    /// be read only once.
    private var request = RunRequest()

    private enum CodingKeys: CodingKey {
        case format, seeds, workload, asSweep, job, repetition, options
    }

    mutating func validate() throws {
        if let workload, workload != "broadcast" {
            throw ValidationError(
                "only broadcast is simulated: for real nodes, use 'gossip-lab test -w \(workload) --bin FILE'."
            )
        }

        let isJob = job != nil
        let printsOneLine = seeds == nil && format == .ndjson
        if isJob && !printsOneLine {
            throw ValidationError(
                "'--job' prints the line of one run: give '--format ndjson', and no '--runs'.")
        }

        // Only an ordinary run replays a stored session up to the very event at which it ended.
        let isOrdinaryRun = seeds == nil && !asSweep && !isJob
        request = try RunRequest(
            repetition, options, replaysToLastEvent: isOrdinaryRun, isJob: isJob)

        // This throws if the last seed would overflow.
        if let runCount = seeds { _ = try request.scenario.seed.consecutiveSeeds(runCount) }
    }

    func run() throws {
        if let job {
            try runJob(job)
            return
        }

        QuickBuild.relaunchOptimized(ifLarge: [request.scenario], seedCount: seeds ?? 1)
        request.printWarnings()

        if let runCount = seeds {
            try runSeries(of: runCount)
        } else {
            try runOnce(request)
        }
    }

    /// Prints the line of `job`, and succeeds even if the run is invalid. The warnings about the
    /// scenario are left out, because they have come with the list of jobs.
    private func runJob(_ job: SweepJob) throws {
        let progressLine = ProgressLine()
        let results = RunResults(
            running: request.scenario, hasDetails: false, showing: progressLine)
        let report = results.report

        let json = try job.line(measuring: report) {
            progressLine.update { "measuring the metrics" }
        }
        progressLine.clear()

        guard !report.isInterrupted, let json else { throw ExitCode.interrupted }
        try StandardOutput.writeJSON(json.description)
    }

    private func runOnce(_ request: RunRequest) throws {
        let progressLine = ProgressLine()
        var results = RunResults(
            running: request.scenario, hasDetails: !asSweep, showing: progressLine)
        let report = results.report
        progressLine.clear()

        // If another version has saved the session, today's digest may differ. The session is then
        // run again, with its commands placed by their times alone.
        let checksDigest = !asSweep && !report.isInterrupted
        if checksDigest, let fallback = try request.fallbackRequest(afterDigest: report.digest) {
            Scenario.printWarnings([fallback.session?.replayWarning].compactMap(\.self))
            try runOnce(fallback)
            return
        }

        results.addAnswer(to: request.wholeChallenge, in: request.scenario) { text in
            progressLine.update { text }
        }
        progressLine.clear()

        request.printResultWarnings(report.scriptResult, digests: [report.digest])
        try format.write(
            results.text(for: request),
            results.json(in: request.challenge, as: recordedSession(of: request, in: report)))

        if report.isInterrupted { throw ExitCode.interrupted }
        try exitUnlessSuccessful(isValid: RunOutcome(report).isValid, answer: results.answer)
    }

    /// Throws the exit status that answers the command line's question, unless it is 0.
    private func exitUnlessSuccessful(isValid: Bool, answer: ChallengeAnswer?) throws {
        if let verdict = answer?.verdict, request.asksAboutChallenge || verdict == .interrupted {
            if verdict != .passed { throw ExitCode(verdict.exitStatus) }
        } else if !isValid {
            throw ExitCode.invalidRun
        }
    }

    /// Returns the session to store in the JSON, so that the dashboard can open the run; nil if
    /// there is nothing to store, and with `--as-sweep`.
    private func recordedSession(of request: RunRequest, in report: RunReport) -> Session? {
        guard !asSweep, let session = request.session, session.hasActivity else { return nil }
        return session.recorded(by: report)
    }

    private func runSeries(of count: Int) throws {
        let progressLine = ProgressLine()
        ProtocolConsole.nameRuns { "seed \($0.seed)" }
        let report = SeriesReport(running: request.scenario, seedCount: count) { progress in
            progressLine.update { progress().text(totalCount: count) }
        }
        let membership = measureFailureDetection(after: report, showing: progressLine)
        let answer = request.wholeChallenge.map { challenge in
            ChallengeAnswer(to: challenge, after: report.evidence, of: request.scenario) { text in
                progressLine.update { text }
            }
        }
        progressLine.clear()

        Scenario.warnAboutUnusedCommands(in: report.outcomes)
        request.printResultWarnings(nil, digests: report.outcomes.map(\.digest))
        let json = { report.json.appendingMember("membership", membership?.json) }
        try format.write(
            report.text(for: request, membership: membership, answer: answer),
            answer?.added(to: json())
                ?? json().withVerdict(in: request.challenge, on: report.evidence))

        if report.isPartial { throw ExitCode.interrupted }
        try exitUnlessSuccessful(isValid: report.isValid, answer: answer)
    }

    /// Runs the seeds of `series` again to follow the failure detector; nil if the scenario has no
    /// failure detector, or if the series was interrupted.
    private func measureFailureDetection(
        after series: SeriesReport, showing progressLine: ProgressLine
    ) -> MembershipSeries? {
        guard series.scenario.detectsFailures, !series.isPartial else { return nil }

        let endsEarly = series.outcomes.contains(where: \.endsEarly)
        let scenario = series.scenario.forFailureDetection(endsEarly: endsEarly)
        let count = series.requestedCount
        return MembershipSeries(of: scenario, seedCount: count) { finishedCount in
            progressLine.update { "failure detection: \(finishedCount) of \(count) runs" }
        }
    }
}
