import Engine
import Formats

/// The shell command that repeats a run, such as `gossip-lab run --node-count 25 … --seed 7`.
/// Reports and error messages print it for the user to copy.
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
    /// A script, the run's timed commands, comes last: `--do 'kill n3@5s end@9s'`. It is *endless*
    /// if the clients have no time limit.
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

        var words = usualSpelling(of: shortArguments ?? arguments(in: challenge))
        if !words.contains("--seed") { words += ["--seed", "\(seed)"] }

        if let script {
            // Without a preset, '--do' would begin with the dashboard's defaults.
            let namesNoPreset = isLongForm && challenge == nil
            if namesNoPreset { words += ["--preset", NamedScenario.maelstromGrid.name] }

            // The short form of an endless run begins from a scenario without a time limit.
            let mustLiftTimeLimit = isEndless && isLongForm
            words += ["--do", run.doArgument(for: script, liftsTimeLimit: mustLiftTimeLimit)]
        }

        return (["gossip-lab", name] + options + words).shellCommand
    }
}

extension PlannedRun {
    /// Returns the value of `--do`: the commands of `script`, after any words that they need, such
    /// as `version=0.14.0`, or `endless`, which lifts the time limit of a preset.
    fileprivate func doArgument(for script: Script, liftsTimeLimit: Bool) -> String {
        let prefix = linePrefixWords(hasEnd: script.end != nil, isEndless: liftsTimeLimit)
        return (prefix + script.lines).joined(separator: " ")
    }
}

extension Fact {
    /// Creates the command that explains a missing value of an invalid `run`; nil if its protocol
    /// is not judged by values.
    init?(_ name: String = "explain", explaining run: Scenario, preset: String?) {
        guard run.broadcastProtocol.traits.goal == nil else { return nil }
        self.init(name, run.command("explain", extraOptions: ["--lost"], preset: preset))
    }
}
