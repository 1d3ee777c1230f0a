import Engine
import Formats

/// The shell command that repeats a run, such as `gossip-lab run --node-count 25 … --seed 7`.
/// Reports and error messages print it for the user to copy.
///
/// - A *preset* is a built-in scenario with a name, such as `blog-heap`.
/// - A *challenge* is an exercise that prescribes some settings, such as `--challenge 3d`.
/// - A *script* is the run's timed commands: `--do 'kill n3@5s end@9s'`. It is *endless* if the
///   clients have no time limit.
extension Scenario {
    /// The shell command that runs the scenario once.
    var command: String { command(extraOptions: []) }

    /// Returns the shell command `gossip-lab name` with `options`, followed by the scenario in one
    /// of two forms. Both name the `challenge` of the run.
    ///
    /// - The *long form* lists the scenario's options.
    /// - The *short form* has only the differences from a preset or from the defaults:
    ///   `--preset blog-heap --node-count 9`. It is tried for a `preset`, a `challenge` or an
    ///   endless script, but not every scenario has one.
    ///
    /// The script comes last.
    func command(
        _ name: String = "run", extraOptions options: [String], preset: String? = nil,
        challenge: BroadcastChallenge? = nil
    ) -> String {
        let run = PlannedRun(self)
        let isEndless = script != nil && workload.timeLimit == nil

        var shortArguments: [String]?
        if preset != nil || challenge != nil || isEndless {
            shortArguments = run.scenarioWithoutScript.shortestArguments(
                preset: preset, challenge: challenge)
        }
        let isLongForm = shortArguments == nil

        // The usual spelling has `--protocol` for `--dissemination`, for example.
        var words = usualSpelling(of: shortArguments ?? arguments(in: challenge))
        if !words.contains("--seed") { words += ["--seed", "\(seed)"] }

        if let script {
            // Unless a preset or a challenge is named, '--do' starts from the defaults of the
            // interactive dashboard. The long form needs those of `run`, which this preset has.
            let namesNoPreset = isLongForm && challenge == nil
            if namesNoPreset { words += ["--preset", NamedScenario.maelstromGrid.name] }

            // The long form starts from a scenario with a time limit, which an endless run must
            // lift. The short form starts from a scenario without one.
            let mustLiftTimeLimit = isEndless && isLongForm
            words += ["--do", run.doArgument(for: script, liftsTimeLimit: mustLiftTimeLimit)]
        }

        return (["gossip-lab", name] + options + words).shellCommand
    }
}

/// A `PlannedRun` is a scenario together with its timed commands.
extension PlannedRun {
    /// Returns the value of `--do`: the commands of `script`, after any words that they need, such
    /// as `version=0.14.0`, or `endless`, which lifts the time limit of a preset.
    fileprivate func doArgument(for script: Script, liftsTimeLimit: Bool) -> String {
        let prefix = linePrefixWords(hasEnd: script.end != nil, isEndless: liftsTimeLimit)
        return (prefix + script.lines).joined(separator: " ")
    }
}

extension Fact {
    /// Creates the line of a report with the command that explains a missing value of an invalid
    /// `run`. Nil if the nodes do not spread values, but compute a result such as an average.
    init?(_ name: String = "explain", explaining run: Scenario, preset: String?) {
        let onlySpreadsValues = run.broadcastProtocol.traits.goal == nil
        guard onlySpreadsValues else { return nil }
        self.init(name, run.command("explain", extraOptions: ["--lost"], preset: preset))
    }
}
