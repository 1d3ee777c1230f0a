import Engine
import Formats

/// The shell command that repeats a run, such as `gossip-lab run --node-count 25 … --seed 7`.
/// Reports and error messages print it for the user to copy.
///
/// A script is *endless* if the clients have no time limit.
extension Scenario {
    var command: String { command(extraOptions: []) }

    /// Returns the shell command `gossip-lab name` with `options`, followed by the scenario in one
    /// of two forms. Both name the `challenge` of the run, and end with the script.
    ///
    /// - The *long form* lists the scenario's options.
    /// - The *short form* has only the differences from a preset or from the defaults. It is tried
    ///   for a `preset`, a `challenge` or an endless script, but not every scenario has one.
    func command(
        _ name: String = "run", extraOptions options: [String], preset: String? = nil,
        challenge: BroadcastChallenge? = nil
    ) -> String {
        let start = [name] + options
        let exact = words(preset: preset, challenge: challenge)
        return Launcher.lab.command(
            start + (script == nil ? removingIdleOptions(from: exact) : exact))
    }

    /// The command for a job of a sweep, which must give the same scenario, even in the options
    /// that have no effect.
    var jobCommand: String {
        Launcher.lab.command(["run", "--format", "ndjson"] + words(preset: nil, challenge: nil))
    }

    private func words(preset: String?, challenge: BroadcastChallenge?) -> [String] {
        let triesShortForm = preset != nil || challenge != nil || hasEndlessScript
        if triesShortForm, let words = shortForm(preset: preset, challenge: challenge) {
            return words
        }
        return longForm(challenge: challenge)
    }

    private var hasEndlessScript: Bool { script != nil && workload.timeLimit == nil }

    /// Returns words such as `--preset blog-heap --node-count 9 --seed 7 --do 'kill n3@2'`; nil if
    /// the scenario has no short form.
    private func shortForm(preset: String?, challenge: BroadcastChallenge?) -> [String]? {
        let differences = PlannedRun(self).scenarioWithoutScript.shortestArguments(
            preset: preset, challenge: challenge)
        guard let differences else { return nil }

        let words = spelledWithSeed(differences)
        guard let script else { return words }

        // For an endless script, `shortestArguments` has chosen a start without a time limit.
        return words + ["--do", script.argument(in: self, liftsTimeLimit: isEndlessUntilConverged)]
    }

    /// Returns words such as `--node-count 9 --topology heap --seed 7`, and then any script:
    /// `--preset maelstrom-grid --do 'kill n3@2'`.
    private func longForm(challenge: BroadcastChallenge?) -> [String] {
        var words = spelledWithSeed(arguments(in: challenge))
        guard let script else { return words }

        // The options above are relative to the defaults of `gossip-lab run`. The preset spells
        // those out, so the line also fits the dashboard, and an `end` keeps its time limit.
        if challenge == nil { words += ["--preset", NamedScenario.maelstromGrid.name] }

        // The defaults of `run` have a time limit, which an endless script must lift.
        return words + ["--do", script.argument(in: self, liftsTimeLimit: hasEndlessScript)]
    }

    /// Returns `arguments` as users write them, such as `--protocol` for `--dissemination`, and
    /// with `--seed` if they lack it.
    private func spelledWithSeed(_ arguments: [String]) -> [String] {
        let words = usualSpelling(of: arguments)
        return words.contains("--seed") ? words : words + ["--seed", "\(seed)"]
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
