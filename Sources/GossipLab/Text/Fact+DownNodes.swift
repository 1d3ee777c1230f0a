import Engine
import Text

extension Fact {
    /// Creates the remark that the results of `outcomes` leave out the nodes that are down in the
    /// end; nil if there are none.
    init?(downNodesOf outcomes: [RunOutcome]) {
        let counts = outcomes.map { Int(Metric.down.value(in: $0) ?? 0) }
        guard let fewest = counts.min(), let most = counts.max(), most > 0 else { return nil }
        let count =
            fewest == most
            ? most.groupedWithNoun("node") : "\(fewest.grouped) to \(most.grouped) nodes"
        self.init("down", "\(count) at the end of a run: the results are about the live nodes")
    }
}
