/// The results of a run in the terms of epidemic protocols: the rounds that the values needed, and
/// the share of the nodes that they reached. They are part of a `RunReport`.
package struct EpidemicResults: Sendable {
    /// The mean number of rounds until all live nodes had a value, or until the protocol met its
    /// own goal; nil if that never happened, or if gossip does not run in rounds.
    package var rounds: Double?
    /// The mean share of the nodes that hold a value at the end, without those in `excludedCount`,
    /// 0...1; nil without values or nodes.
    package var reachedShare: Double?
    /// The number of nodes that are down at the end.
    package var downCount = 0
    /// The number of nodes that are down and that the results leave out. It equals `downCount` for
    /// gossip in rounds and for a run until convergence, and is otherwise 0.
    package var excludedCount = 0
    /// The way in which the run ended; nil unless it waits for convergence and has ended.
    package var ending: RunEnding?
}
