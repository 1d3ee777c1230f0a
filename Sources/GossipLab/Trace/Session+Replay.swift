import Engine
import Files
import Formats
import Maelstrom

/// Verifying an export of the dashboard, for `gossip-lab replay`.
///
/// A *session* is a scenario with the commands that the user gave while it ran. Its *export* is one
/// indented JSON object with the session and the results of its run. To verify an export, the
/// session is run and exported again, and the two texts are compared.
extension Session {
    /// Creates the session that the dashboard exported as `json`, and runs it again.
    ///
    /// `contents` is the whole `file`, read as one long line. Throws an error about the first line
    /// that differs from a new export.
    init(
        _ json: JSONValue, replaying contents: LineReader.Line, of file: borrowing NumberedLines,
        protocolFiles: [ProtocolFile] = []
    ) throws(InputFailure) {
        let advice = "export the session again with gossip-tui"
        // The version that wrote the file.
        let origin: Provenance
        do {
            origin = try Provenance(of: json)
            try self.init(json) { try $0.withProtocolCode(from: protocolFiles) }
        } catch let failure as InputFailure {
            throw failure
        } catch {
            throw InputFailure("'\(file.path)': \(error): \(advice).")
        }

        // Another version may have written other JSON members, so the new export is reshaped to
        // have those of the file.
        let storedText = contents.text
        let expected = origin.comparableJSON(from: newExport(like: json), like: storedText)

        // If the texts differ, the error says whether that version is the likely cause.
        let cause = origin.mismatchCause(in: scenario, commands: entries.map(\.liveCommand))
        let firstLineNumber = 1
        try file.check(
            storedText, from: firstLineNumber, is: expected.prettyDescription, cause: cause?.reason,
            advice: cause?.advice ?? advice)
    }

    /// Runs the session again, and returns its export, with the optional details that `stored` has.
    private func newExport(like stored: JSONValue) -> JSONValue {
        // Reading `history` runs the session to its end, as the dashboard does. Other subcommands
        // turn a session's commands into a script, so a replay checks one way against the other.
        let run = history.run

        // The end and the digest come from the new run, and the rest from the stored session.
        var replayed = Session(
            scenario: scenario, entries: entries, end: run.moment, digest: run.digest)
        replayed.scriptAsTyped = scriptAsTyped
        replayed.hasPermanentFaults = hasPermanentFaults
        replayed.comparisonFacts = comparisonFacts

        var results = RunResults(run.finalReport)
        if let scriptedScenario = try? replayScenario() {
            results.addDetails(
                of: scriptedScenario, includesGroups: stored.value(at: "groups") != nil,
                includesMembership: stored.value(at: "membership") != nil)
        }
        return results.json(in: challenge, as: replayed)
    }
}
