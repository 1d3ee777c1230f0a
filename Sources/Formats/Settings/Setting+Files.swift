import ArgumentParser
package import Engine
import Files
import ProtocolFiles
import Text

/// The settings of a protocol file. `GivenSettings` applies them together.
///
/// All settings that a file defines share the row `--set`, because their names are known only after
/// the file has run.
extension Setting {
    package static let protocolFile = Setting(
        "protocol", .spreading, isLive: false,
        "The protocol: flood, acked-flood, plumtree, gossipsub, push-pull and more, or a Python file. (default: flood)",
        discussion: builtInProtocols.map { "\($0.name): \($0.summary)" }.joined(separator: "\n"),
        SettingFormat<String>(parse: { $0 }, value: { .text($0) }), placeholder: "name|file",
        example: "plumtree, push-pull, or a file such as mine.py", get: { $0.protocolFile?.path },
        set: { _, _ in }
    ).parsingFirst { text in
        guard var builtIn = builtInProtocol(text) else { return nil }
        builtIn.typedOptionName = "protocol"
        // A protocol file may have the name of a built-in protocol.
        let code = TextFile.mayBlock(path: text) ? nil : try? TextFile(path: text).text
        return code?.contains("gossip_lab") == true ? nil : builtIn
    }

    package static let assignments = Setting(
        "set", .spreading, isLive: false,
        "Change a setting of the protocol file: an attribute of its class. May be repeated.",
        SettingFormat<[String]>(
            parse: { text in
                guard text.dropFirst().contains("=") else {
                    throw ValidationError("it must be a name and a value, such as fanout=4")
                }
                return [text]
            }, value: { .texts($0) }), placeholder: "name=value", example: "fanout=4",
        get: { $0.protocolFile.flatMap { $0.settings.isEmpty ? nil : $0.assignments } },
        set: { _, _ in })

    package static let legacyCopying = Setting(
        "legacy-copying", .run, isLive: false,
        """
        Copy the fields and timer arguments of a protocol file after each event, as version \
        0.8.0 did. (default: off)
        """, .flag, steps: [], neutral: false,
        get: { $0.hasLegacyCopying ? true : nil }, set: { $0.hasLegacyCopying = $1 })
}

extension Scenario {
    /// The file that defines the protocol; nil for a built-in protocol.
    package var protocolFile: ProtocolFile? { broadcastProtocol.traits.file }

    /// The `hasLegacyCopying` of that file; always false for a built-in protocol.
    package var hasLegacyCopying: Bool {
        get { protocolFile?.hasLegacyCopying ?? false }
        set {
            guard var file = protocolFile else { return }
            file.hasLegacyCopying = newValue
            broadcastProtocol.rule = DisseminationRule(file)
        }
    }
}

extension GivenSetting {
    /// Creates the setting `--protocol` with a file that is already known.
    init(_ file: ProtocolFile) {
        self.init(name: Setting.protocolFile.name, text: file.path, loadedProtocolFile: file) {
            $0.broadcastProtocol.switchRule(DisseminationRule(file))
        }
    }
}

extension GivenSettings {
    static let twoProtocolsError = ValidationError(
        "two options choose the protocol: leave one out, or compare both with 'race'.")

    /// Returns the protocol file that `given` names, or else that of `base`, with `assignments`;
    /// nil if neither of them is given.
    ///
    /// This is the only place where settings start code. Throws a `ValidationError`.
    func protocolFile(
        _ given: GivenSetting?, assignments: [String], over base: Scenario, skipsInactive: Bool
    ) throws -> ProtocolFile? {
        guard let given else {
            if assignments.isEmpty { return nil }
            if let file = base.protocolFile, !contains("preset"), !contains("dissemination") {
                return try file.assigning(assignments)
            }
            if skipsInactive { return nil }
            throw ValidationError(
                "'--set' changes a setting of a protocol file: add '--protocol FILE'.")
        }
        guard !contains("dissemination") else {
            throw Self.twoProtocolsError
        }
        let previous = base.protocolFile
        var file: ProtocolFile
        if let known = given.loadedProtocolFile
            ?? (given.isTypedByUser || previous?.path != given.text ? nil : previous)
        {
            file = known
        } else {
            file = try Self.load(given, seed: base.seed)
            // Another version of the same file keeps the settings that it still has.
            if let previous, previous.name == file.name {
                file = file.keepingSettings(of: previous)
            }
        }
        return try file.assigning(assignments, skipsUnknown: skipsInactive)
    }

    /// Returns `base` with the seed for which a protocol file is loaded. All nodes under Maelstrom
    /// use the seed 0.
    func baseForLoadingProtocol(_ base: Scenario, isForNode: Bool) -> Scenario {
        guard contains(Setting.protocolFile.name) else { return base }
        let seed = settingsByName["seed"].flatMap { UInt64($0.text) } ?? base.seed
        return base.seeded(isForNode ? 0 : seed)
    }

    private static func load(_ given: GivenSetting, seed: UInt64) throws -> ProtocolFile {
        guard given.isTypedByUser else {
            throw ValidationError(
                "'--protocol' starts code, so it cannot stand here: give it on the command line of "
                    + "a simulation, or type ':protocol FILE' in the dashboard.")
        }
        guard LineFile.exists(at: given.text) || given.text.contains(where: "./".contains) else {
            let names = Setting.builtInProtocols.map(\.name)
            let advice =
                given.text.didYouMeanSuffix(
                    among: names,
                    or: ": give a Python file, or one of \(names.joined(separator: ", ")).")
            throw ValidationError("there is no protocol '\(given.text)'\(advice)")
        }
        return try ProtocolFile.typed(given.text, seed: seed)
    }
}

extension ProtocolFile {
    /// Loads the file at a path that the user has typed. Throws a `ValidationError`.
    package static func typed(_ path: String, seed: UInt64 = Scenario().seed) throws -> ProtocolFile
    {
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

    /// Returns the file with those settings of `other` that it also has, and with its copying.
    package func keepingSettings(of other: ProtocolFile) -> ProtocolFile {
        var file = self
        file.hasLegacyCopying = other.hasLegacyCopying
        return other.assignments.reduce(file) { (try? $0.assigning([$1])) ?? $0 }
    }

    /// Returns the file with settings such as `fanout=4`. Throws a `ValidationError`.
    fileprivate func assigning(_ texts: [String], skipsUnknown: Bool = false) throws -> ProtocolFile
    {
        var file = self
        for text in texts {
            let name = String(text.prefix { $0 != "=" })
            let value = String(text.dropFirst(name.count + 1))
            guard let defaults = declarations?.settings else {
                file.settings.append(Setting(name, value, .text))
                continue
            }
            let plain = name.trimmed.replacingBytes(of: "-", with: "_")
            guard let standard = defaults.first(where: { $0.name == plain }) else {
                if skipsUnknown { continue }
                throw unknown(plain, among: defaults.map(\.name))
            }
            let new = try standard.with(value)
            file.settings = defaults.compactMap { setting in
                setting.name == plain ? new : file.settings.first { $0.name == setting.name }
            }
        }
        return file
    }

    /// Returns the advice for a built-in protocol's option; nil unless the file has a setting of
    /// the same name.
    func advice(insteadOf given: GivenSetting) -> String? {
        let plain = given.name.replacingBytes(of: "-", with: "_")
        guard declarations?.settings.contains(where: { $0.name == plain }) == true else {
            return nil
        }
        return "is for a built-in protocol: for \(name), write '--set \(plain)=\(given.text)'."
    }

    private func unknown(_ name: String, among names: [String]) -> ValidationError {
        let advice =
            names.isEmpty
            ? ": a setting is a number, flag or text in its class, such as '\(name) = 3'."
            : name.didYouMeanSuffix(among: names, or: ": it has \(names.joined(separator: ", ")).")
        return ValidationError("\(path) has no setting '\(name)'\(advice)")
    }
}

extension ProtocolFile.Setting {
    /// Returns the setting with the value in `text`, in its shortest form. A time becomes seconds.
    fileprivate func with(_ text: String) throws -> Self {
        let word = text.trimmed.lowercased()
        switch kind {
        case .text: return Self(name, text, kind)
        case .flag:
            let words = [["false", "off", "no", "0"], ["true", "on", "yes", "1"]]
            guard let list = words.first(where: { $0.contains(word) }) else {
                throw ValidationError("'--set \(name)' must be true or false, not '\(text)'.")
            }
            return Self(name, list[0], kind)
        case .number:
            if let integer = Int(word) { return Self(name, "\(integer)", kind) }
            guard let number = Double(word) ?? OptionText.timeSpan(word[...])?.inSeconds,
                number.isFinite
            else {
                throw ValidationError(
                    "'--set \(name)' must be a number such as \(value), not '\(text)'.")
            }
            return Self(name, number.compactText, kind)
        }
    }
}
