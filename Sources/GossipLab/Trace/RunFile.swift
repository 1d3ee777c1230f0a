import Engine
import Files
import Formats
import Maelstrom
import Search
import Synchronization

/// The reports on runs in a file, compared with new runs of their scenarios. There is one report
/// per line, or a single one over several lines.
struct RunFile: ~Copyable {
    private struct Entry {
        let run: RunLine
        /// The scenario of `run`, with the code of its protocol file.
        let scenario: Scenario
        /// The number of the report's first line.
        let line: Int
        /// True if the report is spread over several lines.
        let isPretty: Bool
    }

    /// The number of reports that are read at a time, before their scenarios are run.
    private static let batchLength = 256

    private var lines: NumberedLines
    /// The first line; nil once its report has been read.
    private var first: LineReader.Line?
    private let scenarios = ScenarioReader()
    /// The protocol files that the user has given.
    private let code: [ProtocolFile]
    /// The origin of the first run whose digests cannot be compared; nil if there is none.
    private(set) var incomparableOrigin: Provenance?
    /// The scenarios with flawed earlier models so far, one for each set of models.
    private(set) var scenariosWithOldModels: [Scenario] = []

    /// Creates the reports of a file that begins with the line `first`.
    init(
        _ first: LineReader.Line, followedBy lines: consuming NumberedLines,
        protocolFiles code: [ProtocolFile] = []
    ) {
        self.code = code
        self.first = first
        self.lines = lines
    }

    /// Runs all scenarios again. Returns the number of reports and the last one, or nil if
    /// `shouldContinue` returns false.
    ///
    /// `shouldContinue` is called on several threads, with the number of finished runs and the
    /// finished share of the unfinished run that is furthest ahead. Throws an error about the first
    /// report that is not exactly as `gossip-lab run` prints it.
    mutating func verify(
        while shouldContinue: @escaping @Sendable (_ runCount: Int, _ share: Double) -> Bool
    ) throws(InputFailure) -> (runCount: Int, last: RunLine)? {
        var count = 0
        var last: RunLine?
        while true {
            let (entries, flaw) = readBatch()
            guard let texts = Self.texts(of: entries, after: count, while: shouldContinue) else {
                return nil
            }
            for (entry, text) in zip(entries, texts) {
                let format = entry.isPretty ? "json" : "ndjson"
                let command = entry.run.scenario.command(extraOptions: ["--format", format])
                let origin = entry.run.origin
                let difference = origin.mismatchCause(in: entry.scenario)
                if !origin.engine.hasSameDigests(as: .current) {
                    incomparableOrigin = incomparableOrigin ?? origin
                }
                noteModels(of: entry.scenario)
                try lines.check(
                    entry.run.text, from: entry.line, is: text, cause: difference?.cause,
                    advice: difference?.advice ?? "write the report again with '\(command)'")
            }
            if let flaw { throw flaw }
            count += entries.count
            last = entries.last?.run ?? last
            if entries.count < Self.batchLength { break }
        }
        return last.map { (count, $0) }
    }

    private mutating func noteModels(of scenario: Scenario) {
        let models = PlannedRun(scenario).flawedLegacyModels
        let isKnown = scenariosWithOldModels.contains {
            PlannedRun($0).flawedLegacyModels == models
        }
        if !models.isEmpty, !isKnown { scenariosWithOldModels.append(scenario) }
    }

    /// Reads the next reports. `flaw` is the error that ended the batch; nil if there was none.
    private mutating func readBatch() -> (entries: [Entry], flaw: InputFailure?) {
        var entries: [Entry] = []
        do {
            while entries.count < Self.batchLength, let entry = try next() { entries.append(entry) }
        } catch {
            return (entries, error)
        }
        return (entries, nil)
    }

    private mutating func next() throws(InputFailure) -> Entry? {
        guard let line = try first == nil ? lines.next() : first.take() else { return nil }
        let text = line.text
        let isPretty = line.bytes.contains(UInt8(ascii: "\n"))
        let number = isPretty ? 1 : lines.lineNumber
        let run: RunLine
        do {
            run = try RunLine(parsing: text, with: scenarios)
        } catch {
            if line.end == .endOfFile || text == "{" {
                throw lines.failure("it is cut off", advice: NumberedLines.wrongFileAdvice)
            }
            let file = lines.path == "-" ? "FILE" : lines.path.shellQuoted
            let option = code.first.map { " --protocol \($0.path.shellQuoted)" } ?? ""
            let advice =
                switch error {
                case .partial: "give a file with whole runs"
                case .series(let count):
                    "repeat them with 'gossip-lab run --scenario \(file)\(option) --runs \(count) "
                        + "--format json', and compare the digests"
                default: NumberedLines.wrongFileAdvice
                }
            throw lines.failure("\(error)", line: number, advice: advice)
        }
        var scenario = try run.scenario.withProtocolCode(from: code)
        if run.session?.hasPermanentFaults == false { scenario.script?.faultsPermanentAfter = nil }
        return Entry(run: run, scenario: scenario, line: number, isPretty: isPretty)
    }

    /// Returns the text that `gossip-lab run` prints for each of `entries`, without the last line
    /// break and in the form of its version, or nil if `shouldContinue` returns false.
    private static func texts(
        of entries: [Entry], after countBefore: Int,
        while shouldContinue: @escaping @Sendable (_ runCount: Int, _ share: Double) -> Bool
    ) -> [String]? {
        let texts = Mutex<[String]>([])
        RunPool(scenarios: entries.map(\.scenario)).run { progress in
            let progress = progress()
            return shouldContinue(
                countBefore + progress.finishedCount, progress.shares.values.max() ?? 0)
        } onResults: { index, new in
            let run = entries[index].run
            let report = new.report
            var results = RunResults(report)
            results.addDetails(
                of: report.scenario, includesGroups: run.hasGroups,
                includesMembership: run.hasMembership)
            let ofSweep = try? run.job?.line(measuring: report) { true }
            let whole =
                ofSweep ?? results.json(in: run.challenge, as: run.session?.recorded(by: report))
            let json = run.origin.comparableJSON(from: whole, like: run.text)
            let text = entries[index].isPretty ? json.prettyDescription : json.description
            texts.withLock { $0.append(text) }
        }
        return texts.withLock { $0.count < entries.count ? nil : $0 }
    }
}
