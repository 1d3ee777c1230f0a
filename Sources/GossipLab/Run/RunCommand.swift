import ArgumentParser
import Engine
import Files
import Formats
import Maelstrom
import ProtocolFiles
import Text

/// `gossip-lab run`: runs one scenario, once or with many seeds, and reports on it.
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

            Exit status: 0 when the run is valid, 1 when a value was lost or is missing at some \
            node in the end, 2 when the options are wrong, 70 when the program failed, 130 after \
            Ctrl-C.
            """)

    @Option(help: ReportFormat.help)
    var format = ReportFormat.text

    @Option(runs: "The number of runs, with seeds from --seed on. Their means are reported.")
    var seeds: Int?

    @Option(
        name: .shortAndLong,
        help: ArgumentHelp("Maelstrom's workload; only broadcast is simulated.", valueName: "name"))
    var workload: String?

    @Flag(help: "Report only what a sweep keeps: nothing on groups or failure detection.")
    var asSweep = false

    @OptionGroup(title: "A session of the dashboard")
    var repetition: SessionOptions

    @OptionGroup(title: "Scenario")
    var options: ScenarioOptions

    /// The session to repeat, or else the scenario. They are kept because a pipe can be read only
    /// once.
    private var session: Session?
    private var scenario = Scenario()

    private enum CodingKeys: CodingKey {
        case format, seeds, workload, asSweep, repetition, options
    }

    mutating func validate() throws {
        if let workload, workload != "broadcast" {
            throw ValidationError(
                "only broadcast is simulated: for real nodes, use 'gossip-lab test -w \(workload) --bin FILE'."
            )
        }
        options = try repetition.movingWords(to: options)
        session = try repetition.session(with: options)
        try session?.checkEnd()
        scenario = try (isScripted ? session?.scripted() : session?.scenario) ?? options.scenario()
        if let seeds { _ = try scenario.seed.seeds(seeds) }
    }

    /// True if the commands of a session become a part of the scenario.
    private var isScripted: Bool { seeds != nil || asSweep }

    private var challenge: BroadcastChallenge? { options.given.challenge }

    /// The commands of a session, and the defaults that `--do` has changed.
    private func facts(about session: Session) -> [Fact] {
        let commands = session.timedLines.map { [Fact("commands", $0.listed(atMost: 12))] } ?? []
        guard repetition.hasCommands, let usual = try? options.scenario() else { return commands }
        let changed = ["rate", "gossip-mode"].filter { usual.text(of: $0) != scenario.text(of: $0) }
        guard !changed.isEmpty else { return commands }
        let list = changed.map { "--\($0) \(scenario.text(of: $0))".unbroken }.joined(
            separator: " and ")
        return commands + [
            Fact(
                "defaults",
                "--do begins with those of the dashboard, \(list); for those of 'run', add "
                    + "--preset maelstrom-grid".unbroken)
        ]
    }

    func run() throws {
        Scenario.announce(repetition.warnings(about: options, in: scenario))
        for note in session?.notes ?? [] { StandardError.writeLine("gossip-lab: \(note)") }
        if options.given.contains("topology") {
            Scenario.announceUnusedTopology(in: [scenario])
        }
        if let session, session.isRecorded, !isScripted { return try run(session) }
        let preset = options.given.presetName
        Scenario.announceCost(of: [scenario])
        let line = ProgressLine()
        if let seeds {
            ProtocolConsole.nameRuns { "seed \($0.seed)" }
            let report = SeriesReport(running: scenario, seedCount: seeds) { progress in
                line.update { progress().text(count: seeds) }
            }
            let membership =
                scenario.detectsFailures && !report.isPartial
                ? MembershipSeries(of: scenario, seedCount: seeds) { count in
                    line.update { "failure detection: \(count) of \(seeds) runs" }
                } : nil
            line.clear()
            try end(
                report.text(challenge: challenge, preset: preset, membership: membership),
                report.json.with("membership", membership?.json).withVerdict(
                    in: challenge, on: report.evidence), isPartial: report.isPartial,
                isValid: report.isValid)
        } else if asSweep {
            let report = Experiment(scenario).run { progress in line.update { progress.text } }
            line.clear()
            try end(
                report.text(
                    repeatedBy: scenario.command, explainedBy: explanation(of: report),
                    challenge: challenge),
                report.json.withVerdict(in: challenge, on: [ChallengeEvidence(report)]),
                isPartial: report.isPartial, isValid: report.isValid)
        } else {
            let (report, groups) = Experiment(scenario).runByGroups { progress in
                line.update { progress.text }
            }
            let membership =
                scenario.detectsFailures && !report.isPartial
                ? Experiment(scenario).membership { progress in
                    line.update { "failure detection: \(progress.text)" }
                } : nil
            line.clear()
            session?.announceDifference(from: report.digest, replacing: line)
            try end(
                report.text(
                    repeatedBy: scenario.command(beside: [], preset: preset),
                    explainedBy: explanation(of: report), groups: groups,
                    membership: membership, challenge: challenge, preset: preset),
                report.json(with: groups, membership).withVerdict(
                    in: challenge, on: [ChallengeEvidence(report)]), isPartial: report.isPartial,
                isValid: report.isValid)
        }
    }

    /// Repeats a session up to its end.
    private func run(_ session: Session) throws {
        let injected = session.entries.compactMap { entry -> Fault? in
            switch entry.liveCommand {
            case .strike(let fault): fault
            case .partition(let kind): .partition(kind)
            default: nil
            }
        }
        Scenario.announceCost(of: [session.scenario], with: injected)
        let line = ProgressLine()
        let history = session.repeated { now in
            line.update { "\(Int(now.sinceStart.inSeconds)) simulated seconds" }
        }
        line.clear()
        let report = history.run.finalReport
        for command in history.run.pendingMessageCommands {
            StandardError.writeLine(
                "gossip-lab: '\(command.line)' had no effect: no such message was sent")
        }
        if !ProgressLine.isInterrupted,
            let substitute = try repetition.substitute(for: session, endingWith: report.digest)
        {
            for note in substitute.notes { StandardError.writeLine("gossip-lab: \(note)") }
            return try run(substitute)
        }
        let repeated = Session(
            scenario: session.scenario, entries: history.entries, end: history.end,
            digest: report.digest)
        let command = (["gossip-lab"] + CommandLine.arguments.dropFirst()).shellCommand
        // A session often ends while values are still in flight.
        try end(
            report.text(
                repeatedBy: command, explainedBy: explanation(of: report, in: session),
                challenge: challenge,
                session: (facts(about: session), session.entries.map(\.liveCommand))),
            repeated.json(with: report).withVerdict(in: challenge, on: [ChallengeEvidence(report)]),
            isPartial: ProgressLine.isInterrupted, isValid: report.isPartial || report.isValid)
    }

    /// Returns the command that explains a missing value; nil if there is none.
    private func explanation(of report: RunReport) -> String? {
        report.valueToExplain.map {
            scenario.command("explain", beside: ["\($0)"], preset: options.given.presetName)
        }
    }

    /// Returns that command for a session, with the options as they were typed.
    private func explanation(of report: RunReport, in session: Session) -> String? {
        guard let value = report.valueToExplain, (try? session.scripted()) != nil else {
            return nil
        }
        let ownOptions: Set<Substring> = ["--format", "--workload", "-w"]
        let typed = CommandLine.arguments.dropFirst()
        let shared = zip(typed, typed.dropFirst()).filter { before, word in
            !ownOptions.contains(before[...]) && !ownOptions.contains(word.prefix { $0 != "=" })
        }
        return (["gossip-lab", "explain", "\(value)"] + shared.map(\.1)).shellCommand
    }

    /// Prints the report, and throws the exit status unless it is 0.
    private func end(
        _ text: @autoclosure () -> String, _ json: @autoclosure () -> JSONValue, isPartial: Bool,
        isValid: Bool
    ) throws {
        try format.write(text(), json())
        if isPartial { throw ExitCode.interrupted }
        if !isValid { throw ExitCode.invalidRun }
    }
}
