import ArgumentParser
import Checkers
import Engine
import Files
import Formats
import Harness
import Maelstrom
import Text
import Workloads

/// `gossip-lab explain`: explains how one value of a run spread, as in `gossip-lab explain 17`.
///
/// The run is simulated from the options, or read from a trace or from the log of a test of real
/// nodes. In each case, its events are folded into a `ValueJourney`, which an `Explanation` puts
/// into words. With `--lost` or `--slowest`, a first pass over the run finds the value.
///
/// `validate` sorts out the arguments. Then `answer(showing:)` leads to one of the two extensions
/// below: for a simulated run, or for a run in a file.
struct ExplainCommand: ParsableCommand {
    enum Format: String, CaseIterable, ExpressibleByArgument {
        case text, csv
    }

    static let configuration = CommandConfiguration(
        commandName: "explain",
        abstract: "Run one scenario and explain how one of its values spread.",
        usage: "gossip-lab explain [<value> | --lost | --slowest] [<name> ...] [<options>]",
        discussion: """
            Shows which nodes learned the value at each hop, the path to the last node and its \
            delays, the fate of the messages that carried the value, which nodes lost or never got \
            it and why, and the reads that determine Maelstrom's stable latency. The run is the \
            same as 'gossip-lab run' with these options, whose report lists lost and missing \
            values. For example: gossip-lab explain 17 --preset maelstrom-grid

            Where gossip runs in rounds, a table has the informed nodes and the messages after \
            each round: gossip-lab explain 0 --preset epidemic --format csv

            With a bandwidth limit or a validation time, each hop of the path is split into \
            validation, queue (behind the sender's earlier messages), upload and flight: \
            gossip-lab explain 0 --preset ethereum

            --trace takes a file from 'gossip-lab trace', which is verified against a new run \
            unless another engine or a protocol file made it, or the log of 'gossip-lab test', such as store/latest. \
            For transactions, kafka and lin-kv, the number is a key, and the output is that key's \
            history.

            Exit status: 0 after an explanation, whether or not the value is lost, 2 when the \
            options are wrong or no client broadcast the value, 70 when the program failed, 130 \
            after Ctrl-C, which ends the run with what happened so far, or the reading of a log.
            """)

    /// The first word, which `validate` sorts out with the others. It need not be the value.
    @Argument(
        help: ArgumentHelp(
            "The value: 0 for the first one that a client broadcast, 1 for the next … (default: 0)",
            valueName: "value"))
    var first: String?

    /// `--lost` or `--slowest`, which choose the value in place of a number.
    @Flag var notable: NotableValue?

    /// The value that was given by its number.
    private var number: ValueID?

    /// True if value 0 is explained because the user chose none.
    private var isValueAssumed: Bool { number == nil && notable == nil }

    @Option(
        help: ArgumentHelp(
            "Read the run from this trace; - is standard input.", valueName: "file"))
    var trace: String?

    @Option(help: "The output: an explanation, or the informed nodes and the messages as csv.")
    var format = Format.text

    @OptionGroup(title: "Scenario")
    var options: ScenarioOptions

    /// The options that repeat a session. Its `words` are the bare words after `first`.
    @OptionGroup(title: "A session of the dashboard")
    var repetition: SessionOptions

    /// The run. It is kept because a pipe can be read only once.
    private var request = RunRequest()

    /// The properties that come from the command line. `validate` sets the others.
    private enum CodingKeys: CodingKey {
        case first, notable, trace, format, options, repetition
    }

    // MARK: Arguments

    /// Sorts out words such as `17 maelstrom-grid` or `lost store/latest`. The value and the folder
    /// of a test may stand before or after the names of settings.
    mutating func validate() throws {
        var words = repetition.words
        if let first { words.insert(first, at: 0) }

        if trace == nil, let index = words.firstIndex(where: Self.isPathOfTest) {
            trace = words.remove(at: index)
        }
        if let path = words.first(where: { $0.contains("/") && BareWord.option(for: $0) == nil }) {
            throw ValidationError(
                "there is no run in '\(path)': give the folder that 'gossip-lab test' has printed.")
        }
        if let index = words.firstIndex(where: Self.isMeantAsValue) {
            try chooseValue(words.remove(at: index))
        }

        // The remaining words describe the scenario.
        repetition.words = words
        request = try RunRequest(repetition, options)
        if let trace, request.differsFromDefault {
            throw ValidationError(
                "'--trace \(trace)' has a scenario of its own: leave its options out.")
        }
        try checkFilesDiffer(inputs: [trace].compactMap(\.self))
    }

    /// Returns true for the folder or the log of a test: `store/latest`, `store/latest/log.ndjson`.
    private static func isPathOfTest(_ word: String) -> Bool {
        guard Int(word) == nil, !BareWord.allNames.contains(word) else { return false }
        return word.hasSuffix("/log.ndjson") || RunStore.logPath(in: word) != word
    }

    /// Returns true for `17` or `slowest`, and for a word such as `1x` that is more likely a
    /// mistyped value than a mistyped name of a setting.
    private static func isMeantAsValue(_ word: String) -> Bool {
        if Int(word) != nil { return true }
        if BareWord.option(for: word) != nil { return false }
        if NotableValue(rawValue: word) != nil { return true }

        let looksLikeName = word.count > 3 && (word.first?.isLetter ?? false)
        return !looksLikeName
    }

    /// Takes a number such as `17`, or `lost` or `slowest`. Throws a `ValidationError`.
    private mutating func chooseValue(_ word: String) throws {
        if let notable {
            throw ValidationError(
                "'\(word)' and '--\(notable.rawValue)' both choose the value: leave one out.")
        }
        if let named = NotableValue(rawValue: word) {
            notable = named
            return
        }

        do {
            number = ValueID(try OptionText.wholeNumber(word, in: 0...999_999_999))
        } catch {
            throw ValidationError("The value '\(word)' is invalid for '<value>': \(error)")
        }
    }

    // MARK: The answer

    /// The output of the command.
    struct Answer {
        let text: String
        /// True if the run was ended early.
        var isPartial = false
    }

    func run() throws {
        let answer = try answer(showing: ProgressLine())
        try StandardOutput.writeLine(answer.text)

        // A partial run need not have been interrupted: the end of a session also leaves one.
        if answer.isPartial && ProgressLine.isInterrupted { throw ExitCode.interrupted }
    }

    func answer(showing progressLine: ProgressLine) throws -> Answer {
        defer { progressLine.clear() }
        guard let trace else { return try simulatedAnswer(showing: progressLine) }

        var value = number ?? ValueID(0)
        if let notable {
            let found = try notable.findValue(inFileAt: trace, showing: progressLine)
            try Self.exitIfSearchWasInterrupted()
            guard let found else { return emptyAnswer(noting: notable.notFoundFact.line) }
            value = found
        }
        return try storedAnswer(on: value, inFileAt: trace, showing: progressLine)
    }

    /// Returns `explanation` in the chosen format. Throws if no client has broadcast the value.
    private func formattedAnswer(from explanation: Explanation) throws -> Answer {
        guard !explanation.isUnknownValue else { throw InputFailure(explanation.unknownValueText) }

        switch format {
        case .text: return Answer(text: explanation.text, isPartial: explanation.isPartial)
        case .csv:
            if explanation.isValueHidden {
                return emptyAnswer(noting: Explanation.hiddenValueFact.line)
            }
            return Answer(text: explanation.csv, isPartial: explanation.isPartial)
        }
    }

    /// Returns an answer that is only a `note` on why there is nothing to show. A table then has no
    /// rows, and the note goes to standard error.
    private func emptyAnswer(noting note: String) -> Answer {
        guard format == .csv else { return Answer(text: note) }
        StandardError.writeLine(note)
        return Answer(text: SpreadCurve.csvHeader)
    }

    /// Ends the command if Ctrl-C has interrupted the search for a notable value.
    private static func exitIfSearchWasInterrupted() throws {
        guard ProgressLine.isInterrupted else { return }
        StandardError.writeLine("gossip-lab: ended before the value was found")
        throw ExitCode.interrupted
    }
}

// MARK: - A simulated run

extension ExplainCommand {
    private func simulatedAnswer(showing progressLine: ProgressLine) throws -> Answer {
        request.printWarnings()
        let experiment = Experiment(request.scenario)
        let shouldContinue = { (progress: RunProgress) in progressLine.update { progress.text } }

        var value = number ?? ValueID(0)
        if let notable {
            let report = experiment.run(while: shouldContinue)
            try Self.exitIfSearchWasInterrupted()
            guard let found = notable.value(in: report) else {
                progressLine.clear()
                request.printResultWarnings(report.scriptResult, digest: report.digest)
                return emptyAnswer(noting: notable.notFoundText(in: report))
            }
            value = found
        }

        let journey = experiment.journey(of: value, while: shouldContinue)
        var explanation = Explanation(
            scenario: request.scenario, journey: journey, isInterrupted: ProgressLine.isInterrupted)
        progressLine.clear()
        request.printResultWarnings(journey.scriptResult, digest: journey.digest)

        // The user chose no value, and value 0 may not show what went wrong with the others.
        if isValueAssumed, journey.state == .complete, journey.valueCount > 1 {
            let report = experiment.run(while: shouldContinue)
            explanation.remarks = Self.remarks(onMissingValuesIn: report)
        }
        return try formattedAnswer(from: explanation)
    }

    /// Returns a remark such as `3 other values are missing: add '--lost' to explain one`, or none.
    private static func remarks(onMissingValuesIn report: RunReport) -> [Fact] {
        let count = report.missingValues.reduce(0) { $0 + $1.count }
        guard count > 0, !ProgressLine.isInterrupted else { return [] }

        let values = count.groupedWithNoun("other value is", plural: "other values are")
        let missing = report.endsEarly ? "missing so far" : "missing"
        return [Fact("caution", "\(values) \(missing): add '--lost' to explain one")]
    }
}

// MARK: - A run in a file

extension ExplainCommand {
    /// Reads a trace or the log of a test. The first line tells which it is.
    private func storedAnswer(
        on value: ValueID, inFileAt path: String, showing progressLine: ProgressLine
    ) throws -> Answer {
        var lines = try NumberedLines(path: RunStore.logPath(in: path))
        let firstLine = try lines.readFirstEntry()

        guard let json = try? JSONValue(parsing: firstLine.bytes[...]),
            TestRecord.Reader.canRead(json)
        else {
            var file = try TraceFile(firstLine, followedBy: lines)
            return try formattedAnswer(
                from: explanation(of: value, inTrace: &file, showing: progressLine))
        }

        let log = try TestLog(json, followedBy: lines)
        progressLine.stopCatchingInterrupts()
        if log.record.plan.workload.hasKeys {
            return Answer(text: try history(ofKey: value, in: log, showing: progressLine))
        }
        return try formattedAnswer(
            from: explanation(of: value, inTestLog: log, showing: progressLine))
    }

    /// Returns the explanation of a value in the trace of a simulated run.
    private func explanation(
        of value: ValueID, inTrace file: inout TraceFile, showing progressLine: ProgressLine
    ) throws -> Explanation {
        var journey = ValueJourney(of: value, in: file.scenario)
        // The other values are measured only for the remark on a missing value.
        var measurements = isValueAssumed ? Measurements(nodeCount: file.scenario.nodeCount) : nil
        func take(_ entry: TimedEvent) {
            journey.fold(entry.event, at: entry.instant)
            measurements?.fold(entry.event, at: entry.instant)
        }

        do {
            if file.canBeRepeated {
                _ = try file.verify(
                    while: { progress in progressLine.update { progress.text } }, take)

                // The reason why a value is missing depends on the nodes' plans, which a trace
                // does not contain. A new run has them.
                if !ProgressLine.isInterrupted, !journey.absences.isEmpty {
                    let repeated = Experiment(file.scenario).journey(of: value)
                    journey.state = repeated.state
                    journey.timerDueAfterEnd = repeated.timerDueAfterEnd
                }
            } else {
                try file.read(while: { number in progressLine.update { "line \(number)" } }, take)
            }
        } catch {
            // The same Ctrl-C may have ended the program that writes into a pipe.
            guard ProgressLine.isInterrupted else { throw error }
        }

        var explanation = Explanation(
            scenario: file.scenario, journey: journey, isInterrupted: ProgressLine.isInterrupted)
        explanation.remarks = remarks(onMissing: measurements?.ledger.firstMissingValue)
        return explanation
    }

    /// Returns the explanation of a value that real nodes spread.
    private func explanation(
        of value: ValueID, inTestLog log: consuming TestLog, showing progressLine: ProgressLine
    ) throws -> Explanation {
        let plan = log.record.plan
        var journey = ValueJourney(of: value, nodeCount: plan.nodeNames.count)
        var reads = LastReads(of: value, nodeCount: plan.nodeNames.count)
        var controlMessageCount = 0
        var usesServices = false
        let messages = try log.readValues(showing: progressLine) { entry, clientMessage, outcome in
            if case .delivered(let message) = entry.event, outcome == .control,
                message.content.carries(value)
            {
                controlMessageCount += 1
            }
            // Services, such as `lin-kv`, are numbered after the nodes.
            if case .sent(let message) = entry.event, message.source.index >= plan.nodeNames.count {
                usesServices = true
            }
            journey.fold(entry.event, at: entry.instant)
            reads.record(entry, clientMessage, in: plan)
        }

        // The protocol of real nodes is not known, so plain anti-entropy stands in for it.
        var scenario = plan.scenario
        scenario.broadcastProtocol.rule = .antiEntropyOnly
        scenario.broadcastProtocol.antiEntropy = AntiEntropy(.push, every: .seconds(5), fanout: 1)

        let names = usesServices ? plan.addresses : plan.nodeNames
        let hasDefaultNames = names == names.indices.map { "n\($0)" }
        var explanation = Explanation(
            scenario: scenario, journey: journey, realRunSummary: plan.summary,
            realNodeNames: hasDefaultNames ? [] : names, lastReads: reads)
        explanation.isValueHidden = messages.mayHideValue(value)
        explanation.controlMessageCount = controlMessageCount
        explanation.remarks = reads.findings(of: log.record)
        explanation.remarks += remarks(onMissing: log.record.firstMissingValue)
        return explanation
    }

    /// Returns the history of a key in a test of real nodes. In a workload with keys, the `17` of
    /// `explain 17` is a key, although it was parsed as a `ValueID`.
    private func history(
        ofKey key: ValueID, in log: consuming TestLog, showing progressLine: ProgressLine
    ) throws -> String {
        guard format == .text else {
            throw InputFailure("the history of a key is no table: leave out '--format csv'.")
        }

        try log.read(showing: progressLine)
        guard let history = log.record.keyHistory(ofKey: "\(key.index)") else {
            throw InputFailure("no client has used key \(key): give another one.")
        }
        return Evidence.lines(of: history, naming: log.record.plan.name(ofProcess:))
            .joined(separator: "\n")
    }

    /// Returns a remark for a user who chose no value, if another `value` than 0 is missing. It
    /// gives the number, because `--lost` cannot search a pipe.
    private func remarks(onMissing value: ValueID?) -> [Fact] {
        guard isValueAssumed, let value, value != ValueID(0), !ProgressLine.isInterrupted else {
            return []
        }
        return [Fact("caution", "value \(value) is missing: add its number to explain it")]
    }
}
