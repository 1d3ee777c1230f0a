import Engine
import Formats

extension Scenario {
    /// The shell command that runs the scenario once.
    var command: String { command(beside: []) }

    /// Returns the shell command `gossip-lab name` with `options`, followed by those of the
    /// scenario, or by its differences from a `preset`.
    func command(_ name: String = "run", beside options: [String], preset: String? = nil) -> String
    {
        // Without a preset, '--do' would begin with the dashboard's defaults.
        var commands =
            script.map { ["--preset", NamedScenario.maelstromGrid.name, "--do", $0.text] } ?? []
        if script?.end != nil { commands = PlannedRun(self).restartArguments + commands }
        let short = preset.flatMap { shortestArguments(preset: $0) }.map {
            $0.contains("--seed") ? $0 : $0 + ["--seed", "\(seed)"]
        }
        return (["gossip-lab", name] + options + usualSpelling(of: short ?? arguments) + commands)
            .shellCommand
    }
}

extension Fact {
    /// Creates the command that explains a missing value of an invalid `run`; nil if its protocol
    /// is not judged by values.
    init?(_ name: String = "explain", explaining run: Scenario, preset: String?) {
        guard run.broadcastProtocol.traits.goal == nil else { return nil }
        self.init(name, run.command("explain", beside: ["--lost"], preset: preset))
    }
}
