import ArgumentParser
package import Engine

extension GivenSettings {
    /// Creates the settings from options such as `--rate 5`. Throws a `ValidationError`.
    package init(arguments: [String]) throws {
        // The parser answers its own options with a whole text.
        let own = ["-h", "--help", "--generate-completion", "--experimental"]
        if let plain = GivenSettings(plainArguments: arguments) {
            self = plain
        } else if let word = arguments.first(where: { own.contains(where: $0.hasPrefix) }) {
            throw ValidationError("'\(word)' is not a setting: leave it out")
        } else {
            self = try ScenarioOptions.parse(reading: arguments).given
        }
    }

    /// Creates the settings from valid options of the form `--rate 5`; nil for anything else.
    ///
    /// The argument parser takes milliseconds for each call, and a tenth of a second without
    /// optimization, so it reads only the other forms, and words the errors.
    init?(plainArguments arguments: [String]) {
        guard let settings = GivenSetting.parseAll(in: arguments) else { return nil }
        self.init(settings)
    }

    /// The arguments that give these settings, with their values as they were typed.
    package var arguments: [String] {
        var arguments = Setting.allOptions.compactMap { settingsByName[$0.name] }.flatMap(
            \.arguments)
        arguments += SettingValue.texts(faultTexts).arguments(of: Setting.fault.name)
        arguments += SettingValue.texts(assignments).arguments(of: Setting.assignments.name)
        return arguments
    }

    /// Returns the scenario for a run that is watched or controlled with keys.
    ///
    /// A preset with a failure detector runs without its time limit, which would end every fault
    /// before the detector has dealt with it. Stored sessions and `--do` lines keep the limit.
    package func interactiveScenario(base: Scenario) throws -> Scenario {
        var scenario = try scenario(base: base)
        if contains("preset") && scenario.detectsFailures && !contains("time-limit")
            && challenge == nil
        {
            scenario.workload.timeLimit = nil
        }
        return scenario
    }
}

extension GivenSetting {
    /// Creates the setting `--preset`.
    package init(preset: NamedScenario) {
        self.init(name: Setting.preset.name, text: preset.name) { $0 = preset.scenario }
    }

    /// Returns the settings in valid options of the form `--rate 5`, in order; nil for anything
    /// else.
    static func parseAll(in arguments: [String]) -> [GivenSetting]? {
        var settings: [GivenSetting] = []
        var rest = arguments[...]
        while let option = rest.popFirst() {
            let isNegated = option.hasPrefix("--no-")
            guard let setting = Setting(option: option), setting.isFlag || !isNegated,
                let text = setting.isFlag ? (isNegated ? "off" : "on") : rest.popFirst(),
                let given = try? setting.parse(text)
            else { return nil }
            settings.append(given)
        }
        return settings
    }
}
