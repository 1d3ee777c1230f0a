/// A change of settings that the user has made in the dashboard, such as a new topology. A
/// `ControlledExperiment` measures its effect, by repeating the run without it.
package struct SettingChange: Hashable, Sendable {
    @Indirect package private(set) var previousScenario: Scenario
    /// The time of the change.
    package let start: Instant
    /// The indices in `RunHistory.entries` of the commands that made the change. Some settings,
    /// such as TCP, cannot change during a run. Changing one starts a new run, and this range is
    /// then empty.
    package let commandIndices: Range<Int>

    package init(from previous: Scenario, at start: Instant = .zero, commands: Range<Int> = 0..<0) {
        self.previousScenario = previous
        self.start = start
        self.commandIndices = commands
    }

    /// Returns the two scenarios to compare: `present`, and `present` with the change undone.
    ///
    /// `previousScenario` could be an unfair baseline. Since the change, the user may also have
    /// changed the load, for example, and both sides must share that.
    package func difference(in present: Scenario) -> ScenarioDifference {
        ScenarioDifference(from: previousScenario, to: present)
    }

    /// Returns `present` with the change undone.
    func baselineScenario(for present: Scenario) -> Scenario {
        difference(in: present).scenarios.baseline
    }
}
