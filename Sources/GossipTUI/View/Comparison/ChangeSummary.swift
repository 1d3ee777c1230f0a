import Drawing
import Engine

/// The effect of a change in words: two bars and a reason. Every text comes in several lengths,
/// longest first.
struct ChangeSummary {
    struct Bar {
        let label: String
        let length: Double
        let number: String
        var unit = ""
        var style = Style.bar

        var text: String { unit.isEmpty ? number : "\(number) \(unit)" }
    }

    var titles: [String] = []
    /// The quantity that the bars measure.
    var headings: [String] = []
    var bars: [Bar] = []
    /// The length of a full bar; nil for that of the longest bar.
    var fullLength: Double?
    /// The result for large digits; nil while there is none.
    var result: (number: String, unit: String)?
    /// The reason and what must be said with it. They are shortened until all fit.
    var reasons: [[String]] = []
    /// Further facts for a large screen, most important first.
    var remarks: [[String]] = []
}

extension ChangeSummary {
    /// Creates the summary of the latest change; an empty summary if it has none. `map` is the
    /// frame of the map, after which the sides of a partition are named.
    init(_ shown: ShownValue, measure: LatencyMeasure, map: Rect?) {
        self.init()
        guard let change = shown.cluster.latestChange.comparison else { return }
        switch change.kind {
        case .topology(let topologies):
            compare(topologies, after: change, by: measure, in: shown.cluster.snapshot)
        case .partition: explainPartition(change, of: shown, map: map)
        case .healing(let healing): explain(healing, after: change, in: shown.cluster.snapshot)
        case .batching: compareBatches(after: change, in: shown.cluster.snapshot)
        case .settings: break
        }
    }
}

/// The sentences that all summaries of a setting share, each in several lengths.
extension LatestChange.Comparison {
    /// Returns the reason why nothing is compared; empty if something is.
    func obstacle(in snapshot: ClusterSnapshot) -> [String] {
        guard sides == nil else { return [] }
        if baseline.nodeCount != snapshot.scenario.nodeCount {
            return ["No times are compared, because the nodes differ.", "The nodes differ."]
        }
        guard let result, !result.isFull else {
            return [
                "Nothing is compared, because this cluster cannot run the same values twice.",
                "There is no control run.",
            ]
        }
        if result.isBehind, snapshot.faults.isEmpty { return ["Running the control…"] }
        return result.hasOmissions || snapshot.blocksDeliveries
            ? ["The comparison waits for a value that meets no fault."]
            : ["No value has been broadcast since the change.", "No new value yet."]
    }

    /// Returns where gossip has delivered a value; empty if it has not. `names` are those of the
    /// grey and the coloured side.
    func shortcut(_ names: [SettingName], in snapshot: ClusterSnapshot) -> [String] {
        guard let result else { return [] }
        let places = zip([result.control, result.live], names).filter(\.0.hasShortcut).map(
            \.1.phrase)
        guard let first = places.first else { return [] }

        let place = places.count > 1 ? "on both sides" : first
        let hasLosses =
            result.hasDownNodes || max(baseline.network.loss, snapshot.scenario.network.loss) > 0
        let fact = hasLosses ? "Gossip delivered some values" : "Gossip took a shortcut"
        // The live values may yet take the same shortcut.
        let isFinal = result.live.backlog.pending.values == 0
        return (isFinal ? ["\(fact) \(place)."] : []) + ["\(fact)."]
    }

    /// The crashes that both sides share; empty if there are none.
    var sharedFault: [String] {
        result?.hasDownNodes == true
            ? ["The same nodes were down on both sides.", "Both sides had nodes down."] : []
    }
}
