import ArgumentParser
import Engine
import Formats

/// The scenario with which the dashboard opens if the command line names no preset: the built-in
/// `standard`, or that of a line in the configuration file such as
///
///     scenario = "--preset maelstrom-grid --topology heap"
///
/// The options of the command line are applied on top of it, by `scenario(with:)`. So there are up
/// to three layers: `standard`, the options in the file, and the options on the command line.
struct DefaultScenario: Hashable {
    let scenario: Scenario
    /// The playback speed, unless the user chooses another.
    let speed: Speed
    /// True if the options in the configuration file make a choice about anti-entropy.
    private var fileChoosesAntiEntropy = false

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
    /// the scenario of `standard`.
    ///
    /// Throws a `ValidationError` that says what is expected.
    init(line: String) throws {
        let options: ScenarioOptions
        do {
            options = try ScenarioOptions.parse(line.shellWords())
        } catch {
            // The parser also throws for `--help`. Its message would then be the whole help page.
            let isHelpRequest = ScenarioOptions.exitCode(for: error).isSuccess
            if isHelpRequest {
                throw ValidationError("it must have only options of a scenario")
            }
            throw ValidationError(ScenarioOptions.message(for: error))
        }

        // `typed(false)` marks the settings as read from a file. Such settings may not start a
        // protocol file, which is a program.
        let settings = options.given.typed(false)
        scenario = try settings.interactiveScenario(base: Self.standard.scenario)
        // A preset plays in real time, and the opening scenario in slow motion.
        speed = options.presetWasGiven ? .real : .opening
        fileChoosesAntiEntropy = options.choosesAntiEntropy
    }

    /// Returns true if the dashboard should start `scenario` without anti-entropy, and switch
    /// anti-entropy on at the first fault. It does so if neither the user nor the protocol has made
    /// a choice about anti-entropy, and the scenario does not need it from the start.
    ///
    /// `scenario` is the result of `scenario(with:)` for the command line's `options`.
    func defersAntiEntropy(in scenario: Scenario, with options: ScenarioOptions) -> Bool {
        if fileChoosesAntiEntropy || options.choosesAntiEntropy { return false }

        // A protocol may have its own default for anti-entropy, or may not rely on it at all.
        let traits = scenario.broadcastProtocol.traits
        let isChosenByProtocol = traits.tuning.hasOwnDefaults || traits.recovery.isBuiltIn
        if isChosenByProtocol || scenario.needsAntiEntropy { return false }

        // `--fanout` sets the protocol's own fan-out. If the protocol has none, it may mean the
        // fan-out of anti-entropy, and so counts as the user's choice.
        let isChosenByFanout =
            options.given.contains(Setting.fanout.name)
            && scenario.broadcastProtocol.rule.fanout == nil
        return !isChosenByFanout
    }

    /// Returns the default scenario, changed by the command line's `options`. A preset among the
    /// options replaces the whole scenario.
    ///
    /// Throws a `ValidationError` if the options do not fit.
    func scenario(with options: ScenarioOptions) throws -> Scenario {
        do {
            return try options.given.interactiveScenario(base: scenario)
        } catch {
            try Self.checkWithoutFile(options)

            // The options are valid by themselves, so they conflict with the configuration file.
            throw ValidationError(
                "\(error) The rest of the scenario is the configuration file's: '--no-config' and "
                    + "'--preset' leave it out.")
        }
    }

    /// Throws the error that `options` would cause even without a configuration file, if any.
    private static func checkWithoutFile(_ options: ScenarioOptions) throws {
        _ = try options.scenario(base: standard.scenario)
    }
}

extension ScenarioOptions {
    /// True if one of the options makes a choice about anti-entropy.
    fileprivate var choosesAntiEntropy: Bool {
        Setting.antiEntropyNames.contains(where: given.contains)
    }
}

extension Scenario {
    /// Returns true if the user has chosen the pace at which clients broadcast. `options` are those
    /// of the command line.
    func hasChosenPace(with options: ScenarioOptions) -> Bool {
        // The built-in opening scenario has no value interval, so an interval is the user's choice.
        let hasValueInterval = workload.valueInterval != nil
        return hasValueInterval || Setting.paceNames.contains(where: options.given.contains)
    }
}
