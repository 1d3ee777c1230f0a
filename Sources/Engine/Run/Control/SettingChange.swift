/// A change of settings in the history of a run, which a control run leaves out.
package struct SettingChange: Hashable, Sendable {
    /// The scenario before the change.
    @Indirect package private(set) var previous: Scenario
    package let start: Instant
    /// The indices of its commands in the history; empty if the change has started a new run.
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
