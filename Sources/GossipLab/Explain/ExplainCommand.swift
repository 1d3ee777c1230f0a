import ArgumentParser
import Checkers
import Engine
import Files
import Formats
import Harness
import Maelstrom
import Text
import Workloads

/// `gossip-lab explain`: explains how one value of a run spread.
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

    @Argument(
        help: ArgumentHelp(
            "The value: 0 for the first one that a client broadcast, 1 for the next … (default: 0)",
            valueName: "value"))
    var first: String?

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

    @OptionGroup(title: "A session of the dashboard")
    var repetition: SessionOptions

    /// The run. It is kept because a pipe can be read only once.
    private var request = RunRequest()

    private enum CodingKeys: CodingKey {
        case first, notable, trace, format, options, repetition
    }

    mutating func validate() throws {
        // The value and the folder of a test may stand before or after the names.
        var words = [first].compactMap(\.self) + repetition.words
        if trace == nil, let index = words.firstIndex(where: Self.isTest) {
            trace = words.remove(at: index)
        }
        if let path = words.first(where: { $0.contains("/") && BareWord.option(for: $0) == nil }) {
            throw ValidationError(
                "there is no run in '\(path)': give the folder that 'gossip-lab test' has printed.")
        }
        let isValue = { (word: String) in
            Int(word) != nil || (BareWord.option(for: word) == nil && !Self.isMeantAsName(word))
        }
        if let index = words.firstIndex(where: isValue) { try choose(words.remove(at: index)) }
        repetition.words = words
        request = try RunRequest(repetition, options)
        if let trace, request.differsFromDefault {
            throw ValidationError(
                "'--trace \(trace)' has a scenario of its own: leave its options out.")
        }
        try checkFilesDiffer(inputs: [trace].compactMap(\.self))
    }

    private static func isTest(_ word: String) -> Bool {
        guard Int(word) == nil, !BareWord.allNames.contains(word) else { return false }
        return word.hasSuffix("/log.ndjson") || RunStore.logPath(in: word) != word
    }

    private static func isMeantAsName(_ word: String) -> Bool {
        NotableValue(rawValue: word) == nil && word.count > 3 && word.first?.isLetter == true
    }

    /// Takes a number, or the name of a notable value. Throws a `ValidationError`.
    private mutating func choose(_ word: String) throws {
        if let notable {
            throw ValidationError(
                "'\(word)' and '--\(notable.rawValue)' both choose the value: leave one out.")
        }
        notable = NotableValue(rawValue: word)
        guard notable == nil else { return }
        do {
            number = ValueID(try OptionText.wholeNumber(word, in: 0...999_999_999))
        } catch {
            throw ValidationError("The value '\(word)' is invalid for '<value>': \(error)")
        }
    }

    func run() throws {
        let answer = try answer(showing: ProgressLine())
        try StandardOutput.writeLine(answer.text)
        // The end of a session also leaves a run unfinished.
        if answer.isPartial && ProgressLine.isInterrupted { throw ExitCode.interrupted }
    }

    /// An explanation, and a flag that is true if its run was ended early.
    typealias Answer = (text: String, isPartial: Bool)

    func answer(showing line: ProgressLine) throws -> Answer {
        defer { line.clear() }
        guard let trace else { return try simulatedAnswer(showing: line) }
        guard let notable else { return try answer(on: number ?? ValueID(0), in: trace, line) }
        let value = try notable.findValue(inFileAt: trace, showing: line)
        try Self.checkSearch()
        return try value.map { try answer(on: $0, in: trace, line) }
            ?? answer(noting: notable.notFoundFact.line)
    }

    private func simulatedAnswer(showing line: ProgressLine) throws -> Answer {
        request.printWarnings()
        let scenario = request.scenario
        let experiment = Experiment(scenario)
        let isWanted = { (progress: RunProgress) in line.update { progress.text } }

        var value = number ?? ValueID(0)
        if let notable {
            let report = experiment.run(while: isWanted)
            try Self.checkSearch()
            guard let found = notable.value(in: report) else {
                line.clear()
                request.printResultWarnings(report.scriptResult, digest: report.digest)
                return answer(noting: notable.notFoundText(in: report))
            }
            value = found
        }
        var explanation = Explanation(
            scenario: scenario, journey: experiment.journey(of: value, while: isWanted),
            isInterrupted: ProgressLine.isInterrupted)

        let journey = explanation.journey
        line.clear()
        request.printResultWarnings(journey.scriptResult, digest: journey.digest)
        if isValueAssumed, journey.state == .complete, journey.valueCount > 1 {
            explanation.remarks = Self.remarks(onOthersIn: experiment.run(while: isWanted))
        }
        return try answer(explanation)
    }

    /// Returns a remark for users who chose no value, if value 0 does not show what went wrong.
    private static func remarks(onOthersIn report: RunReport) -> [Fact] {
        let count = report.missingValues.reduce(0) { $0 + $1.count }
        guard count > 0, !ProgressLine.isInterrupted else { return [] }
        let values = count.groupedWithNoun("other value is", plural: "other values are")
        return [
            Fact(
                "caution",
                "\(values) missing\(report.endsEarly ? " so far" : ""): add '--lost' to explain one"
            )
        ]
    }

    /// Returns that remark for a file. It has a number, because `--lost` cannot search a pipe.
    private func remarks(onMissing value: ValueID?) -> [Fact] {
        guard isValueAssumed, let value, value != ValueID(0), !ProgressLine.isInterrupted else {
            return []
        }
        return [Fact("caution", "value \(value) is missing: add its number to explain it")]
    }

    /// Ends the command if Ctrl-C has interrupted the search for a value.
    private static func checkSearch() throws {
        guard ProgressLine.isInterrupted else { return }
        StandardError.writeLine("gossip-lab: ended before the value was found")
        throw ExitCode.interrupted
    }

    private func answer(on value: ValueID, in trace: String, _ line: ProgressLine) throws -> Answer
    {
        var lines = try NumberedLines(path: RunStore.logPath(in: trace))
        let first = try lines.readFirstEntry()
        if let json = try? JSONValue(parsing: first.bytes[...]), TestRecord.Reader.canRead(json) {
            let log = try TestLog(json, followedBy: lines)
            line.stopCatchingInterrupts()
            return log.record.plan.workload.hasKeys
                ? (try life(ofKey: value, in: log, showing: line), false)
                : try answer(explanation(of: value, in: log, showing: line))
        }
        var file = try TraceFile(first, followedBy: lines)
        var journey = ValueJourney(of: value, in: file.scenario)
        var measurements = isValueAssumed ? Measurements(nodeCount: file.scenario.nodeCount) : nil
        func take(_ entry: TimedEvent) {
            journey.fold(entry.event, at: entry.instant)
            measurements?.fold(entry.event, at: entry.instant)
        }
        do {
            if file.canBeRepeated {
                _ = try file.verify(while: { progress in line.update { progress.text } }, take)
                // A trace does not have the plans of the nodes.
                if !ProgressLine.isInterrupted, !journey.absences.isEmpty {
                    let repeated = Experiment(file.scenario).journey(of: value)
                    journey.state = repeated.state
                    journey.timerDueAfterEnd = repeated.timerDueAfterEnd
                }
            } else {
                try file.read(while: { number in line.update { "line \(number)" } }, take)
            }
        } catch {
            // The same Ctrl-C may have ended the program that writes into a pipe.
            guard ProgressLine.isInterrupted else { throw error }
        }
        var explanation = Explanation(
            scenario: file.scenario, journey: journey, isInterrupted: ProgressLine.isInterrupted)
        explanation.remarks = remarks(onMissing: measurements?.ledger.firstMissingValue)
        return try answer(explanation)
    }

    private func answer(_ explanation: Explanation) throws -> Answer {
        guard !explanation.isUnknownValue else { throw InputFailure(explanation.unknownValueText) }
        if format == .csv && explanation.isValueHidden {
            return answer(noting: Explanation.hiddenValueFact.line)
        }
        return (format == .csv ? explanation.csv : explanation.text, explanation.isPartial)
    }

    /// Returns the answer if the run has no such value. A table then has no rows.
    private func answer(noting absence: String) -> Answer {
        guard format == .csv else { return (absence, false) }
        StandardError.writeLine(absence)
        return (SpreadCurve.csvHeader, false)
    }

    /// Returns the history of a key in a test of real nodes.
    private func life(
        ofKey value: ValueID, in log: consuming TestLog, showing line: ProgressLine
    ) throws -> String {
        guard format == .text else {
            throw InputFailure("the history of a key is no table: leave out '--format csv'.")
        }
        try log.read(showing: line)
        guard let life = log.record.keyHistory(ofKey: "\(value.index)") else {
            throw InputFailure("no client has used key \(value): give another one.")
        }
        return Evidence.lines(of: life, naming: log.record.plan.name(ofProcess:))
            .joined(separator: "\n")
    }

    /// Returns the explanation of a value that real nodes spread.
    private func explanation(
        of value: ValueID, in log: consuming TestLog, showing line: ProgressLine
    ) throws -> Explanation {
        let plan = log.record.plan
        var journey = ValueJourney(of: value, nodeCount: plan.nodeNames.count)
        var reads = LastReads(of: value, nodeCount: plan.nodeNames.count)
        var controlCount = 0
        let messages = try log.readValues(showing: line) { entry, message, outcome in
            if case .delivered(let carrier) = entry.event, outcome == .control,
                carrier.content.carries(value)
            {
                controlCount += 1
            }
            journey.fold(entry.event, at: entry.instant)
            reads.record(entry, message, in: plan)
        }
        // The protocol of real nodes is not known.
        var scenario = plan.scenario
        scenario.broadcastProtocol.rule = .antiEntropyOnly
        scenario.broadcastProtocol.antiEntropy = AntiEntropy(.push, every: .seconds(5), fanout: 1)
        var explanation = Explanation(
            scenario: scenario, journey: journey, realRunSummary: plan.summary,
            realNodeNames: plan.nodeNames == plan.nodeNames.indices.map { "n\($0)" }
                ? [] : plan.nodeNames,
            lastReads: reads)
        explanation.isValueHidden = messages.mayHideValue(value)
        explanation.controlMessageCount = controlCount
        explanation.remarks = reads.findings(of: log.record)
        explanation.remarks += remarks(onMissing: log.record.firstMissingValue)
        return explanation
    }
}
