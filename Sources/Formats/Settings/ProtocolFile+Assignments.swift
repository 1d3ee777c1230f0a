import ArgumentParser
package import Engine
import Text

/// The settings of a protocol file, which the user changes with *assignments*: `--set fanout=4`.
///
/// The file declares its settings and their defaults as attributes of its Python class
/// (`declarations`). Its `settings` hold only those that the user has given. In this file,
/// `Setting` is `ProtocolFile.Setting`: a name, a value as text, and the kind of that value.
extension ProtocolFile {
    /// Returns this file with the assignments of `other`, except those that this file rejects.
    package func keepingSettings(of other: ProtocolFile) -> ProtocolFile {
        var file = self
        for assignment in other.assignments {
            if let changed = try? file.assigning([assignment]) { file = changed }
        }
        return file
    }

    /// Returns the file with settings such as `fanout=4`. Throws a `ValidationError` for a wrong
    /// value and, unless `skipsUnknown` is true, for a name that the file does not declare.
    func assigning(_ assignments: [String], skipsUnknown: Bool = false) throws -> ProtocolFile {
        var file = self
        for assignment in assignments {
            let name = String(assignment.prefix { $0 != "=" })
            let value = String(assignment.dropFirst(name.count + 1))
            try file.assign(value, to: name, skipsUnknown: skipsUnknown)
        }
        return file
    }

    private mutating func assign(_ value: String, to name: String, skipsUnknown: Bool) throws {
        // A file that a stored run only names has not been loaded. Without its declarations,
        // nothing can be checked, and the value is kept as text.
        guard let declared = declarations?.settings else {
            settings.append(Setting(name, value, .text))
            return
        }

        let attribute = Self.attributeName(for: name.trimmed)
        guard let declaration = declared.first(where: { $0.name == attribute }) else {
            if skipsUnknown { return }
            throw unknownSettingError(attribute, among: declared.map(\.name))
        }
        let assigned = try declaration.withValue(value)

        // Replace or add the setting, so that `settings` stay in the order of the declarations.
        let previous = settings
        settings = declared.compactMap { setting in
            setting.name == attribute ? assigned : previous.first { $0.name == setting.name }
        }
    }

    /// Returns the rest of an error about `given`, an option of a built-in protocol, if the file
    /// has a setting of the same name; otherwise nil.
    ///
    /// For example: `is for a built-in protocol: for mine.py, write '--set graft_after=2s'.`
    func advice(insteadOf given: GivenSetting) -> String? {
        let attribute = Self.attributeName(for: given.name)
        guard let declarations, declarations.settings.contains(where: { $0.name == attribute })
        else { return nil }

        let fileName = name
        let assignment = "\(attribute)=\(given.text)"
        return "is for a built-in protocol: for \(fileName), write '--set \(assignment)'."
    }

    /// Returns a setting's name as Python spells it: `graft_after` for `graft-after`.
    private static func attributeName(for name: String) -> String {
        name.replacingBytes(of: "-", with: "_")
    }

    /// Returns an error such as `mine.py has no setting 'ttl': it has fanout, interval.`
    private func unknownSettingError(_ name: String, among names: [String]) -> ValidationError {
        let advice =
            names.isEmpty
            ? ": a setting is a number, flag or text in its class, such as '\(name) = 3'."
            : name.didYouMeanSuffix(among: names, or: ": it has \(names.joined(separator: ", ")).")
        return ValidationError("\(path) has no setting '\(name)'\(advice)")
    }
}

extension ProtocolFile.Setting {
    /// Returns this declared setting with the value in `text` in place of its default. A flag or a
    /// number gets a standard form: `on` becomes `true`, and `0.50` becomes `0.5`.
    fileprivate func withValue(_ text: String) throws -> Self {
        switch kind {
        case .text: Self(name, text, kind)
        case .flag: Self(name, try flagValue(in: text), kind)
        case .number: Self(name, try numberValue(in: text), kind)
        }
    }

    /// Returns `true` or `false` for a text such as `on` or `No`.
    private func flagValue(in text: String) throws -> String {
        switch text.trimmed.lowercased() {
        case "false", "off", "no", "0": return "false"
        case "true", "on", "yes", "1": return "true"
        default: throw ValidationError("'--set \(name)' must be true or false, not '\(text)'.")
        }
    }

    /// Returns the number in a text such as `4` or `0.50`. A time such as `250ms` becomes seconds.
    private func numberValue(in text: String) throws -> String {
        let word = text.trimmed.lowercased()
        if let integer = Int(word) { return "\(integer)" }

        let number = Double(word) ?? OptionText.timeSpan(word[...])?.inSeconds
        guard let number, number.isFinite else {
            let defaultValue = value
            throw ValidationError(
                "'--set \(name)' must be a number such as \(defaultValue), not '\(text)'.")
        }
        return number.compactText
    }
}
