import ArgumentParser
package import Engine

extension GivenSettings {
    /// Creates the settings from options such as `--rate 5`.
    ///
    /// The argument parser takes milliseconds for each call, so it only words the errors. Throws a
    /// `ValidationError`.
    package init(arguments: [String]) throws {
        var settings: [GivenSetting] = []
        var rest = arguments[...]
        while let option = rest.popFirst() {
            let isNegated = option.hasPrefix("--no-")
            guard let setting = Setting(option: option), setting.isFlag || !isNegated,
                let text = setting.isFlag ? (isNegated ? "off" : "on") : rest.popFirst(),
                let given = try? setting.read(text)
            else {
                // The parser answers its own options with a whole text.
                let own = ["-h", "--help", "--generate-completion", "--experimental"]
                if let word = arguments.first(where: { own.contains(where: $0.hasPrefix) }) {
                    throw ValidationError("'\(word)' is not a setting: leave it out")
                }
                self = try ScenarioOptions.parse(reading: arguments).given
                return
            }
            settings.append(given)
        }
        self.init(settings)
    }

    /// Returns the scenario for a run that is watched or controlled with keys.
    ///
    /// A preset with a failure detector runs without its time limit, which would end every fault
    /// before the detector has dealt with it. Stored sessions and `--do` lines keep the limit.
    package func interactiveScenario(base: Scenario) throws -> Scenario {
        var scenario = try scenario(base: base)
        if contains("preset") && scenario.detectsFailures && !contains("time-limit") {
            scenario.workload.timeLimit = nil
        }
        return scenario
    }
}
