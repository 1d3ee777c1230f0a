import Drawing
import Engine

/// The content of `ChangeSummaryPane`, which tells the user what the latest change has done: a
/// title, two bars, and at most two sentences.
///
/// ```
/// heap beats grid                   titles
/// max time to the last node         headings
/// grid ■■■■■■■■■■■■■■■■■■ 800 ms    bars
/// heap ■■■■■■■■■          400 ms
/// At worst: grid 8 hops, heap 5.    reason
/// The heap's reach can double …     consequence
/// ```
///
/// Each `[String]` holds one text in several lengths, longest first, from which the pane picks what
/// fits. An extension for each kind of change fills in the fields from a `Comparison`.
///
/// A student must understand each sentence alone, so none is about the way in which a figure was
/// obtained; the manual has that. If a figure would lead to a wrong conclusion, a remark that names
/// the figure takes the place of the reason.
struct ChangeSummary {
    struct Bar {
        let label: String
        /// The measured quantity, in any unit that the bars share.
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
    /// The first sentence: why the bars are as they are.
    var reason: [String] = []
    /// The second sentence: the price, what happens next, or what the user must do.
    var consequence: [String] = []
}

extension ChangeSummary {
    /// Creates the summary of the cluster's `Comparison`; an empty summary if it has none. `map` is
    /// the frame of the map, after which the sides of a partition are named.
    init(_ shown: ShownValue, measure: LatencyMeasure, map: Rect?, commands: ClusterCommands) {
        self.init()
        guard let comparison = shown.cluster.comparison else { return }
        switch comparison.change.kind {
        case .topology(let topologies):
            compare(topologies, in: comparison, by: measure, with: commands)
        case .partition: explainPartition(comparison, of: shown, map: map, in: commands.context)
        case .healing(let healing): explain(healing, of: comparison, in: commands.context)
        case .batching: compareBatches(in: comparison, by: measure, with: commands)
        case .settings: break
        }
    }
}

extension Comparison {
    /// Returns what the user must do before the setting is compared, once for each of the
    /// `purposes`, such as "compare heap and grid". Empty if nothing is needed, or nothing helps.
    func requiredStep(to purposes: [String], with commands: ClusterCommands) -> [String] {
        guard sides == nil, let result, !result.isFull, let step = commands.stepToComparison else {
            return []
        }

        // After the healing of a cut, the dashboard first shows the repair.
        let afterRepair =
            commands.toggleHeals ? ["\(step) to \(purposes[0]) after the repair."] : []
        return afterRepair + purposes.map { "\(step) to \($0)." }
    }
}

extension ClusterCommands {
    /// The instruction that leads to a new value that meets no fault; nil if such a value will come
    /// by itself, or the run is over.
    fileprivate var stepToComparison: String? {
        guard !context.cluster.isOver else { return nil }
        if toggleHeals {
            return "Heal the cut with \(context.keys.label(for: .cluster(.toggleCut)))"
        }
        if snapshot.isHealable { return "End the fault with \(context.typing("heal"))" }
        if snapshot.faults.contains(where: \.isOfLinks) { return "Wait for the fault to end" }

        if snapshot.nodeStates.contains(.paused) {
            return "End the pause with \(context.typing("resume"))"
        }
        if snapshot.blocksDeliveries { return "End the crash with \(context.typing("restart"))" }

        guard !snapshot.hasActiveClients else { return nil }
        return "Broadcast a value with \(context.keys.label(for: .cluster(.broadcast(at: nil))))"
    }
}
