import ArgumentParser
import Engine
import Formats

/// The scenario with which the dashboard opens if the command line names no preset: the built-in
/// `standard`, or that of a line in the configuration file such as
///
///     scenario = "--preset maelstrom-grid --topology heap"
///
/// The options of the command line are applied on top of it.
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
        self.scenario = scenario
        self.speed = speed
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
            // The parser also throws for `--help`, whose text is long and not an error.
            if ScenarioOptions.exitCode(for: error).isSuccess {
                throw ValidationError("it must have only options of a scenario")
            }
            throw ValidationError(ScenarioOptions.message(for: error))
        }

        // Options that come from a file, and were not typed, may not start a protocol file.
        scenario = try options.given.typed(false).interactiveScenario(base: Self.standard.scenario)
        speed = options.presetWasGiven ? .real : .opening
        leavesAntiEntropyOpen = !Setting.antiEntropyNames.contains(where: options.given.contains)
    }

    /// Returns true if `scenario`, which has the command line's `options`, starts without
    /// anti-entropy and gets it at the first fault. That is so if nobody has chosen anything about
    /// anti-entropy, and nothing needs it yet.
    func defersAntiEntropy(in scenario: Scenario, with options: ScenarioOptions) -> Bool {
        let isChosenByUser =
            !leavesAntiEntropyOpen
            || Setting.antiEntropyNames.contains(where: options.given.contains)
        if isChosenByUser { return false }

        let traits = scenario.broadcastProtocol.traits
        let isChosenByProtocol = traits.tuning.hasOwnDefaults || traits.recovery.isBuiltIn
        if isChosenByProtocol || scenario.needsAntiEntropy { return false }

        // If the protocol has no fan-out of its own, `--fanout` may be that of anti-entropy.
        let mayHaveChosenGossipFanout =
            options.given.contains(Setting.fanout.name)
            && scenario.broadcastProtocol.rule.fanout == nil
        return !mayHaveChosenGossipFanout
    }

    /// Returns the scenario with the command line's options applied to it. A preset replaces it.
    ///
    /// Throws a `ValidationError` if the options do not fit.
    func scenario(with options: ScenarioOptions) throws -> Scenario {
        do {
            return try options.given.interactiveScenario(base: scenario)
        } catch {
            // If the options are also wrong without the configuration file, this line throws an
            // error that does not blame the file.
            _ = try options.scenario(base: Self.standard.scenario)
            throw ValidationError(
                "\(error) The rest of the scenario is the configuration file's: '--no-config' and "
                    + "'--preset' leave it out.")
        }
    }
}

extension Scenario {
    /// Returns true if the user has chosen the pace at which clients broadcast: by the command
    /// line's `options`, or by a scenario with a value interval, which the dashboard never opens
    /// with by itself.
    func hasChosenPace(with options: ScenarioOptions) -> Bool {
        workload.valueInterval != nil || Setting.paceNames.contains(where: options.given.contains)
    }
}
