import ArgumentParser
import Engine
import Files
import Formats
import Maelstrom
import Text

/// `gossip-lab replay`: runs the scenarios of a file again, and compares every line.
///
/// The start of the file shows which of three kinds it is: a trace (`TraceFile`), a session that
/// the dashboard has exported, or reports on one run each (`RunFile`).
///
/// The first difference is an error; otherwise the command prints a summary, such as `12, all as in
/// the file`.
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
        if let error = HistoryFolder.missingLogError(at: file) { throw ValidationError(error) }
        guard !Folder.exists(file) else {
            let folder = file.asPathArgument.shellQuoted
            throw ValidationError(
                "'\(file)' is no file from 'gossip-lab trace': it is a directory. If it has a run of 'gossip-lab test', 'gossip-tui --replay \(folder)' plays it, and 'gossip-lab report \(folder)' prints its results."
            )
        }
    }

    func run() throws {
        try StandardOutput.writeLine(replay().map(\.line).joined(separator: "\n"))
    }

    func replay() throws -> [Fact] {
        let protocolFiles = try protocols.map { try ProtocolFile.typed($0) }
        var lines = try NumberedLines(path: file)

        let first = try lines.readFirstEntry()
        let json = try? JSONValue(parsing: first.bytes[...])

        if let json, json.isTraceHead {
            return try replay(TraceFile(first, followedBy: lines), protocolFiles: protocolFiles)
        }

        // The dashboard exports indented JSON. A single line with commands is read as a report.
        if let json, json.value(at: "commands") != nil, first.spansSeveralLines {
            let session = try Session(
                json, replaying: first, of: lines, protocolFiles: protocolFiles)
            return facts(about: session)
        }

        return try replay(RunFile(first, followedBy: lines, protocolFiles: protocolFiles))
    }

    private func replay(_ file: consuming TraceFile, protocolFiles: [ProtocolFile]) throws -> [Fact]
    {
        let progressLine = ProgressLine()
        defer { progressLine.clear() }

        do {
            let verified = try file.verify(protocolFiles: protocolFiles) { progress in
                progressLine.update { progress.text }
            }
            guard let verified else { throw ExitCode.interrupted }

            return [
                Fact("scenario", file.scenario.summary),
                Fact("events", "\(verified.eventCount), all as in the file"),
                Fact("digest", file.origin.engine.text(ofDigest: verified.digest)),
            ]
        } catch {
            // The same Ctrl-C may have ended the program that writes into the pipe.
            if ProgressLine.isInterrupted { throw ExitCode.interrupted }
            throw error
        }
    }

    private func replay(_ file: consuming RunFile) throws -> [Fact] {
        let progressLine = ProgressLine()
        defer { progressLine.clear() }

        let verified = try file.verify { count, share in
            progressLine.update { "\(count) runs, the next at \(Int(share * 100)) %" }
        }
        guard let (runCount, lastRun) = verified else { throw ExitCode.interrupted }

        // Another engine may compute digests differently. If it wrote a run, the `digest` line says
        // "not compared" in place of the digest.
        let incomparableEngine = file.incomparableOrigin?.engine
        let engine = incomparableEngine ?? .current
        let digest = Fact("digest", engine.text(ofDigest: lastRun.outcome.digest))

        var facts: [Fact]
        if runCount > 1 {
            facts = [Fact("runs", "\(runCount), all as in the file")]
            // Several runs have no single digest, so the line is only there to say "not compared".
            if incomparableEngine != nil { facts.append(digest) }
        } else {
            facts = [
                Fact("scenario", lastRun.scenario.summary), Fact("runs", "1, as in the file"),
                digest,
            ]
        }
        return facts
    }

    private func facts(about session: Session) -> [Fact] {
        let commandCount = session.entries.count
        let digestText = session.digest.map { session.engine.text(ofDigest: $0) }
        return [
            Fact("scenario", session.scenario.summary),
            Fact("session", "\(commandCount.withNoun("command")), as in the file"),
            Fact("digest", digestText ?? "not known"),
        ]
    }
}
