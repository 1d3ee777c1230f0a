import Engine
import Files
import Formats
import Maelstrom

/// Verifying an export of the dashboard, `gossip-tui`, for `gossip-lab replay`.
///
/// An export is one indented JSON object with the session and the results of its run. To verify it,
/// the session is run and exported again, and the two texts are compared.
extension Session {
    /// Creates the session that the dashboard exported as `json`, and runs it again.
    ///
    /// `contents` is the whole `file`, read as one long line. Throws an error about the first line
    /// that differs from a new export. `protocolFiles` has the Python code for a session whose
    /// protocol is not built in.
    init(
        _ json: JSONValue, replaying contents: LineReader.Line, of file: borrowing NumberedLines,
        protocolFiles: [ProtocolFile] = []
    ) throws(InputFailure) {
        let advice = "export the session again with gossip-tui"
        let origin: Provenance
        do {
            origin = try Provenance(of: json)
            try self.init(json) { try $0.withProtocolCode(from: protocolFiles) }
        } catch let failure as InputFailure {
            // Such an error, as for a missing protocol file, is already worded for the user.
            throw failure
        } catch {
            throw InputFailure("'\(file.path)': \(error): \(advice).")
        }

        do {
            try checkEstimate()
        } catch {
            throw InputFailure("'\(file.path)': \(error)")
        }

        let storedText = contents.text
        let expected = origin.comparableJSON(from: newExport(like: json), like: storedText)

        let cause = origin.mismatchCause(in: scenario)
        try file.check(
            storedText, from: 1, is: expected.prettyDescription, cause: cause?.reason,
            advice: cause?.advice ?? advice)
    }

    /// Runs the session again, and returns its export, with the optional details that `stored` has.
    private func newExport(like stored: JSONValue) -> JSONValue {
        // Reading `history` runs the session to its end, and applies each command as the dashboard
        // does. `gossip-lab run` instead makes the commands a script. So a replay also checks that
        // both ways give the same run.
        let run = history.run

        // The end and the digest come from the new run. The other fields are copied from the stored
        // session, so they are not verified.
        var replayed = Session(
            scenario: scenario, entries: entries, end: run.moment, digest: run.digest)
        replayed.scriptAsTyped = scriptAsTyped
        replayed.hasPermanentFaults = hasPermanentFaults
        replayed.comparisonFacts = comparisonFacts

        // The results per group and those of failure detection take further runs, for which the
        // commands must be a script.
        var results = RunResults(run.finalReport)
        if let scriptedScenario = try? replayScenario() {
            results.addDetails(
                of: scriptedScenario, includesGroups: stored.value(at: "groups") != nil,
                includesMembership: stored.value(at: "membership") != nil)
            if hasWholeChallenge { results.addAnswer(to: challenge, in: scriptedScenario) }
        }

        return results.json(in: challenge, as: replayed)
    }
}
