import Drawing
import Engine
import Formats
import Text

/// The summary of a partition that has healed. The title says whether the nodes agree again, and
/// the sentences how the missing values get across the former cut. The bars compare the slowest
/// value before the cut with the slowest value since.
extension ChangeSummary {
    /// Shows how the repair goes, and what the cut has cost.
    mutating func explain(
        _ healing: LatestChange.Healing, of comparison: Comparison,
        in context: ActionContext
    ) {
        let snapshot = context.cluster.snapshot
        let healedAt = comparison.change.id.start
        let story = Self.crossingStory(of: healing, in: snapshot)

        if !healing.pending.incomplete.isEmpty {
            // Some values from before the healing have not reached every node.
            titles = ["healed \((snapshot.now - healedAt).inSeconds.withOneDecimal) s ago"]
            reason = Self.fate(of: healing.pending)
            consequence = snapshot.repairAdvice == nil ? story : Self.gossipAdvice(in: context)
        } else if let end = healing.latestCompletion {
            // The last of those values has reached its last node.
            let time = end - healedAt
            let agreed = "agreed \(time.readingText) later"
            titles = [
                "healed: all \(snapshot.liveCount.grouped) \(agreed)", "healed: \(agreed)", agreed,
            ]
            result = (time.reading.number, "\(time.reading.unit) to agree")
            reason = story
            consequence = Self.gossipRemark(on: healing.crossing, in: snapshot)
        } else {
            titles = ["healed"]
            reason = ["No node had missed a value."]
        }

        if healing.value != nil { showCost(of: healing, in: comparison, at: snapshot) }
    }

    /// Returns the state of the values that some node still lacks.
    private static func fate(of pending: ValueStates) -> [String] {
        if let lost = pending.groups.first(where: \.state.hasStopped) {
            let pronoun = lost.count == 1 ? "it" : "them"
            return ["\(lost.text), so some nodes never got \(pronoun).", "\(lost.text)."]
        }

        let count = pending.incomplete.count
        let values = "\(count.grouped("value")) from the cut"
        return [
            "\(values) \(count == 1 ? "has" : "have") not reached every node yet.",
            "\(count.grouped("value is", plural: "values are")) still overdue.",
        ]
    }

    /// Shows the maxima of the two histograms: the slowest values before and since the cut.
    private mutating func showCost(
        of healing: LatestChange.Healing, in comparison: Comparison, at snapshot: ClusterSnapshot
    ) {
        guard let sides = comparison.sides else { return }
        headings = LatencyMeasure.lastNode.maximumHeadings(from: nil)

        // If a setting has changed during the cut, the earlier values say nothing about the cut.
        let hasSameSettings = comparison.change.difference.isEmpty
        if hasSameSettings, let usual = sides.baseline.timely(.lastNode).maximum {
            let time = snapshot.shownTime(usual, .lastNode, of: sides.baseline)
            bars = [Self.bar("before cut", time, style: .faint)]
        }

        let label = "since cut"
        let longest = sides.changed.period.propagation.maximum ?? .zero
        guard let start = healing.waitingSince else {
            let time = snapshot.shownTime(longest, .lastNode, of: sides.changed)
            return bars.append(Self.bar(label, time, style: .lagging))
        }

        // The bar grows while a value waits.
        let age = max(longest, snapshot.now - start)
        let isLost = healing.pending.incomplete.contains(where: \.state.hasStopped)
        let number = isLost ? "never" : "> \(age.wholeMilliseconds) ms"
        bars.append(Bar(label: label, length: age.inSeconds, number: number, style: .lagging))
    }

    private static func bar(_ label: String, _ time: TimeSpan, style: Style) -> Bar {
        Bar(
            label: label, length: time.inSeconds, number: time.wholeMilliseconds, unit: "ms",
            style: style)
    }

    /// Returns the remark that gossip needs no link, if it has brought a value across the cut
    /// between two nodes without one; otherwise empty. `crossing` is the arrival of that value.
    private static func gossipRemark(
        on crossing: ValueArrivals.Arrival?, in snapshot: ClusterSnapshot
    ) -> [String] {
        guard let crossing, let source = crossing.source, crossing.kind != .dissemination,
            snapshot.followsTopology, snapshot.scenario.broadcastProtocol.repair == .antiEntropy,
            !snapshot.neighbors[source.index].contains(crossing.node)
        else { return [] }
        return ["Gossip picks random peers, linked or not.", "Gossip picks random peers."]
    }

    /// Returns how the value got across, or will.
    private static func crossingStory(
        of healing: LatestChange.Healing, in snapshot: ClusterSnapshot
    )
        -> [String]
    {
        guard let value = healing.value else { return [] }
        guard let crossing = healing.crossing, let source = crossing.source else {
            if healing.pending.state(of: value) == .complete {
                return ["Value \(value) reached its last node only after the healing."]
            }
            return snapshot.scenario.broadcastProtocol.repair == .antiEntropy
                ? [
                    "Gossip will bring the missing values, once it picks the right peer.",
                    "Gossip will repair that.",
                ] : []
        }

        let repair =
            crossing.kind == .dissemination ? nil : snapshot.scenario.broadcastProtocol.repair
        let means = repair.map { " by \($0 == .antiEntropy ? "gossip" : $0.name)" } ?? ""
        let ends = "\(snapshot.names[source]) to \(snapshot.names[crossing.node])"
        return [
            "Value \(value) had to wait for the healing, and then got across\(means), from \(ends).",
            "After healing, value \(value) got across\(means): \(ends).",
            "Value \(value) has got across.",
        ]
    }
}
