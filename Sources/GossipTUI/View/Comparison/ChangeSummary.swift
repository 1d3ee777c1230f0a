import Drawing
import Engine

/// The content of `ChangeSummaryPane`, which tells the user what the latest change has done: a
/// title, bars, and at most two sentences.
///
/// ```
/// heap beats grid                   titles
/// max time to the last node         headings
/// grid ■■■■■■■■■■■■■■■■■■ 800 ms    bars
/// heap ■■■■■■■■■          400 ms
/// At worst: grid 8 hops, heap 5.    reasonWordings
/// The heap's reach can double …     consequenceWordings
/// ```
///
/// Each `[String]` holds the wordings of one text. The summary is a plain record, which an
/// extension for each kind of change fills in from a `Comparison`: `+Topology`, `+Batching` and
/// `+Faults`.
///
/// A student must understand each sentence on its own. The sentences therefore explain the result,
/// and leave the method of measuring to the manual. If a figure would mislead, as when batches were
/// faster by luck, a remark about that figure takes the place of the usual sentence.
struct ChangeSummary {
    struct Bar {
        let label: String
        /// The measured quantity, in any unit that the bars share.
        let length: Double
        /// The figure beside the bar, or a word in its place, such as `never`.
        var number: String
        var unit = ""
        var style = Style.bar
        /// True if the figure comes from the graph, and not from a simulation.
        var isComputed = false

        var note: String { isComputed ? " (computed)" : "" }
        var text: String { unit.isEmpty ? number : "\(number) \(unit)" }
    }

    var titles: [String] = []
    /// The quantity that the bars measure.
    var headings: [String] = []
    var bars: [Bar] = []
    /// The table that takes the place of the bars after a change of the batch interval.
    var intervals: IntervalTable?
    /// The chart that takes the place of the bars after a fault under load.
    var curve: MissingValuesChart?
    /// The length of a full bar; nil for that of the longest bar.
    var fullBarLength: Double?
    /// The main figure, which the pane repeats in large digits if it has room; nil for none.
    var mainFigure: (number: String, unit: String)?
    /// The first sentence: why the bars are as they are.
    var reasonWordings: [String] = []
    /// The second sentence: the price, what happens next, or what the user must do.
    var consequenceWordings: [String] = []
    /// A wording that is used only if none of those fits. No row is kept free for it.
    var lastResortConsequence: String?
}

extension ChangeSummary {
    /// Creates the summary of the cluster's `Comparison`; an empty summary if it has none.
    ///
    /// - Parameter map: The frame of the map on the screen. The sides of a partition may be called
    ///   left and right after their places on it.
    init(_ shown: ShownValue, measure: LatencyMeasure, map: Rect?, commands: ClusterCommands) {
        self.init()
        guard let comparison = shown.cluster.comparison else { return }
        switch comparison.change.kind {
        case .topology(let topologies):
            compare(topologies, in: comparison, by: measure, with: commands)
        case .faults(let faults): explain(faults, of: shown, map: map, in: commands.context)
        case .batching: compareBatches(in: comparison, by: measure, with: commands)
        // Other settings have no summary, only histograms.
        case .settings: break
        }
    }
}

extension Comparison {
    /// Returns the wordings of the advice on how to get a comparison, such as "End the pause with
    /// :resume to compare them." Empty if nothing is needed, or nothing helps. `purposeWordings`
    /// are the words after "to".
    func nextStepAdvice(to purposeWordings: [String], with commands: ClusterCommands) -> [String] {
        let isComparedAlready = measuredSides != nil
        guard !isComparedAlready else { return [] }
        guard let controlRunResult else { return [] }
        if controlRunResult.takesNoMoreValues { return [] }  // A new value would not be compared.
        guard let step = commands.stepToComparison else { return [] }

        let wordings = purposeWordings.map { "\(step) to \($0)." }
        guard commands.snapshot.hasHealableCut else { return wordings }

        // After a healing, the dashboard first shows the repair, and only then the comparison.
        let longestPurpose = purposeWordings[0]
        return ["\(step) to \(longestPurpose) after the repair."] + wordings
    }
}

extension ClusterCommands {
    /// The user's next step towards a comparison, which needs a new value that meets no fault: end
    /// a fault that is in the way, or else broadcast a value. Nil if the clients will send such a
    /// value by themselves, or if the run is over.
    fileprivate var stepToComparison: String? {
        guard !context.cluster.isOver else { return nil }

        // Faults of links: a cut, another fault that `:heal` ends, or one that it does not end.
        if snapshot.hasHealableCut {
            return "Heal the cut with \(context.keys.label(for: .cluster(.togglePartition)))"
        }
        if snapshot.isHealable { return "End the fault with \(context.typedCommand("heal"))" }
        if snapshot.faults.contains(where: \.isOfLinks) { return "Wait for the fault to end" }

        if snapshot.nodeStates.contains(.paused) {
            return "End the pause with \(context.typedCommand("resume"))"
        }
        // Deliveries are blocked by cuts, pauses or crashes, and the first two were handled above.
        if snapshot.hasBlockingFault {
            return "End the crash with \(context.typedCommand("restart"))"
        }

        guard !snapshot.hasActiveClients else { return nil }
        return "Broadcast a value with \(context.keys.label(for: .cluster(.broadcast(at: nil))))"
    }
}
