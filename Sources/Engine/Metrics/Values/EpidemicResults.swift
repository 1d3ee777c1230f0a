/// The results of a run in the terms of epidemic protocols: the rounds that the values needed, and
/// the share of the nodes that they reached.
package struct EpidemicResults: Sendable {
    /// The mean number of rounds until all live nodes had a value, or until the protocol met its
    /// own goal; nil if that never happened, or if gossip does not run in rounds.
    package var rounds: Double?
    /// The share of the nodes that hold a value at the end, 0...1, as a mean over the values. The
    /// nodes in `excludedCount` do not count. Nil without values or nodes.
    package var reachedShare: Double?
    /// The number of nodes that are down at the end.
    package var downCount = 0
    /// The number of nodes that the results leave out. Gossip in rounds and a run until convergence
    /// leave out the nodes that are down, so this equals `downCount`. For other runs, it is 0.
    package var excludedCount = 0
    /// The way in which the run ended; nil unless it is a run until convergence, and has ended.
    package var ending: RunEnding?
}
