import Engine
import Formats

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
        let short =
            preset != nil || challenge != nil || isEndless
            ? run.scenarioWithoutScript.shortestArguments(preset: preset, challenge: challenge)
            : nil
        var words = usualSpelling(of: short ?? arguments(in: challenge))
        if !words.contains("--seed") { words += ["--seed", "\(seed)"] }

        if let script {
            // Without a preset, '--do' would begin with the dashboard's defaults.
            if short == nil, challenge == nil {
                words += ["--preset", NamedScenario.maelstromGrid.name]
            }
            let start = run.linePrefixWords(
                hasEnd: script.end != nil, isEndless: isEndless && short == nil)
            words += ["--do", (start + script.lines).joined(separator: " ")]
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
