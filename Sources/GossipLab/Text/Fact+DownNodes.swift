import Engine
import Text

extension Fact {
    /// Creates the line of a report that says how many nodes were down at the end of the runs with
    /// these `outcomes`; nil if no node was.
    ///
    ///     down         2 to 3 nodes at the end of a run: the results are about the live nodes
    init?(downNodesOf outcomes: [RunOutcome]) {
        let downCounts = outcomes.map { outcome in Int(Metric.down.value(in: outcome) ?? 0) }
        guard let fewest = downCounts.min(), let most = downCounts.max(), most > 0 else {
            return nil
        }

        // "Grouped" numbers have commas between thousands: `1,200 nodes`.
        let nodes =
            fewest == most
            ? most.groupedWithNoun("node") : "\(fewest.grouped) to \(most.grouped) nodes"
        self.init("down", "\(nodes) at the end of a run: the results are about the live nodes")
    }
}
