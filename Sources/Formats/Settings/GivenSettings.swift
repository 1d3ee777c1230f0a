package import Engine
import Text

/// The settings given on a command line or in a file.
package struct GivenSettings: Sendable {
    /// The settings by their names, except for those that may be repeated.
    private(set) var settingsByName: [String: GivenSetting] = [:]
    /// The texts of the faults, which may name groups of the latency map.
    private(set) var faultTexts: [String] = []
    /// The values of `--set`.
    private(set) var assignments: [String] = []

    /// Creates the collection. If a setting is repeated, the last value wins, but all faults and
    /// assignments are kept.
    package init(_ settings: [GivenSetting] = []) {
        for setting in settings {
            if setting.name == Setting.fault.name {
                faultTexts.append(setting.text)
            } else if setting.name == Setting.assignments.name {
                assignments.append(setting.text)
            } else {
                settingsByName[setting.name] = setting
            }
        }
    }

    /// True if nothing was given.
    package var isEmpty: Bool {
        faultTexts.isEmpty && settingsByName.isEmpty && assignments.isEmpty
    }

    /// Returns the settings as typed by the user or, if `isTyped` is false, as read from a file.
    /// Only typed settings may start a protocol file.
    package func markedAsTyped(_ isTyped: Bool) -> GivenSettings {
        var settings = self
        settings.settingsByName[Setting.protocolFile.name]?.isTypedByUser = isTyped
        return settings
    }

    /// The protocol file alone, without any other setting.
    package var protocolOnly: GivenSettings {
        GivenSettings([settingsByName[Setting.protocolFile.name]].compactMap(\.self))
    }

    /// Returns true if the setting called `name` was given.
    /// A challenge implies a preset, because it replaces the program's own defaults.
    package func contains(_ name: String) -> Bool {
        settingsByName[name] != nil || name == "preset" && challenge != nil
    }

    /// The challenge that was given; nil if there is none.
    package var challenge: BroadcastChallenge? {
        settingsByName[Setting.challenge.name].flatMap { BroadcastChallenge.named($0.text) }
    }

    /// Returns the value of the setting called `name`, as it was typed; nil if it was not given.
    package func text(of name: String) -> String? { settingsByName[name]?.text }

    /// The name of the preset that was given; nil if there is none.
    package var presetName: String? { settingsByName["preset"]?.text }

    /// Returns these settings together with `others`, which override them. The faults of both are
    /// kept.
    package func adding(_ others: GivenSettings) -> GivenSettings {
        var sum = self
        sum.settingsByName.merge(others.settingsByName) { $1 }
        sum.faultTexts += others.faultTexts
        sum.assignments += others.assignments
        return sum
    }

    /// Returns these settings without those called `names`.
    package func removing(_ names: [String]) -> GivenSettings {
        var rest = self
        for name in names { rest.settingsByName[name] = nil }
        return rest
    }
}

// MARK: A scenario as settings

extension Scenario {
    /// All settings except the preset, with their names and values. Together they describe the
    /// scenario, except for the contents of a latency map.
    package var settingValues: [(name: String, value: SettingValue)] {
        Setting.all.dropFirst().map { ($0.name, $0.value(self)) }
    }

    /// Returns the value of the setting called `name`, which must be in the table, as text.
    package func text(of name: String) -> String { Setting.requireNamed(name).value(self).text }

    /// The command-line arguments for all settings that differ from the defaults, and for the seed.
    package var arguments: [String] { arguments(in: nil) }

    /// Returns those arguments after the option for `challenge`, which changes the defaults.
    package func arguments(in challenge: BroadcastChallenge?) -> [String] {
        var standard = Scenario()
        challenge?.apply(to: &standard)
        var stated: Set = ["seed"]
        if broadcastProtocol.traits.tuning.hasOwnDefaults {
            let rule = DisseminationRule.all.first { $0.name == broadcastProtocol.rule.name }
            standard.broadcastProtocol.switchRule(rule ?? broadcastProtocol.rule)
            if challenge == nil { standard.recovery = recoveryForExchanges }
            stated.formUnion(["dissemination", Setting.protocolFile.name, Setting.assignments.name])
            standard.hasLegacyCopying = false
        }
        for setting in Setting.all {
            guard let leader = setting.leadingSettingName,
                text(of: leader) != standard.text(of: leader)
            else {
                continue
            }
            stated.insert(setting.name)
        }
        let start = challenge.map { ["--challenge", $0.name] } ?? []
        return start
            + zip(settingValues, standard.settingValues).flatMap { option, standard -> [String] in
                guard option.value != standard.value || stated.contains(option.name) else {
                    return []
                }
                if let text = fileArgument(of: option.name) { return ["--\(option.name)", text] }
                guard option.name == "fault" else { return option.value.arguments(of: option.name) }
                return faults.flatMap { ["--fault", text(of: $0)] }
            }
    }

    /// Returns the value of a setting that refers to a file: with the contents in place of a file
    /// that cannot be read again, such as a pipe. Nil for other settings.
    package func fileArgument(of name: String) -> String? {
        switch name {
        case Setting.topology.name: overlay.argument
        case Setting.linkLatency.name:
            network.linkLatencies.map {
                let isInFile =
                    $0.file == overlay.givenGraph?.name && overlay.argument == overlay.name
                return isInFile ? $0.name : InlineFile(name: $0.name, contents: $0.text).argument
            }
        case Setting.latencyMap.name:
            network.latencyMap.map {
                InlineFile.isNeeded(for: $0.name)
                    ? InlineFile(name: $0.name, contents: "\($0)").argument : $0.name
            }
        default: nil
        }
    }
}

extension SettingValue {
    /// Returns the command-line arguments that give this value to the setting called `name`.
    package func arguments(of name: String) -> [String] {
        switch self {
        case .absent: []
        case .flag(let isSet): [isSet ? "--\(name)" : "--no-\(name)"]
        case .texts(let texts): texts.flatMap { ["--\(name)", $0] }
        default: ["--\(name)", text]
        }
    }
}
