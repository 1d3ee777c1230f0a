/// A change of settings that the user has made in the dashboard, such as a new topology. A
/// `ControlledExperiment` measures its effect, by repeating the run without it.
package struct SettingChange: Hashable, Sendable {
    /// The scenario before the change.
    @Indirect package private(set) var previous: Scenario
    /// The time of the change.
    package let start: Instant
    /// The indices of its commands in `RunHistory.entries`; empty if the change has started a new
    /// run.
    package let commands: Range<Int>

    package init(from previous: Scenario, at start: Instant = .zero, commands: Range<Int> = 0..<0) {
        self.previous = previous
        self.start = start
        self.commands = commands
    }

    /// Returns the difference that the change makes to the `present` scenario, which later commands
    /// may have given another load, or anti-entropy.
    package func difference(in present: Scenario) -> ScenarioDifference {
        ScenarioDifference(from: previous, to: present)
    }
}
