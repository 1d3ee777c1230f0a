import Engine
import Formats

/// The options by which a sweep's report names and sorts its scenarios.
///
/// The *usual options* are the built-in `Setting`s, such as `topology`. Besides them, there are
/// three kinds of *extra option*:
///
///     children        a setting of a protocol file, from `--set children=2`
///     topology-hash   a hash of an input file, if its contents differ between the scenarios
///     --do            the script, such as `kill n3@2`
extension Scenario {
    /// The name under which a script counts as an option.
    fileprivate static let scriptOptionName = "--do"

    private static let shownHashLength = 8

    /// Returns the usual options without the seed and `--set`, followed by the extra options with
    /// `extraNames`. An option that does not apply to the scenario has the value `.absent`.
    func reportedOptions(adding extraNames: [String]) -> [NamedValue] {
        // The assignments of `--set` appear one by one, as extra options.
        let setOptionName = Setting.assignments.name

        var options: [NamedValue] = []
        for (name, value) in settingValues {
            if name == "seed" || name == setOptionName { continue }

            // The default recovery follows from the other options, so it counts as absent.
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

        if let file = inputFiles.first(where: { $0.hashColumnName == option }) {
            return .text(String(file.hash().prefix(Self.shownHashLength)))
        }

        if option == Self.scriptOptionName {
            guard let script else { return nil }
            return .text(script.lines.joined(separator: " "))
        }

        let fileSetting = protocolFile?.settings.first { $0.optionName == option }
        guard let text = fileSetting?.value else { return nil }
        if let number = Double(text) { return .number(number) }
        return .text(text)
    }
}

extension ProtocolFile.Setting {
    /// The name of a protocol file's setting as an extra option: `children`, but `set d` for a
    /// setting `d`, because a usual option already has that name.
    fileprivate var optionName: String {
        // Here, `Setting` is the type of the usual options, and not `ProtocolFile.Setting`.
        let isUsualOption = Setting.named(name) != nil
        return isUsualOption ? "set \(name)" : name
    }
}

extension Sequence<Scenario> {
    var optionColumns: OptionColumns {
        let extraNames = extraOptionNames
        return OptionColumns(lazy.map { $0.reportedOptions(adding: extraNames) })
    }

    var extraOptionNames: [String] {
        let fileSettings = flatMap { $0.protocolFile?.settings ?? [] }
        var names = Set(fileSettings.map(\.optionName)).sorted()
        names += Set(filesWithSeveralVersions.map(\.file.hashColumnName)).sorted()
        if contains(where: { $0.script != nil }) { names.append(Scenario.scriptOptionName) }
        return names
    }
}
