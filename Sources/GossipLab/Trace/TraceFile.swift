import Engine
import Files
import Formats
import Harness
import Maelstrom

/// A trace in a file, compared with a new run of its scenario.
///
/// Because `explain` simulates the scenario again, it never trusts an edited line, and does not
/// have to rebuild the nodes' state from text. Only a trace that cannot be repeated is taken as it
/// is, such as a trace from a protocol file or from another engine.
///
/// The file is read during the run, so it may be a pipe and have any length.
struct TraceFile: ~Copyable {
    private static let advice = "give the file as 'gossip-lab trace' wrote it"

    let scenario: Scenario
    /// The program that wrote the trace.
    let origin: Provenance
    /// The advice for a wrong file, with the command that writes it again.
    private let advice: String
    private var lines: NumberedLines
    /// The version of Python that ran the protocol file; nil if the trace names none.
    private let python: String?
    /// The likely cause of a difference from the new run, with advice; nil if none is known.
    private var difference: (cause: String, advice: String)?

    /// False if a new run could differ from what the file says, or would need a protocol file.
    ///
    /// A correction leaves most runs of its protocol unchanged. Such a trace is therefore verified
    /// in a pass of its own, unless it comes from a pipe.
    var canBeRepeated: Bool {
        guard origin.engineMismatchCause == nil, scenario.protocolFile == nil else { return false }
        guard origin.release.correctionNotice(for: PlannedRun(scenario)) != nil else { return true }

        let path = lines.path
        guard path != "-", !TextFile.mayBlock(path: path) else { return false }
        return (try? Self.verifyFile(at: path)) ?? false
    }

    /// Compares a trace with a new run, and throws if they differ. Returns false after Ctrl-C.
    private static func verifyFile(at path: String) throws -> Bool {
        var lines = try NumberedLines(path: path)
        let first = try lines.readFirstEntry()
        var file = try TraceFile(first, followedBy: lines)
        return try file.verify(while: { _ in !ProgressLine.isInterrupted }) != nil
    }

    /// Reads the head of a trace, `first`; the other lines are read by `verify` or `read`.
    init(
        _ first: LineReader.Line, followedBy lines: consuming NumberedLines
    ) throws(InputFailure) {
        let (scenario, origin, python) = try Self.content(of: first, in: lines)
        let command = scenario.command(
            "trace", extraOptions: lines.path == "-" ? [] : ["--output", lines.path])
        let advice = "write the trace again with '\(command)'"
        let start = Array(NDJSONTrace(scenario, python: python).header.utf8)
        try lines.check(
            first, is: origin.comparableLine(from: start, like: first, except: origin.ignoredKeys),
            advice: advice)
        self.init(lines, of: scenario, origin: origin, python: python, advice: advice)
    }

    private init(
        _ lines: consuming NumberedLines, of scenario: Scenario, origin: Provenance,
        python: String?,
        advice: String
    ) {
        self.scenario = scenario
        self.origin = origin
        self.advice = origin.engineMismatchCause?.advice ?? advice
        self.lines = lines
        self.python = python
        difference = origin.mismatchCause(in: scenario)
    }

    private static func content(
        of head: LineReader.Line, in lines: borrowing NumberedLines
    ) throws(InputFailure) -> (Scenario, Provenance, python: String?) {
        guard let head = try? JSONValue(parsing: head.bytes[...]), head.isTraceHead else {
            throw lines.failure(
                "it is not the first line of a trace",
                advice: "give a file that 'gossip-lab trace' wrote")
        }
        guard !TestRecord.Reader.canRead(head) else {
            throw lines.failure(
                "it is the log of real nodes, which never run twice in the same way",
                advice: "'gossip-lab report \(lines.path.shellQuoted)' shows its results")
        }
        let format = head.value(at: "trace")
        guard format == JSONValue(NDJSONTrace.formatVersion) else {
            throw lines.failure(
                "it is of trace format \(format?.description ?? "null"), and gossip-lab "
                    + "\(Release.version) knows format \(NDJSONTrace.formatVersion)",
                advice: "replay it with the gossip-lab that wrote it")
        }
        let python: String? =
            if case .string(let version)? = head.value(at: "python") { version } else { nil }
        do {
            return (try Scenario(storedIn: head), try Provenance(of: head), python)
        } catch {
            throw lines.failure("\(error)", advice: Self.advice)
        }
    }

    /// Runs the scenario again, compares each event with its line, and then passes it to `take`.
    ///
    /// Returns the number of events and the digest of the run, or nil if `shouldContinue`, which is
    /// called regularly, returns false. Throws an error about the first line that is not exactly as
    /// `gossip-lab trace` writes it, or if the file ends early. In a file of another version, only
    /// the members that both versions have are compared.
    mutating func verify(
        protocolFiles code: [ProtocolFile] = [],
        while shouldContinue: (RunProgress) -> Bool = { _ in true },
        _ take: (TimedEvent) -> Void = { _ in }
    ) throws(InputFailure) -> (eventCount: Int, digest: UInt64)? {
        let loaded = try scenario.withProtocolCode(from: code)
        if let python, let present = loaded.protocolFile?.declarations?.pythonVersion {
            if python != present {
                difference = (
                    "it was made with Python \(python), and Python \(present) gives another run, "
                        + "for example in the order of a set of strings, or in sum() of floats",
                    "replay it with Python \(python); sorted() and math.fsum() avoid both"
                )
            } else if origin == .current {
                difference = (
                    "it was edited, or the protocol depends on the system's math library: the last "
                        + "bit of gauss(), log() or exp() differs between systems and processors",
                    "replay it on the machine that made it; round() such numbers in the protocol"
                )
            }
        }
        var run = TracedRun(loaded)
        let encoder = NDJSONTrace(scenario)
        var line: [UInt8] = []
        while let entries = run.nextPiece() {
            for entry in entries {
                line.removeAll(keepingCapacity: true)
                encoder.append(entry, to: &line)
                try checkNext(is: line)
                take(entry)
            }
            guard shouldContinue(run.progress) else { return nil }
        }
        try checkNext(is: Array(encoder.footer(of: run).utf8), except: origin.ignoredKeys)
        if try lines.next(maxLength: 0) != nil {
            throw lines.failure(
                "it comes after the end of the trace",
                advice: "delete it and what follows, or \(advice)")
        }
        return (run.eventCount, run.digest)
    }

    /// Checks the next line. If another version wrote it, the members in `exceptions` are ignored.
    private mutating func checkNext(
        is expected: [UInt8], except exceptions: Set<String> = []
    ) throws(InputFailure) {
        let isOurs = origin == .current
        guard let line = try isOurs ? lines.next(maxLength: expected.count) : lines.next() else {
            throw missingEnd(advice)
        }
        let form =
            isOurs
            ? expected : origin.comparableLine(from: expected, like: line, except: exceptions)
        try lines.check(
            line, is: form, cause: difference?.cause, advice: difference?.advice ?? advice)
    }

    private func missingEnd(_ advice: String) -> InputFailure {
        InputFailure(
            "'\(lines.path)' ends after line \(lines.lineNumber), and its trace does not: \(advice)."
        )
    }

    /// Passes the events to `take` as they are in the file, without a new run.
    ///
    /// It calls `shouldContinue` with the number of the last line, and stops if that returns false.
    /// Throws an error about the first line that is not an event, or if the file ends early.
    mutating func read(
        while shouldContinue: (Int) -> Bool, _ take: (TimedEvent) -> Void
    ) throws(InputFailure) {
        var reader = TraceReader(
            nodeNames: (0..<scenario.nodeCount).map { "\(NodeID($0))" }, scenario: scenario)
        while shouldContinue(lines.lineNumber) {
            guard let line = try lines.next() else { throw missingEnd(Self.advice) }
            do {
                let json = try JSONValue(parsing: line.bytes[...])
                if json.value(at: "event") == "end" { return }
                if let entry = try reader.readEvent(json) { take(entry) }
            } catch {
                throw lines.failure("\(error)", advice: Self.advice)
            }
        }
    }
}
