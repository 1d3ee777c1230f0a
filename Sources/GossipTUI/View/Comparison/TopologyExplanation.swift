import Drawing
import Engine
import Formats
import Text

/// The sentences that a `ChangeSummary` shows after a change of topology. The summary has two bars,
/// with the measured times on the previous topology (`baseline`) and on the present one
/// (`changed`). These sentences explain the bars:
///
/// ```
/// From n0, the grid needs 8 hops and the heap 4.       first sentence: the distances
/// The heap's reach can double with each hop.           second sentence: a consequence
/// ```
///
/// Each sentence is a list of wordings, longest first, which is empty if the sentence does not
/// apply. This file has the first sentence; `TopologyExplanation+Consequences.swift` the second.
///
/// An *origin* is the node at which a value starts. In a *flood*, each node forwards the value to
/// its neighbours.
struct TopologyExplanation {
    /// The theory: the two graphs, ranked by floods that are computed and not simulated. Its
    /// `winner` has the shorter paths, whatever the bars show.
    let prediction: TopologyComparison
    /// The experiment behind the bars: the user's change, and the times on both topologies.
    let measurement: Comparison
    @Indirect var snapshot: ClusterSnapshot

    init(_ prediction: TopologyComparison, of measurement: Comparison, in snapshot: ClusterSnapshot)
    {
        self.prediction = prediction
        self.measurement = measurement
        self.snapshot = snapshot
    }

    var scenario: Scenario { snapshot.scenario }
    /// The previous topology and the present one, each with the `profile` of its computed floods.
    var graphs: Pair<TopologyTable.Row> { prediction.graphs }
    var predictionInWords: TopologyVerdict {
        TopologyVerdict(ranking: prediction, snapshot: snapshot)
    }
    /// True if all links have the same latency, so that fewer hops mean less time.
    var hasEqualLinks: Bool { predictionInWords.hasEqualLinks }
    /// True if the nodes really flood, as the prediction assumes.
    private var protocolFloods: Bool { predictionInWords.protocolFloods }

    /// The names within a sentence: `the grid`.
    var names: Pair<String> { graphs.map(\.overlay.nameInSentence) }
    /// The bare names, for short wordings: `grid`.
    private var titles: Pair<String> { graphs.map(\.overlay.title) }

    /// True if the sides differ in more than their links.
    var hasOtherSettings: Bool {
        let labels = measurement.change.difference.sideLabels
        return labels.changed.differsInSeveralSettings
    }

    /// True if both sides flood and differ only in their links, so that the graphs predict
    /// which side is faster.
    var areFloodsComparable: Bool { protocolFloods && !hasOtherSettings }

    // MARK: The origins of the measured values

    /// Returns the computed flood in `graph` from the measured values' origin, or the slowest flood
    /// if they have several origins. Nil if none is known: in a large graph, floods are computed
    /// from only some origins.
    func floodFromMeasuredOrigins(in graph: TopologyTable.Row) -> FloodProfile.Flood? {
        // The control run repeats the measured values on the previous topology.
        guard let origins = measurement.controlRunResult?.origins else { return nil }
        let floods = graph.profile.floods.filter { origins.contains($0.origin) }
        return floods.max { $0.timeOrHopCount < $1.timeOrHopCount }
    }

    /// The origin of the measured values, if they all have the same one.
    private var onlyMeasuredOrigin: NodeID? { measurement.measuredSides?.changed.origin }

    /// The name of `onlyMeasuredOrigin`, and the hops from there to the last node in each graph;
    /// nil if there is no such origin, or if those hops do not explain the times.
    var hopsFromOrigin: (name: String, hops: Pair<Int>)? {
        guard let origin = onlyMeasuredOrigin else { return nil }

        // An undisturbed flood takes the fastest paths, and over equal links those have the fewest
        // hops.
        let takesFewestHops = hasEqualLinks && protocolFloods && !hasFault
        guard takesFewestHops else { return nil }

        guard let hops = graphs.mapBoth({ floodFromMeasuredOrigins(in: $0)?.hopCount }) else {
            return nil
        }
        return (snapshot.names[origin], hops)
    }

    // MARK: The first sentence

    /// The first sentence: the hops from the measured values' origin, or else the longest distance
    /// in each graph.
    var distanceWordings: [String] {
        guard let (origin, hops) = hopsFromOrigin else { return longestDistances }
        return distances(from: origin, hops: hops)
    }

    /// Returns the sentence that gives the `hops` from `origin` to the last node in each graph.
    private func distances(from origin: String, hops: Pair<Int>) -> [String] {
        let start = "From \(origin), \(names.baseline) needs \(hops.baseline.grouped("hop"))"
        let end = "and \(names.changed) \(hops.changed.grouped)"
        let counts = Pair { "\(titles[$0]) \(hops[$0])" }

        // This origin must not be taken for the worst case, so say if others need more hops.
        let worstCases = Pair<String> { side in
            let profile = graphs[side].profile
            guard profile.isExact, let worst = profile.diameter, worst > hops[side] else {
                return ""
            }
            return " (up to \(worst.grouped) from other nodes)"
        }
        return [
            "\(start)\(worstCases.baseline) \(end)\(worstCases.changed).", "\(start) \(end).",
            "Hops from \(origin): \(counts.baseline), \(counts.changed).",
            "Hops: \(counts.baseline), \(counts.changed).",
        ]
    }

    /// The sentence about the longest distance in each graph, which is usually counted in hops.
    private var longestDistances: [String] {
        // A disconnected graph has no diameter, and gets a sentence that says it is disconnected.
        guard let hops = graphs.mapBoth(\.profile.diameter) else {
            return predictionInWords.mainSentence
        }

        // If some links are slower than others, times say more than hops. But the times of both
        // graphs are computed with the present latencies, so they do not describe the baseline if
        // the user has changed the latencies too.
        let comparesTimes = !hasEqualLinks && !measurement.change.difference.changesLatencies
        return comparesTimes ? slowestPaths : farthestNodes(hops: hops)
    }

    /// The sentence that compares the times of the slowest paths; empty if they are equal.
    private var slowestPaths: [String] {
        guard !prediction.isTie else { return [] }
        let winner = prediction.winner.overlay
        let loser = prediction.loser.overlay
        return [
            "The slowest path is shorter on \(winner.nameInSentence) than on "
                + "\(loser.nameInSentence).", "\(winner.title) has shorter paths.",
        ]
    }

    /// Returns the sentence that compares the diameters of the graphs, which are `hops`.
    private func farthestNodes(hops: Pair<Int>) -> [String] {
        // An inexact profile covers only some origins, so the true diameter may be larger.
        let bound = graphs.both.allSatisfy(\.profile.isExact) ? "" : "at least "
        let baselineHops = hops.baseline.grouped("hop")
        let start = "The farthest nodes are \(bound)\(baselineHops) apart"
        guard hops.baseline != hops.changed else {
            return ["\(start) on both topologies.", "At worst: \(baselineHops) on both."]
        }

        let changedHops = hops.changed.grouped
        let sentences = [
            "\(start) on \(names.baseline), and \(changedHops) on \(names.changed).",
            "At worst: \(titles.baseline) \(baselineHops), \(titles.changed) \(changedHops).",
        ]

        // In a large, tree-shaped topology, such as a heap of 1,000 nodes, the numbers have more
        // digits. A third, shorter wording then leaves room for the second sentence in 80 columns.
        guard snapshot.isLargeTreeTopology else { return sentences }
        let counts = Pair { "\(titles[$0]) \(hops[$0].grouped)" }
        return sentences + ["Max hops: \(counts.baseline), \(counts.changed)."]
    }
}
