import ArgumentParser
package import Engine
import Files
import ProtocolFiles
import Text

/// The step from `--protocol mine.py --set fanout=4` to a loaded `ProtocolFile`.
///
/// Loading a protocol file runs its Python code. So a file is loaded only if the user has typed its
/// path, and not if the path comes from another file.
///
/// `base` is the scenario to which the settings are applied, and may have a protocol file already.
extension GivenSettings {
    static let twoProtocolsError = ValidationError(
        "two options choose the protocol: leave one out, or compare both with 'race'.")

    /// Returns the protocol file that `--protocol` (`given`) and `--set` (`assignments`) choose:
    ///
    ///     --protocol mine.py --set fanout=4    that file, with the assignment
    ///     --set fanout=4                       the file of `base`, with the assignment
    ///     neither option                       nil
    ///
    /// An assignment that has no use is an error, or in some cases ignored if `skipsInactive`:
    ///
    ///     there is no file                     ignored if `skipsInactive`
    ///     the given file lacks the setting     ignored if `skipsInactive`
    ///     the file of `base` lacks it          always an error
    ///
    /// This is the only place where settings run Python code. Throws a `ValidationError`.
    func protocolFile(
        _ given: GivenSetting?, assignments: [String], over base: Scenario, skipsInactive: Bool
    ) throws -> ProtocolFile? {
        guard let given else {
            return try inheritedFile(of: base, assigning: assignments, skipsInactive: skipsInactive)
        }
        guard !contains("dissemination") else { throw Self.twoProtocolsError }

        let file = try Self.findOrLoadFile(namedBy: given, over: base)
        return try file.assigning(assignments, skipsUnknown: skipsInactive)
    }

    /// Returns `base` with the seed of the first run. A protocol file is loaded for that seed, so
    /// that the run need not load it again.
    ///
    /// `isForNode` is true under Maelstrom, where nodes load the file for seed 0.
    func baseForLoadingProtocol(_ base: Scenario, isForNode: Bool) -> Scenario {
        guard contains(Setting.protocolFile.name) else { return base }
        let seed = settingsByName["seed"].flatMap { UInt64($0.text) } ?? base.seed
        return base.seeded(isForNode ? 0 : seed)
    }

    /// Returns the protocol file of `base` with `assignments`, for a `--set` without `--protocol`.
    private func inheritedFile(
        of base: Scenario, assigning assignments: [String], skipsInactive: Bool
    ) throws -> ProtocolFile? {
        if assignments.isEmpty { return nil }

        let replacesProtocol = contains("preset") || contains("dissemination")
        if let file = base.protocolFile, !replacesProtocol {
            return try file.assigning(assignments)
        }

        if skipsInactive { return nil }
        throw ValidationError(
            "'--set' changes a setting of a protocol file: add '--protocol FILE'.")
    }

    /// Returns the file that `given` names, by the first rule that applies:
    ///
    /// 1. `given` carries a loaded file: that file.
    /// 2. The user has not typed the path, so nothing may be loaded, but the file of `base` has the
    ///    same path: that file.
    /// 3. Otherwise, the file is loaded.
    private static func findOrLoadFile(
        namedBy given: GivenSetting, over base: Scenario
    ) throws -> ProtocolFile {
        if let loaded = given.loadedProtocolFile { return loaded }

        let previous = base.protocolFile
        if !given.isTypedByUser, let previous, previous.path == given.text { return previous }

        let file = try load(given, seed: base.seed)
        // A file of the same name counts as a new version of `previous`. It takes over the values
        // of those settings that both versions have.
        if let previous, previous.name == file.name { return file.keepingSettings(of: previous) }
        return file
    }

    /// Loads the file that `given` names. A word such as `plumtre`, which is no file and does not
    /// look like a path, gets an error with the names of the built-in protocols.
    private static func load(_ given: GivenSetting, seed: UInt64) throws -> ProtocolFile {
        guard given.isTypedByUser else {
            throw ValidationError(
                "'--protocol' starts code, so it cannot stand here: give it on the command line of "
                    + "a simulation, or type ':protocol FILE' in the dashboard.")
        }

        let looksLikePath = given.text.contains { $0 == "." || $0 == "/" }
        guard LineFile.exists(at: given.text) || looksLikePath else {
            let names = Setting.builtInProtocols.map(\.name)
            let choices = ": give a Python file, or one of \(names.joined(separator: ", "))."
            let advice = given.text.didYouMeanSuffix(among: names, or: choices)
            throw ValidationError("there is no protocol '\(given.text)'\(advice)")
        }
        return try ProtocolFile.typed(given.text, seed: seed)
    }
}

extension ProtocolFile {
    /// Loads the file at a path that the user has typed. Throws a `ValidationError`.
    package static func typed(_ path: String, seed: UInt64 = Scenario().seed) throws -> ProtocolFile
    {
        // The module is named, because `ProtocolFile` has a nested type `Setting` too.
        guard !Formats.Setting.isBuiltInProtocol(path) else {
            throw ValidationError(
                "'\(path)' is built in, and this command needs only protocol files: leave '--protocol' out."
            )
        }
        do {
            return try load(path, seed: seed)
        } catch {
            throw ValidationError("\(error)")
        }
    }
}
