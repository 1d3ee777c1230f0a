import Engine
import Settings

extension ScenarioOptions {
    /// Returns the scenario for a run that the user controls with keys.
    ///
    /// A preset with a failure detector runs without its time limit, which would end every fault
    /// before the detector has dealt with it. Stored sessions and `--do` lines keep the limit.
    func interactiveScenario(base: Scenario) throws -> Scenario {
        var scenario = try scenario(base: base)
        if presetWasGiven && scenario.detectsFailures && !given.contains("time-limit") {
            scenario.workload.timeLimit = nil
        }
        return scenario
    }
}
