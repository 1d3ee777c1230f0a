import ArgumentParser
import Engine
import Files
import Formats
import Maelstrom
import Text

/// `gossip-lab replay`: runs the scenarios of a file again, and compares every line.
struct ReplayCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "replay",
        abstract: "Run the scenarios of a file again, and compare.",
        discussion: """
            Takes a file from 'gossip-lab trace', 'gossip-lab run --format json' (or ndjson) or \
            'gossip-lab sweep' (.ndjson), or a .json export of 'gossip-tui'. The file must match a \
            new run byte for byte. It is streamed, so it may have any length. For runs from before \
            version 0.6.0, everything except the digests is compared. For example: gossip-lab \
            trace --preset blog-heap | gossip-lab replay -

            Exit status: 0 when everything is the same, whether or not the runs are valid, 2 when \
            something is not, or the file cannot be read, 70 when the program failed, 130 after \
            Ctrl-C.
            """)

    @Argument(help: ArgumentHelp("The file; - is standard input.", valueName: "file"))
    var file: String

    @Option(
        name: .customLong("protocol"),
        help: ArgumentHelp(
            "The protocol file that the runs used. May be repeated.", valueName: "file"),
        completion: .file())
    var protocols: [String] = []

    func validate() throws {
        try checkFilesDiffer(inputs: [file])
        guard !Folder.exists(file) else {
            throw ValidationError(
                "'\(file)' is no file from 'gossip-lab trace': it is a directory. If it has a run of 'gossip-lab test', 'gossip-tui --replay \(file.shellQuoted)' plays it, and 'gossip-lab report \(file.shellQuoted)' prints its results."
            )
        }
    }

    func run() throws {
        try StandardOutput.writeLine(replay().map(\.line).joined(separator: "\n"))
    }

    /// Runs everything in the file again, and returns the result.
    func replay() throws -> [Fact] {
        let code = try protocols.map { try ProtocolFile.typed($0) }
        var lines = try NumberedLines(path: file)
        let first = try lines.readFirstEntry()
        let json = try? JSONValue(parsing: first.bytes[...])
        if let json, json.isTraceHead {
            return try replay(TraceFile(first, followedBy: lines), code)
        }
        // A session on one line is a run among others.
        if let json, json.value(at: "commands") != nil, first.bytes.contains(UInt8(ascii: "\n")) {
            return try replay(Session(json, replaying: first, of: lines, protocolFiles: code))
        }
        return try replay(RunFile(first, followedBy: lines, protocolFiles: code))
    }

    private func replay(_ file: consuming TraceFile, _ code: [ProtocolFile]) throws -> [Fact] {
        let line = ProgressLine()
        defer { line.clear() }
        do {
            let verified = try file.verify(protocolFiles: code) { progress in
                line.update { progress.text }
            }
            guard let verified else { throw ExitCode.interrupted }
            return [
                Fact("scenario", file.scenario.summary),
                Fact("events", "\(verified.eventCount), all as in the file"),
                Fact("digest", file.origin.engine.text(ofDigest: verified.digest)),
            ] + LegacyNotice(on: [file.scenario]).facts
        } catch {
            // The same Ctrl-C may have ended the program that writes into the pipe.
            if ProgressLine.isInterrupted { throw ExitCode.interrupted }
            throw error
        }
    }

    private func replay(_ file: consuming RunFile) throws -> [Fact] {
        let line = ProgressLine()
        defer { line.clear() }
        let verified = try file.verify { count, share in
            line.update { "\(count) runs, the next at \(Int(share * 100)) %" }
        }
        guard let (runCount, last) = verified else { throw ExitCode.interrupted }
        let digest = Fact(
            "digest",
            (file.incomparableOrigin?.engine ?? .current).text(ofDigest: last.outcome.digest))
        let notice = LegacyNotice(on: file.scenariosWithOldModels).facts
        if runCount > 1 {
            return [Fact("runs", "\(runCount), all as in the file")]
                + (file.incomparableOrigin == nil ? [] : [digest]) + notice
        }
        return [
            Fact("scenario", last.scenario.summary), Fact("runs", "1, as in the file"), digest,
        ] + notice
    }

    private func replay(_ session: Session) -> [Fact] {
        [
            Fact("scenario", session.scenario.summary),
            Fact("session", "\(session.entries.count.withNoun("command")), as in the file"),
            Fact("digest", session.digest.map(session.engine.text) ?? "not known"),
        ] + LegacyNotice(on: [try? session.replayScenario()].compactMap(\.self)).facts
    }
}

extension Session {
    /// Creates the session that the dashboard exported as `json`, and runs it again.
    ///
    /// `text` is the whole file. Throws an error about the first line that differs from a new
    /// export.
    init(
        _ json: JSONValue, replaying text: LineReader.Line, of file: borrowing NumberedLines,
        protocolFiles code: [ProtocolFile] = []
    ) throws(InputFailure) {
        let advice = "export the session again with gossip-tui"
        let origin: Provenance
        do {
            origin = try Provenance(of: json)
            try self.init(json) { try $0.withProtocolCode(from: code) }
        } catch let failure as InputFailure {
            throw failure
        } catch {
            throw InputFailure("'\(file.path)': \(error): \(advice).")
        }
        // Other commands run a session as a `Script`. Using `RunHistory` here checks one runner
        // against the other.
        let run = history.run
        var again = Session(
            scenario: scenario, entries: entries, end: run.moment, digest: run.digest)
        again.scriptAsTyped = scriptAsTyped
        again.hasPermanentFaults = hasPermanentFaults
        again.comparisonFacts = comparisonFacts
        var results = RunResults(run.finalReport)
        if let replayed = try? replayScenario() {
            results.addDetails(
                of: replayed, includesGroups: json.value(at: "groups") != nil,
                includesMembership: json.value(at: "membership") != nil)
        }
        let report = origin.comparableJSON(
            from: results.json(in: challenge, as: again), like: text.text)
        let difference = origin.mismatchCause(in: scenario, commands: entries.map(\.liveCommand))
        try file.check(
            text.text, from: 1, is: report.prettyDescription,
            cause: difference?.cause,
            advice: difference?.advice ?? advice)
    }
}
