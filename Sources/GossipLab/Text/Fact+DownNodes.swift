import Engine
import Text

extension Fact {
    /// Creates the remark that the results of `outcomes` leave out the nodes that are down in the
    /// end; nil if there are none.
    ///
    ///     down         2 to 3 nodes at the end of a run: the results are about the live nodes
    init?(downNodesOf outcomes: [RunOutcome]) {
        let downCounts = outcomes.map { Int(Metric.down.value(in: $0) ?? 0) }
        guard let fewest = downCounts.min(), let most = downCounts.max(), most > 0 else {
            return nil
        }

        let nodes =
            fewest == most
            ? most.groupedWithNoun("node") : "\(fewest.grouped) to \(most.grouped) nodes"
        self.init("down", "\(nodes) at the end of a run: the results are about the live nodes")
    }
}
