import ArgumentParser
package import Engine
package import Files
import ProtocolFiles

/// Gives a stored scenario the code of its protocol file.
///
/// Opening a saved run must never execute code, so a stored scenario has only the file's path and a
/// hash of its code. To run the scenario again, the user must name the file, as in `--protocol
/// gossip.py`.
extension Scenario {
    /// Returns the scenario with the code of the file that the user has given with `--protocol`.
    /// The hashes are not compared, so the code may have changed since the scenario was stored.
    ///
    /// Throws if the scenario needs a file and none is given, or if a file is given for a built-in
    /// protocol.
    func loadingProtocol(from given: GivenSettings) throws -> Scenario {
        let isFileGiven = given.contains(Setting.protocolFile.name)
        guard let stored = protocolFile else {
            if isFileGiven {
                throw ValidationError("the run has a built-in protocol: leave '--protocol' out.")
            }
            return self
        }
        guard isFileGiven else { throw Self.missingCodeFailure(for: stored) }

        // Applying `--protocol` alone to a default scenario loads the file. It is loaded for this
        // run's seed, so that the run need not load it again.
        let loaded = try given.protocolOnly.scenario(base: Scenario().seeded(seed))
        guard let file = loaded.protocolFile else { throw Self.missingCodeFailure(for: stored) }
        return swappingProtocolFile(stored, with: file)
    }

    /// Returns the scenario with the code of the file in `files` that has the stored hash. Throws
    /// if no file has that hash. A scenario with a built-in protocol is returned unchanged.
    package func withProtocolCode(from files: [ProtocolFile]) throws(InputFailure) -> Scenario {
        guard let stored = protocolFile else { return self }

        let match = files.first { $0.hash == stored.hash }
        guard var file = match else { throw Self.mismatchFailure(for: stored, among: files) }

        file.path = stored.path
        return swappingProtocolFile(stored, with: file)
    }

    /// Returns the scenario with the code of `file` in place of its `stored` file. The stored
    /// settings, such as `fanout=4`, are kept if `file` has them too.
    func swappingProtocolFile(_ stored: ProtocolFile, with file: ProtocolFile) -> Scenario {
        var scenario = self
        scenario.broadcastProtocol.rule = DisseminationRule(file.keepingSettings(of: stored))

        // The commands of a script refer to the file too, so parse them again with the new file.
        // If that fails, the script stays as it is.
        guard let script else { return scenario }
        return (try? scenario.withScript(script.text)) ?? scenario
    }

    private static func mismatchFailure(for stored: ProtocolFile, among files: [ProtocolFile])
        -> InputFailure
    {
        if let namesake = files.first(where: { $0.name == stored.name }) {
            return InputFailure(
                "\(namesake.path) has changed since the run was saved: "
                    + "give the version that it ran.")
        }
        if let other = files.first {
            return InputFailure(
                "the run's protocol is \(stored.path), and \(other.path) has other code: "
                    + "give that file.")
        }
        return missingCodeFailure(for: stored)
    }

    /// Returns the error that asks the user to add `--protocol`.
    private static func missingCodeFailure(for stored: ProtocolFile) -> InputFailure {
        InputFailure(
            ProtocolFile.missingCodeMessage(for: stored.path.asPathArgument.shellQuoted) + ".")
    }
}
