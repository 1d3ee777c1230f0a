import ArgumentParser
import Engine
import Files
import Formats
import Harness
import Maelstrom
import Text

/// `gossip-lab explain`: explains how one value of a run spread, as in `gossip-lab explain 17`.
///
/// The run is simulated from the options, or read from a file (`ExplainCommand+StoredRun`): either
/// the trace of a simulated run, or the log of a test of real nodes. In each case, the run's events
/// are collected in a `ValueJourney`, which an `Explanation` puts into words.
///
/// A `NotableValue`, such as `--lost`, must first be found in a pass of its own over the run.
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

    /// The first bare word. The help calls it the value, but `validate` accepts any order.
    @Argument(
        help: ArgumentHelp(
            "The value: 0 for the first one that a client broadcast, 1 for the next … (default: 0)",
            valueName: "value"))
    var first: String?

    @Flag var notable: NotableValue?

    /// The value that the user has given by its number, if any.
    private var number: ValueID?

    /// True if value 0 is explained because the user chose none.
    var isValueAssumed: Bool { number == nil && notable == nil }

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

    /// The run that the options describe. `validate` keeps it, because the options may name a pipe,
    /// which can be read only once.
    private var request = RunRequest()

    private enum CodingKeys: CodingKey {
        case first, notable, trace, format, options, repetition
    }

    // MARK: Arguments

    /// Sorts out words such as `17 maelstrom-grid` or `lost store/latest`. The value and the folder
    /// of a test may stand before or after the names of settings.
    mutating func validate() throws {
        var words = repetition.words
        if let first { words.insert(first, at: 0) }

        // A test's folder is short for `--trace`.
        if trace == nil, let index = words.firstIndex(where: Self.isPathOfTest) {
            trace = words.remove(at: index)
        }
        if let path = words.first(where: Self.isUnknownPath) {
            if let error = HistoryFolder.missingLogError(at: path) { throw ValidationError(error) }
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
    }

    /// Returns true for the folder or the log of a test: `store/latest`, `store/latest/log.ndjson`.
    private static func isPathOfTest(_ word: String) -> Bool {
        let isNumberOrSettingName = Int(word) != nil || BareWord.allNames.contains(word)
        if isNumberOrSettingName { return false }
        if word.hasSuffix("/log.ndjson") { return true }

        // `logPath` appends `/log.ndjson` only if that file exists.
        let isFolderWithLog = RunStore.logPath(in: word) != word
        return isFolderWithLog
    }

    /// Returns true for a word with a slash, such as `store/typo`, unless it is short for an
    /// option, as `./mine.py` is for `--protocol ./mine.py`.
    private static func isUnknownPath(_ word: String) -> Bool {
        word.contains("/") && !standsForOption(word)
    }

    /// Returns true for a word such as `heap`, which is short for `--topology heap`.
    private static func standsForOption(_ word: String) -> Bool {
        BareWord.option(for: word) != nil
    }

    /// Returns true for `17` or `slowest`, and for a word such as `1x` that is more likely a
    /// mistyped value than a mistyped name of a setting.
    private static func isMeantAsValue(_ word: String) -> Bool {
        if Int(word) != nil { return true }
        if standsForOption(word) { return false }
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

    struct Answer {
        let text: String
        var isPartial = false
    }

    func run() throws {
        let answer = try answer(showing: ProgressLine())
        try StandardOutput.writeLine(answer.text)

        // A session that ends early also gives a partial answer. Only Ctrl-C changes the status.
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

    /// Throws if no client has broadcast the value.
    func formattedAnswer(from explanation: Explanation) throws -> Answer {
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

    private static func exitIfSearchWasInterrupted() throws {
        guard ProgressLine.isInterrupted else { return }
        StandardError.writeLine("gossip-lab: ended before the value was found")
        throw ExitCode.interrupted
    }
}

// MARK: - A simulated run

extension ExplainCommand {
    private func simulatedAnswer(showing progressLine: ProgressLine) throws -> Answer {
        QuickBuild.relaunchOptimized(ifLarge: [request.scenario])
        request.printWarnings()
        let experiment = Experiment(request.scenario)
        let shouldContinue = { (progress: RunProgress) in progressLine.update { progress.text } }

        var value = number ?? ValueID(0)
        if let notable {
            let report = experiment.run(while: shouldContinue)
            try Self.exitIfSearchWasInterrupted()
            guard let found = notable.value(in: report) else {
                progressLine.clear()
                request.printResultWarnings(report.scriptResult, digests: [report.digest])
                return emptyAnswer(noting: notable.notFoundText(in: report))
            }
            value = found
        }

        let journey = experiment.journey(of: value, while: shouldContinue)
        let isInterrupted = ProgressLine.isInterrupted
        progressLine.clear()
        request.printResultWarnings(
            journey.scriptResult, digests: journey.digest.map { [$0] } ?? [])

        // If value 0 is only the default and has reached every node, others may still be missing.
        var remarks: [Fact] = []
        if isValueAssumed, journey.state == .complete, journey.valueCount > 1 {
            let report = experiment.run(while: shouldContinue)
            remarks = Self.remarks(onMissingValuesIn: report)
        }

        let explanation = Explanation(
            scenario: request.scenario, journey: journey, isInterrupted: isInterrupted,
            remarks: remarks)
        return try formattedAnswer(from: explanation)
    }

    /// Returns a remark such as `3 other values are missing: add '--lost' to explain one`, or none.
    private static func remarks(onMissingValuesIn report: RunReport) -> [Fact] {
        let count = report.missingValues.reduce(0) { sum, group in sum + group.count }
        guard count > 0, !ProgressLine.isInterrupted else { return [] }

        let values = count.groupedWithNoun("other value is", plural: "other values are")
        let missing = report.endsEarly ? "missing so far" : "missing"
        return [Fact("caution", "\(values) \(missing): add '--lost' to explain one")]
    }
}
