import Drawing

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
        case .batching(let trials): compareBatches(after: change, trials)
        case .settings: break
        }
    }
}
