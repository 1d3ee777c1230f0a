/// The result of a `SettingSearch`: the recommended settings, and the simulated runs that support
/// them.
///
/// The trials differ only in their period. For example, there may be one each for 120, 150, 200,
/// 250 and 300 ms, of which `bestIndex` recommends 200 ms.
package struct Advice: Sendable {
    /// The best settings at several intervals, the shortest interval first. If no settings meet the
    /// goals, the best are those that come closest.
    package let trials: [Trial]
    /// The index in `trials` of the recommended trial: the cheapest that meets all goals, unless
    /// `keepsCurrent` is true. It is nil if no trial meets them.
    package let bestIndex: Int?
    /// The trial of the settings that the user had before the search; nil if they are inconsistent,
    /// and so cannot be run.
    package internal(set) var baseline: Trial?
    /// True if the answer is the current settings, even if others are cheaper.
    package var keepsCurrent = false
    package let runCount: Int

    /// Nil if no trial meets all goals.
    package var bestTrial: Trial? { bestIndex.map { trials[$0] } }
}
