import ArgumentParser
import Engine
import Formats

extension GivenSettings {
    /// Parses options such as `[["--node-count", "100"], ["--tcp"]]`.
    static func parsing(_ options: [[String]]) throws -> GivenSettings {
        try ScenarioOptions.parse(reading: options.flatMap(\.self)).given
    }

    /// Returns the scenario for these settings plus `values`. `baseline` is the scenario without
    /// `values`. Unless it is given, the probe time-out is scaled with the probe interval: half the
    /// baseline's interval gives half its time-out.
    func scenario(
        adding values: [(name: String, value: String)], to baseline: Scenario,
        defaults base: Scenario
    ) throws -> Scenario {
        let chosen = try values.map { try Setting.parser(of: $0.name)($0.value) }
        let all = adding(GivenSettings(chosen))
        var scenario = try all.scenario(base: base)

        if !all.contains("probe-timeout") {
            scenario.membership.probeTimeout = baseline.membership.probeTimeout(
                following: scenario.membership.probeInterval)
        }
        return scenario
    }

    /// Returns the settings for a question about failure detection. `faults` is the value of
    /// `--under`. If it is `pause`, an eighth of the nodes stall: they neither send nor receive,
    /// but their timers keep running.
    ///
    /// Throws a `ValidationError` if the goals or the scenario do not allow such a question.
    func forFailureDetection(
        goals: [Goal], under faults: String?, base: Scenario
    ) throws -> GivenSettings {
        guard goals.allSatisfy(\.isAboutFailureDetection) else {
            throw ValidationError(
                "'detect' and 'false-deaths' cannot be combined with other goals: run "
                    + "'advise' once for each kind.")
        }

        let scenario = try scenario(base: base)
        guard scenario.detectsFailures else {
            throw ValidationError("failure detection needs memberlist with probes.")
        }
        guard scenario.nodeCount > 2, scenario.nodeCount <= 300 else {
            throw ValidationError(
                "'--node-count' must be 3 to 300 here, not \(scenario.nodeCount): the cost is "
                    + "quadratic.")
        }

        guard let faults else { return self }
        guard faults == "pause" else {
            throw ValidationError(
                "'--under' must be 'pause' with such goals; give other faults as --fault "
                    + "'cut n3|* at 10s for 20s'.")
        }

        let pausedCount = max(1, scenario.nodeCount / 8)
        let lastPaused = NodeID(pausedCount - 1)
        // All faults end at the clients' time limit, even though these runs have no clients.
        let pause = [
            "--fault", "pause n0-\(lastPaused) at 10s for 5s", "--stall", "--time-limit", "20",
        ]
        return adding(try GivenSettings.parsing([pause]))
    }
}
