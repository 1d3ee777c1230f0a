/// The result of a `SettingSearch`.
package struct Advice: Sendable {
    /// The best settings at several intervals, the fastest first. If nothing meets the goals, the
    /// closest settings.
    package let trials: [Trial]
    /// The index in `rows` of the cheapest trial that meets all goals; nil if there is none.
    package let bestIndex: Int?
    /// The trial with the current settings; nil if they are inconsistent.
    package internal(set) var baseline: Trial?
    /// True if the answer is the current settings, even if others are cheaper.
    package var keepsCurrent = false
    /// The number of runs that were made.
    package let runCount: Int
    /// Other settings that meet the goals, with their costs, the cheapest first.
    package var alternatives: [(settings: [SearchSpace.SettingChoice], cost: Double)] = []

    /// The runs of the cheapest settings that meet all goals; nil if there are none.
    package var bestTrial: Trial? { bestIndex.map { trials[$0] } }
}
