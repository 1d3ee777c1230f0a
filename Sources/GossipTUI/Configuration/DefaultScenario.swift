import ArgumentParser
import Engine
import Formats

/// The scenario with which the dashboard opens if the command line names no preset: the built-in
/// `standard`, or that of a line in the configuration file such as
///
///     scenario = "--preset maelstrom-grid --topology heap"
///
/// The options in the file change `standard`, and the options on the command line change the
/// result.
struct DefaultScenario: Hashable {
    let scenario: Scenario
    /// The playback speed, unless the user chooses another.
    let speed: Speed
    private var fileChoosesAntiEntropy = false

    /// The built-in opening scenario: one value at a time, slow enough to follow, and without a
    /// time limit.
    static let standard = DefaultScenario(scenario: .interactiveDefault, speed: .opening)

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
            options = try ScenarioOptions.parse(Migration.arguments(line.shellWords()))
        } catch {
            // The parser also throws for `--help`. Its message would then be the whole help page.
            let isHelpRequest = ScenarioOptions.exitCode(for: error).isSuccess
            if isHelpRequest {
                throw ValidationError("it must have only options of a scenario")
            }
            throw ValidationError(ScenarioOptions.message(for: error))
        }

        // A configuration file must not start a Python program. Marking its settings as not typed
        // by the user makes `--protocol FILE` an error.
        let untypedSettings = options.given.markedAsTyped(false)
        scenario = try untypedSettings.interactiveScenario(base: Self.standard.scenario)
        speed = options.presetWasGiven ? .realTime : .opening
        fileChoosesAntiEntropy = options.choosesAntiEntropy
    }

    /// Returns the default scenario, changed by the command line's `options`. A preset among the
    /// options replaces the whole scenario.
    ///
    /// Throws a `ValidationError` if the options do not fit.
    func scenario(with options: ScenarioOptions) throws -> Scenario {
        do {
            return try options.given.interactiveScenario(base: scenario)
        } catch {
            // Try again without the configuration file. If there is no file, or the options are
            // wrong in themselves, this fails too, and throws their own error.
            _ = try options.given.interactiveScenario(base: Self.standard.scenario)

            // The options are valid by themselves, so they conflict with the configuration file.
            throw ValidationError(
                "\(error) The rest of the scenario is the configuration file's: '--no-config' and "
                    + "'--preset' leave it out.")
        }
    }

    /// Returns true if the dashboard should start `scenario` without anti-entropy, and switch it on
    /// at the first fault.
    ///
    /// `scenario` is the result of `scenario(with:)` for the command line's `options`.
    func defersAntiEntropy(in scenario: Scenario, with options: ScenarioOptions) -> Bool {
        let hasUserChosen = fileChoosesAntiEntropy || options.choosesAntiEntropy
        if hasUserChosen { return false }

        // A protocol with its own defaults, or its own way to repair losses, is left as it is.
        let traits = scenario.broadcastProtocol.traits
        if traits.tuning.hasOwnDefaults || traits.recovery.hasBuiltInFullRepair { return false }

        // Some settings, such as a loss of messages, need anti-entropy from the start.
        if scenario.needsAntiEntropy { return false }

        // If the protocol's rule has no fan-out, as in flooding, `--fanout` is usually meant for
        // anti-entropy, which must then be on.
        let isFanoutForAntiEntropy =
            options.given.contains(Setting.fanout.name)
            && scenario.broadcastProtocol.rule.fanout == nil
        return !isFanoutForAntiEntropy
    }
}

extension ScenarioOptions {
    fileprivate var choosesAntiEntropy: Bool {
        Setting.antiEntropyNames.contains(where: given.contains)
    }
}

extension Scenario {
    /// Returns true if the user has chosen the pace at which clients broadcast, so that the
    /// dashboard must leave it alone. This scenario is the result of
    /// `DefaultScenario.scenario(with:)` for the command line's `options`.
    func hasChosenPace(with options: ScenarioOptions) -> Bool {
        // `DefaultScenario.standard` has no value interval, so an interval is the user's choice.
        let hasValueInterval = workload.valueInterval != nil
        return hasValueInterval || Setting.paceNames.contains(where: options.given.contains)
    }
}
