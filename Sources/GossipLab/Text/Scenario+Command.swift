import Engine
import Formats

/// The shell command that repeats a run, such as `gossip-lab run --node-count 25 … --seed 7`.
/// Reports and error messages print it for the user to copy.
extension Scenario {
    /// The shell command that runs the scenario once.
    var command: String { command(extraOptions: []) }

    /// Returns the shell command `gossip-lab name` with `options`, followed by those of the
    /// scenario, or by its differences from a `preset`. It names the `challenge` of the run.
    func command(
        _ name: String = "run", extraOptions options: [String], preset: String? = nil,
        challenge: BroadcastChallenge? = nil
    ) -> String {
        let run = PlannedRun(self)
        let isEndless = script != nil && workload.timeLimit == nil

        // The short form has only the differences from a preset or from the defaults.
        var shortArguments: [String]?
        if preset != nil || challenge != nil || isEndless {
            shortArguments = run.scenarioWithoutScript.shortestArguments(
                preset: preset, challenge: challenge)
        }
        let isShort = shortArguments != nil

        var words = usualSpelling(of: shortArguments ?? arguments(in: challenge))
        if !words.contains("--seed") { words += ["--seed", "\(seed)"] }

        if let script {
            // Without a preset, '--do' would begin with the dashboard's defaults.
            if !isShort, challenge == nil {
                words += ["--preset", NamedScenario.maelstromGrid.name]
            }

            let prefix = run.linePrefixWords(
                hasEnd: script.end != nil, isEndless: isEndless && !isShort)
            words += ["--do", (prefix + script.lines).joined(separator: " ")]
        }

        return (["gossip-lab", name] + options + words).shellCommand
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
