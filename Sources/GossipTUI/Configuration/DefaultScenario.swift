import ArgumentParser
import Engine
import Formats

/// The scenario that runs if the command line names no preset. The options of the command line
/// change it.
struct DefaultScenario: Hashable {
    let scenario: Scenario
    /// The speed, unless the user chooses another.
    let speed: Speed
    /// True if the options of the configuration file say nothing about anti-entropy.
    private var leavesAntiEntropyOpen = true

    /// The built-in opening scenario: one value at a time, slow enough to follow, and without a
    /// time limit.
    static let standard = DefaultScenario(scenario: .playground, speed: .opening)

    private init(scenario: Scenario, speed: Speed) {
        (self.scenario, self.speed) = (scenario, speed)
    }
}

extension DefaultScenario {
    /// Creates a scenario from a line of options, which is split as by a shell. The options change
    /// the program's own opening scenario.
    ///
    /// Throws a `ValidationError` that says what is expected.
    init(line: String) throws {
        let options: ScenarioOptions
        do {
            options = try ScenarioOptions.parse(line.shellWords())
        } catch {
            // For example `--help`, whose text is long and not an error.
            guard !ScenarioOptions.exitCode(for: error).isSuccess else {
                throw ValidationError("it must have only options of a scenario")
            }
            throw ValidationError(ScenarioOptions.message(for: error))
        }
        scenario = try options.given.typed(false).interactiveScenario(base: Self.standard.scenario)
        speed = options.presetWasGiven ? .real : .opening
        leavesAntiEntropyOpen = !Setting.antiEntropyNames.contains(where: options.given.contains)
    }

    /// Returns true if `scenario`, which has the command line's `options`, starts without
    /// anti-entropy and gets it at the first fault: nobody has chosen it, and nothing needs it yet.
    func defersAntiEntropy(in scenario: Scenario, with options: ScenarioOptions) -> Bool {
        leavesAntiEntropyOpen && !Setting.antiEntropyNames.contains(where: options.given.contains)
            && !scenario.broadcastProtocol.traits.tuning.hasOwnDefaults
            && !scenario.broadcastProtocol.traits.recovery.isBuiltIn && !scenario.needsAntiEntropy
            && !(options.given.contains(Setting.fanout.name)
                && scenario.broadcastProtocol.rule.fanout == nil)
    }

    /// Returns the scenario with the command line's options applied to it. A preset replaces it.
    ///
    /// Throws a `ValidationError` if the options do not fit.
    func scenario(with options: ScenarioOptions) throws -> Scenario {
        do {
            return try options.given.interactiveScenario(base: scenario)
        } catch {
            // If the options are wrong without the file as well, this throws an error that does not
            // mention it.
            _ = try options.scenario(base: Self.standard.scenario)
            throw ValidationError(
                "\(error) The rest of the scenario is the configuration file's: '--no-config' and "
                    + "'--preset' leave it out.")
        }
    }
}

extension Scenario {
    /// Returns true if the command line's `options` set the pace, or if the scenario has a value
    /// interval, which the dashboard never opens with by itself.
    func hasChosenPace(with options: ScenarioOptions) -> Bool {
        workload.valueInterval != nil || Setting.paceNames.contains(where: options.given.contains)
    }
}
