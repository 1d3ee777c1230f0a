import ArgumentParser
package import Engine

/// The conversion between settings and the arguments of a command line, such as
/// `--rate 5 --no-gossip-relay`, and the scenario that they give to an interactive run.
extension GivenSettings {
    /// Creates the settings from options such as `--rate 5`. Throws a `ValidationError`.
    package init(arguments: [String]) throws {
        if let plain = GivenSettings(plainArguments: arguments) {
            self = plain
            return
        }

        // The argument parser would answer its own options, such as `--help`, with a whole page.
        let parserOptions = ["-h", "--help", "--generate-completion", "--experimental"]
        let isParserOption = { (word: String) in parserOptions.contains(where: word.hasPrefix) }
        if let word = arguments.first(where: isParserOption) {
            throw ValidationError("'\(word)' is not a setting: leave it out")
        }
        self = try ScenarioOptions.parse(reading: arguments).given
    }

    /// The fast path for valid options of the form `--rate 5`; nil for anything else.
    ///
    /// The argument parser takes milliseconds for each call, and a tenth of a second without
    /// optimization, so it is used only for other forms and for error messages.
    init?(plainArguments arguments: [String]) {
        guard let settings = GivenSetting.parseAll(in: arguments) else { return nil }
        self.init(settings)
    }

    /// The arguments that give these settings, with their values as they were typed.
    package var arguments: [String] {
        let settings = Setting.allOptions.compactMap { settingsByName[$0.name] }
        var arguments = settings.flatMap(\.arguments)

        arguments += SettingValue.texts(faultTexts).arguments(of: Setting.fault.name)
        arguments += SettingValue.texts(assignments).arguments(of: Setting.assignments.name)
        return arguments
    }

    /// Returns the scenario for a run that is watched or controlled with keys.
    ///
    /// A preset with a failure detector runs without its time limit, which would end every fault
    /// before the detector has dealt with it. The limit stays if the user has chosen it, with
    /// `--time-limit` or `--challenge`. Stored sessions and `--do` lines keep the limit too.
    package func interactiveScenario(base: Scenario) throws -> Scenario {
        var scenario = try scenario(base: base)
        let isDetectorPreset = contains("preset") && scenario.detectsFailures
        let hasChosenTimeLimit = contains("time-limit") || challenge != nil
        if isDetectorPreset, !hasChosenTimeLimit { scenario.workload.timeLimit = nil }
        return scenario
    }
}

extension GivenSetting {
    /// Creates the setting `--preset`, which replaces the whole scenario with that of `preset`.
    package init(preset: NamedScenario) {
        self.init(name: Setting.preset.name, text: preset.name) { $0 = preset.scenario }
    }

    /// Returns the settings in valid options of the form `--rate 5 --no-gossip-relay`, in order;
    /// nil for anything else.
    static func parseAll(in arguments: [String]) -> [GivenSetting]? {
        var settings: [GivenSetting] = []
        var rest = arguments[...]
        while let option = rest.popFirst() {
            guard let setting = Setting(option: option) else { return nil }

            let isNegated = option.hasPrefix("--no-")
            let text: String
            if setting.isFlag {
                text = isNegated ? "off" : "on"
            } else {
                guard !isNegated, let value = rest.popFirst() else { return nil }
                text = value
            }

            guard let given = try? setting.parse(text) else { return nil }
            settings.append(given)
        }
        return settings
    }
}
