import Engine
import Files
import Formats
import Harness
import Maelstrom

/// A file that `gossip-lab trace` wrote: a head with the scenario, a line for each event, and an
/// end. There are two ways to get its events:
///
/// - `verify` runs the scenario again, and compares every line. `gossip-lab explain` prefers this,
///   because it then trusts no edited line.
/// - `read` takes the lines as they are. It is for a trace that may not be repeatable: one from a
///   protocol file, or from another version. It also tells whether a new run has the same events.
///
/// The file is read during the run, so it may be a pipe and have any length.
struct TraceFile: ~Copyable {
    /// The content of the first line.
    private struct Head {
        let scenario: Scenario
        let origin: Provenance
        /// The version of Python that ran the protocol file; nil if the trace names none.
        let python: String?
    }

    private static let malformedFileAdvice = "give the file as 'gossip-lab trace' wrote it"

    let scenario: Scenario
    /// The version and the engine that wrote the trace; `.current` if they are this program's.
    let origin: Provenance
    /// The default advice for a file that differs from the new run:
    ///
    ///     version … repeats it exactly        if another version wrote the file
    ///     write the trace again with '…'      otherwise
    private let generalAdvice: String
    /// The error about a head that `trace` would write differently; nil if there is none.
    private let headFailure: InputFailure?
    private var lines: NumberedLines
    private let python: String?
    /// The likely cause of a line that differs, such as another version of Python; nil if none is
    /// known. It has its own advice, which replaces `generalAdvice` in the error about that line.
    private var mismatchCause: MismatchCause?

    /// True if a new run must match the file, so that `verify` can take the place of `read`.
    var canBeRepeated: Bool {
        origin.release == .current && origin.mismatchCause(in: scenario) == nil
    }

    // MARK: The head

    /// Reads the head of a trace, `first`; the other lines are read by `verify` or `read`.
    init(
        _ first: LineReader.Line, followedBy lines: consuming NumberedLines
    ) throws(InputFailure) {
        let head = try Self.parseHead(first, in: lines)
        let origin = head.origin

        // Only this version's own trace can be written again without a loss.
        let outputOption = lines.path == "-" ? [] : ["--output", lines.path]
        let command = head.scenario.command("trace", extraOptions: outputOption)
        let advice =
            origin == .current
            ? "write the trace again with '\(command)'" : origin.originalVersionAdvice

        // The head must be what `trace` writes for the scenario that was parsed from it.
        let newHead = Array(NDJSONTrace(head.scenario, python: head.python).header.utf8)
        let expected = origin.comparableLine(from: newHead, like: first, except: origin.ignoredKeys)
        var headFailure: InputFailure?
        do {
            try lines.check(first, is: expected, advice: advice)
        } catch {
            // Another version may have spelled the scenario differently, and `read` still works.
            if origin == .current { throw error }
            headFailure = error
        }

        self.init(lines, head: head, advice: advice, headFailure: headFailure)
    }

    private init(
        _ lines: consuming NumberedLines, head: Head, advice: String, headFailure: InputFailure?
    ) {
        scenario = head.scenario
        origin = head.origin
        generalAdvice = advice
        self.headFailure = headFailure
        self.lines = lines
        python = head.python
        mismatchCause = head.origin.mismatchCause(in: head.scenario)
    }

    /// Parses `{"trace":1,"version":"0.14.0","engine":4,"scenario":{…}}`.
    private static func parseHead(
        _ line: LineReader.Line, in lines: borrowing NumberedLines
    ) throws(InputFailure) -> Head {
        guard let json = try? JSONValue(parsing: line.bytes[...]), json.isTraceHead else {
            throw lines.failure(
                "it is not the first line of a trace",
                advice: "give a file that 'gossip-lab trace' wrote")
        }
        // `gossip-lab test` writes a log of real processes, which begins like a trace.
        let isLogOfTest = TestRecord.Reader.canRead(json)
        if isLogOfTest {
            throw lines.failure(
                "it is the log of real nodes, which never run twice in the same way",
                advice:
                    "'gossip-lab report \(lines.path.asPathArgument.shellQuoted)' shows its results"
            )
        }

        let format = json.value(at: "trace")
        guard format == JSONValue(NDJSONTrace.formatVersion) else {
            throw lines.failure(
                "it is of trace format \(format?.description ?? "null"), and gossip-lab "
                    + "\(Release.version) knows format \(NDJSONTrace.formatVersion)",
                advice: "replay it with the gossip-lab that wrote it")
        }

        var python: String?
        if case .string(let version)? = json.value(at: "python") { python = version }
        do {
            return Head(
                scenario: try Scenario(storedIn: json), origin: try Provenance(of: json),
                python: python)
        } catch {
            throw lines.failure("\(error)", advice: Self.malformedFileAdvice)
        }
    }

    // MARK: Verifying

    func checkEstimate() throws(InputFailure) { try lines.checkEstimate(of: scenario, line: 1) }

    /// Runs the scenario again, compares each event with its line, and then passes it to `take`.
    ///
    /// Returns the number of events and their digest. Returns nil if `shouldContinue`, which is
    /// called regularly, returns false. Throws an error about the first line that is not exactly as
    /// `gossip-lab trace` writes it, or if the file ends early. In a file of another version, only
    /// the members that both versions have are compared.
    mutating func verify(
        protocolFiles: [ProtocolFile] = [],
        while shouldContinue: (RunProgress) -> Bool = { _ in true },
        _ take: (TimedEvent) -> Void = { _ in }
    ) throws(InputFailure) -> (eventCount: Int, digest: UInt64)? {
        if let headFailure { throw headFailure }
        try checkEstimate()

        // A trace has only the hash of its protocol file, so take the code from the user's files.
        let runnable = try scenario.withProtocolCode(from: protocolFiles)
        if let cause = pythonMismatchCause(running: runnable) { mismatchCause = cause }

        var run = TracedRun(runnable)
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

        // Any further line is a mistake, so none of its bytes are needed.
        let hasExtraLine = try lines.next(maxLength: 0) != nil
        if hasExtraLine {
            throw lines.failure(
                "it comes after the end of the trace",
                advice: "delete it and what follows, or \(generalAdvice)")
        }
        return (run.eventCount, run.digest)
    }

    /// Compares the version of Python in the trace with the version that now runs the protocol file
    /// of `runnable`. Returns the cause to report if a line differs; nil if they suggest none.
    private func pythonMismatchCause(running runnable: Scenario) -> MismatchCause? {
        guard let python, let currentPython = runnable.protocolFile?.declarations?.pythonVersion
        else { return nil }

        if python != currentPython {
            return MismatchCause(
                reason: "it was made with Python \(python), and Python \(currentPython) gives "
                    + "another run, for example in the order of a set of strings, or in sum() of "
                    + "floats",
                advice: "replay it with Python \(python); sorted() and math.fsum() avoid both")
        }

        // With the same Python and the same gossip-lab, the system is the remaining suspect.
        guard origin == .current else { return nil }
        return MismatchCause(
            reason: "it was edited, or the protocol depends on the system's math library: the last "
                + "bit of gauss(), log() or exp() differs between systems and processors",
            advice: "replay it on the machine that made it; round() such numbers in the protocol")
    }

    /// Throws unless the file's next line matches `newLine`, which is from the new run. If another
    /// version wrote the file, the members in `exceptions` may differ.
    private mutating func checkNext(
        is newLine: [UInt8], except exceptions: Set<String> = []
    ) throws(InputFailure) {
        // A line of this version must match byte for byte, so no more than that is read.
        let isCurrent = origin == .current
        guard let line = try isCurrent ? lines.next(maxLength: newLine.count) : lines.next() else {
            throw missingEnd(advice: generalAdvice)
        }

        let expected =
            isCurrent
            ? newLine : origin.comparableLine(from: newLine, like: line, except: exceptions)
        try lines.check(
            line, is: expected, cause: mismatchCause?.reason,
            advice: mismatchCause?.advice ?? generalAdvice)
    }

    private func missingEnd(advice: String) -> InputFailure {
        InputFailure(
            "'\(lines.path)' ends after line \(lines.lineNumber), and its trace does not: \(advice)."
        )
    }

    // MARK: Reading the file's own events

    /// Passes the events to `take` as they are in the file, and compares them with a new run.
    ///
    /// It calls `shouldContinue` with the number of the last line, and stops if that returns false.
    /// Returns nil if it was stopped. Throws an error about the first line that is not an event, or
    /// if the file ends early.
    mutating func read(
        while shouldContinue: (Int) -> Bool, _ take: (TimedEvent) -> Void
    ) throws(InputFailure) -> TraceComparison.Outcome? {
        var reader = TraceReader(
            nodeNames: (0..<scenario.nodeCount).map { "\(NodeID($0))" }, scenario: scenario)
        var comparison = TraceComparison(of: scenario, storedBy: origin)
        while shouldContinue(lines.lineNumber) {
            guard let line = try lines.next() else {
                throw missingEnd(advice: Self.malformedFileAdvice)
            }
            do {
                let json = try JSONValue(parsing: line.bytes[...])
                if json.value(at: "event") == "end" { return comparison.outcome(atEnd: line) }

                // `readEvent` returns nil for an event of an unknown kind, which is skipped. The
                // new run's own event is preferred, because a line only names what has changed,
                // such as a topology from a file.
                let stored = try reader.readEvent(json)
                if let entry = comparison.nextEvent(matching: line) ?? stored { take(entry) }
            } catch {
                throw lines.failure("\(error)", advice: Self.malformedFileAdvice)
            }
        }
        return nil
    }
}
