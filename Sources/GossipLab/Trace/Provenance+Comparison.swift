import Engine
import Files
import Formats
import Maelstrom
import Text

/// A likely reason why a stored run differs from its replay, in the words of an error message.
struct MismatchCause {
    /// The reason, such as `the simulation was corrected after version 0.13.0`.
    let reason: String
    /// The way out, such as `version 0.14.0 repeats it exactly`.
    let advice: String
}

/// Comparison of a stored run, which has this origin, with its replay.
///
/// A replay compares text, but another version may write other JSON members. So the new JSON is
/// first reshaped to the stored members: if the file has `{"a":1}` and the replay gives
/// `{"a":2,"b":3}`, the file is compared with `{"a":2}`.
extension Provenance {
    /// Returns `new` reshaped to the members of `stored`, a JSON object of this origin. The result
    /// equals `stored` if the runs agree in everything that can be compared.
    func comparableJSON(from new: JSONValue, like stored: String) -> JSONValue {
        if self == .current { return new }

        guard let storedJSON = try? JSONValue(parsing: Array(stored.utf8)[...]) else { return new }

        let correctedKeys = ReportCorrection.keys(in: storedJSON, differingFrom: new)
        return storedJSON.updated(with: new, except: ignoredKeys.union(correctedKeys))
    }

    /// Returns `new`, a line of the replay's trace with its line break, reshaped to the members of
    /// `stored`. The `exceptions`, such as `version`, keep their stored values and cannot differ.
    func comparableLine(
        from new: [UInt8], like stored: LineReader.Line, except exceptions: Set<String>
    ) -> [UInt8] {
        if self == .current { return new }
        let isAlreadyEqual = new.dropLast().elementsEqual(stored.bytes)
        if isAlreadyEqual { return new }

        guard let storedJSON = try? JSONValue(parsing: stored.bytes[...]),
            let newJSON = try? JSONValue(parsing: new[...])
        else { return new }
        return Array("\(storedJSON.updated(with: newJSON, except: exceptions))\n".utf8)
    }

    /// The members that may differ although the run is the same.
    var ignoredKeys: Set<String> {
        // The `Migration` may have changed the words of the commands, and of a sweep's arguments.
        var keys: Set = ["version", "engine", "do", "arguments"]
        if !engine.hasComparableDigests { keys.insert("digest") }
        return keys
    }

    /// Returns the cause to report if the replay of `scenario` differs, by the first rule that
    /// applies; nil if none does.
    ///
    /// 1. The run uses a protocol file, whose results may depend on the version of Python and on
    ///    the math library.
    /// 2. The file is from another release.
    func mismatchCause(in scenario: Scenario) -> MismatchCause? {
        if scenario.protocolFile != nil { return protocolFileMismatchCause }

        guard release != .current else { return nil }
        return MismatchCause(
            reason: release.mismatchNotice, advice: "replay it with version \(version)")
    }

    var originalVersionAdvice: String { "version \(version) repeats it exactly" }

    private var protocolFileMismatchCause: MismatchCause {
        if self == .current {
            return MismatchCause(
                reason: "it was edited, or the protocol depends on the version of Python, on the "
                    + "order of a set or on the system's math library",
                advice: "replay it with gossip-lab \(version), and the Python and the system that "
                    + "made it")
        }
        return MismatchCause(
            reason: "version \(version) may have run this protocol file differently, or the run "
                + "depends on the version of Python or on the system's math library, or cannot "
                + "be repeated",
            advice: "store the run again, or replay it with gossip-lab \(version) and its Python")
    }
}

extension Sequence<Provenance> {
    var mixedReleasesNotice: String? {
        let releases = Set(map(\.release)).sorted()
        guard releases.count > 1, let latest = releases.last else { return nil }

        let earlier = releases.dropLast().map(\.description).joined(separator: ", ")
        return "the runs are from versions \(earlier) and \(latest): the simulation may have been "
            + "corrected after version \(releases[0]), so details may differ; "
            + "'gossip-lab replay FILE' checks stored runs"
    }
}

extension EngineVersion {
    /// Returns the digest of a verified run from this engine, or the reason why digests could not
    /// be compared.
    func text(ofDigest digest: UInt64) -> String {
        if hasComparableDigests { return digest.digestText }
        return "not compared: the file is from engine \(number), and this is engine "
            + "\(Self.current.number)"
    }
}

extension JSONValue {
    /// Returns this value's structure with the content of `other`. Members that `other` lacks, and
    /// members named in `exceptions`, are unchanged; members that only `other` has are ignored.
    ///
    /// `{"a":1,"b":1}` updated with `{"a":2,"c":2}` is `{"a":2,"b":1}`. Arrays of equal length
    /// are updated element by element. Any other value is replaced by `other`.
    func updated(with other: JSONValue, except exceptions: Set<String> = []) -> JSONValue {
        switch (self, other) {
        case (.object(let own), .object(let others)):
            let members = own.members.map { member -> (String, JSONValue) in
                guard !exceptions.contains(member.key), let new = others[member.key] else {
                    return (member.key, member.value)
                }
                return (member.key, member.value.updated(with: new, except: exceptions))
            }
            return JSONValue(members: members)
        case (.array(let own), .array(let others)) where own.count == others.count:
            return .array(zip(own, others).map { $0.updated(with: $1, except: exceptions) })
        default:
            return other
        }
    }
}
