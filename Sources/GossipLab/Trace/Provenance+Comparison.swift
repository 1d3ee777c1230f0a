import Engine
import Files
import Formats
import Maelstrom
import Text

/// Comparison of stored runs with new runs, across versions whose JSON members differ.
extension Provenance {
    /// Returns `new` reshaped to the members of `stored`, a JSON object of this origin. The result
    /// equals `stored` if the runs agree in everything that can be compared.
    func comparableJSON(from new: JSONValue, like stored: String) -> JSONValue {
        // Builds that name the same version have written reports without these members.
        let laterKeys = ["duplicates-per-node", "until-95-percent-of-nodes", "by-outcome"]
        let isComplete = self == .current && laterKeys.allSatisfy { stored.contains("\"\($0)\":") }
        guard !isComplete, let stored = try? JSONValue(parsing: Array(stored.utf8)[...]) else {
            return new
        }
        let recounted = ReportCorrection.keys(in: stored, differingFrom: new)
        return stored.updated(with: new, except: ignoredKeys.union(recounted))
    }

    /// Returns the trace line `new`, with its line break, reshaped to the members of `stored`.
    func comparableLine(
        from new: [UInt8], like stored: LineReader.Line, except exceptions: Set<String>
    )
        -> [UInt8]
    {
        guard self != .current, !new.dropLast().elementsEqual(stored.bytes),
            let storedJSON = try? JSONValue(parsing: stored.bytes[...]),
            let newJSON = try? JSONValue(parsing: new[...])
        else { return new }
        return Array("\(storedJSON.updated(with: newJSON, except: exceptions))\n".utf8)
    }

    /// The members that may differ for the same run: another engine may compute digests
    /// differently, count other events, or need fewer words in its commands.
    var ignoredKeys: Set<String> {
        if engine == .current { return ["version", "engine"] }
        if engine.hasSameDigests(as: .current) { return ["version", "engine", "do"] }
        if engine.hasSameEvents(as: .current) { return ["version", "engine", "do", "digest"] }
        return ["version", "engine", "do", "digest", "events"]
    }

    /// Like `difference`, but a protocol may also have been corrected, and a protocol file may
    /// depend on its Python and math library. `commands` are those of a session.
    func mismatchCause(
        in scenario: Scenario, commands: [LiveCommand] = []
    ) -> (cause: String, advice: String)? {
        if let engineMismatchCause { return engineMismatchCause }
        if let cause = release.correctionNotice(for: PlannedRun(scenario, commands: commands)) {
            return (cause, "version \(version) repeats it exactly")
        }

        guard scenario.protocolFile != nil else { return nil }
        guard self == .current else {
            return (
                "version \(version) may have run this protocol file differently, or the run "
                    + "depends on the version of Python or on the system's math library, or cannot "
                    + "be repeated",
                "store the run again, or replay it with gossip-lab \(version) and its Python"
            )
        }
        return (
            "it was edited, or the protocol depends on the version of Python, on the order of a "
                + "set or on the system's math library",
            "replay it with gossip-lab \(version), and the Python and the system that made it"
        )
    }

    /// The cause of a difference from the new run, with advice; nil if the engine is not the cause.
    var engineMismatchCause: (cause: String, advice: String)? {
        guard !engine.hasSameEvents(as: .current) else { return nil }
        return (
            "it is from engine \(engine.number), and engine \(EngineVersion.current.number) gives "
                + "another result", "version \(version) repeats it exactly"
        )
    }
}

extension EngineVersion {
    /// Returns the digest of a verified run from this engine, or the reason why digests could not
    /// be compared.
    func text(ofDigest digest: UInt64) -> String {
        hasSameDigests(as: .current)
            ? digest.digestText
            : "not compared: the file is from engine \(number), and this is engine "
                + "\(Self.current.number)"
    }
}

extension JSONValue {
    /// Returns this value's structure with the content of `other`. Members that `other` lacks, and
    /// members named in `exceptions`, are unchanged; members that only `other` has are ignored.
    func updated(with other: JSONValue, except exceptions: Set<String> = []) -> JSONValue {
        switch (self, other) {
        case (.object(let own), .object(let others)):
            let members = own.members.map { member in
                let new = exceptions.contains(member.key) ? nil : others[member.key]
                return (
                    member.key,
                    new.map { member.value.updated(with: $0, except: exceptions) } ?? member.value
                )
            }
            return JSONValue(members: members)
        case (.array(let own), .array(let others)) where own.count == others.count:
            return .array(zip(own, others).map { $0.updated(with: $1, except: exceptions) })
        default:
            return other
        }
    }
}
