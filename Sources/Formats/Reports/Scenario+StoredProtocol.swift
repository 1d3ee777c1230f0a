import ArgumentParser
package import Engine
package import Files
import ProtocolFiles

/// A stored scenario only names its protocol file. These methods give it the code of a file that
/// the user has typed.
extension Scenario {
    /// Returns the scenario with the protocol file that `given` names, in any version.
    ///
    /// Throws unless either both or neither have a protocol file.
    func loadingProtocol(from given: GivenSettings) throws -> Scenario {
        let isGiven = given.contains(Setting.protocolFile.name)
        guard let stored = protocolFile else {
            guard isGiven else { return self }
            throw ValidationError("the run has a built-in protocol: leave '--protocol' out.")
        }
        let base = Scenario().seeded(seed)
        guard isGiven, let file = try given.protocolOnly.scenario(base: base).protocolFile else {
            return try withProtocolCode(from: [])
        }
        return swappingProtocolFile(stored, with: file)
    }

    /// Returns the scenario with the one of `files` that it ran. Throws if there is none.
    package func withProtocolCode(from files: [ProtocolFile]) throws(InputFailure) -> Scenario {
        guard let stored = protocolFile else { return self }
        if var file = files.first(where: { $0.keepingSettings(of: stored).hash == stored.hash }) {
            file.path = stored.path
            return swappingProtocolFile(stored, with: file)
        }
        guard let other = files.first(where: { $0.name == stored.name }) ?? files.first else {
            throw InputFailure(ProtocolFile.missingCodeMessage(for: stored.path.shellQuoted) + ".")
        }
        throw InputFailure(
            other.name == stored.name
                ? "\(other.path) has changed since the run was saved: give the version that it ran."
                : "the run's protocol is \(stored.path), and \(other.path) has other code: give that file."
        )
    }

    /// Returns the scenario with the code of `file` in place of its `stored` file.
    func swappingProtocolFile(_ stored: ProtocolFile, with file: ProtocolFile) -> Scenario {
        var scenario = self
        scenario.broadcastProtocol.rule = DisseminationRule(file.keepingSettings(of: stored))
        // The commands of a script name the file, too.
        return script.flatMap { try? scenario.withScript($0.text) } ?? scenario
    }
}
