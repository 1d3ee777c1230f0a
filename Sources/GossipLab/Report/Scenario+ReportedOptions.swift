import Engine
import Formats

/// The options by which a sweep's report names and sorts its scenarios.
///
/// Besides the usual options, such as `topology`, there are three kinds of *extra option*:
///
///     children        a setting of a protocol file, from `--set children=2`
///     topology-hash   the version of an input file, if the scenarios have several versions
///     --do            the *script*: timed commands such as `kill n3@2`
extension Scenario {
    /// The name under which a script counts as an option.
    fileprivate static let scriptOptionName = "--do"

    /// The number of characters of a hash that stand for the version of an input file.
    private static let versionHashLength = 8

    /// Returns the usual options without the seed and `--set`, followed by the extra options with
    /// `extraNames`. The default recovery period counts as absent, since the other options
    /// determine it.
    func reportedOptions(adding extraNames: [String]) -> [NamedValue] {
        let setOptionName = Setting.assignments.name

        var options: [NamedValue] = []
        for (name, value) in settingValues {
            if name == "seed" || name == setOptionName { continue }

            // `defaultRecovery` is the default: the usual period, plus any time that the
            // protocol needs for anti-entropy.
            let isDefaultRecovery = name == "recovery" && recovery == defaultRecovery
            options.append((name, isDefaultRecovery ? .absent : value))
        }
        for name in extraNames {
            options.append((name, reportedValue(of: name) ?? .absent))
        }
        return options
    }

    /// Returns the value of a usual or an extra `option`; nil if the scenario has no such option.
    func reportedValue(of option: String) -> SettingValue? {
        if let setting = Setting.named(option) { return setting.value(self) }

        // An option such as `topology-hash`.
        if let file = inputFiles.first(where: { $0.hashColumnName == option }) {
            return .text(String(file.hash().prefix(Self.versionHashLength)))
        }

        if option == Self.scriptOptionName {
            guard let script else { return nil }
            return .text(script.lines.joined(separator: " "))
        }

        // An option such as `children`.
        let fileSetting = protocolFile?.settings.first { $0.optionName == option }
        guard let text = fileSetting?.value else { return nil }
        if let number = Double(text) { return .number(number) }
        return .text(text)
    }
}

extension ProtocolFile.Setting {
    /// The name as an extra option. If a usual option has the same name, it begins with `set`, as
    /// in `set d`.
    fileprivate var optionName: String {
        let isUsualOption = Setting.named(name) != nil
        return isUsualOption ? "set \(name)" : name
    }
}

extension Sequence<Scenario> {
    /// The values of the usual and the extra options in all scenarios.
    var optionColumns: OptionColumns {
        let extraNames = extraOptionNames
        return OptionColumns(lazy.map { $0.reportedOptions(adding: extraNames) })
    }

    /// The names of the extra options that any of the scenarios has.
    var extraOptionNames: [String] {
        let fileSettings = flatMap { $0.protocolFile?.settings ?? [] }
        var names = Set(fileSettings.map(\.optionName)).sorted()
        names += Set(filesWithSeveralVersions.map(\.file.hashColumnName)).sorted()
        if contains(where: { $0.script != nil }) { names.append(Scenario.scriptOptionName) }
        return names
    }
}
