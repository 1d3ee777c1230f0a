import Drawing
import Engine
import Formats
import Text

/// The summaries of a partition and of its end.
extension ChangeSummary {
    // MARK: The partition

    /// Shows how far the value on the map has got on each side.
    mutating func explainPartition(
        _ comparison: Comparison, of shown: ShownValue, map: Rect?,
        in context: ActionContext
    ) {
        let snapshot = shown.cluster.snapshot
        guard let changed = comparison.sides?.changed else { return }
        let duration = snapshot.now - changed.period.start
        let state = snapshot.isPartitioned ? "partitioned" : "cut one way"
        titles = ["\(state) for \(duration.inSeconds.withOneDecimal) s"]
        let spread =
            shown.cluster.awaitedValue ?? snapshot.spread(of: shown.selection.value)
            ?? snapshot.recentValues.last
        let sides = PartitionSides(snapshot, map: map, origin: spread?.origin ?? NodeID(0))
        reason = Self.rule(of: sides, in: snapshot)
        if changed.backlog.isDisturbed
            || snapshot.valueStates.incomplete.contains(where: \.state.isStranded)
        {
            consequence = Self.remedy(in: context)
        }
        guard let spread else { return }

        headings = ["nodes that have value \(spread.value)"]
        result = (spread.holderCount.grouped, "of \(snapshot.liveCount.grouped) nodes")
        fullLength = 1
        bars = sides.inReadingOrder.map { side in
            let count = side.nodes.intersection(spread.holders).count
            return Bar(
                label: side.name, length: Double(count) / Double(max(1, side.nodes.count)),
                number: count.grouped, unit: "of \(side.nodes.count.grouped)")
        }
        let start = comparison.change.id.start
        if let exception = Self.exception(for: spread, on: sides, cutAt: start, of: shown) {
            reason = exception
        }
    }

    private static func rule(of sides: PartitionSides, in snapshot: ClusterSnapshot) -> [String] {
        if let open = snapshot.openDirection {
            let direction = "from \(sides.both[open.to].name) to \(sides.both[open.from].name)"
            return ["The cut drops messages only \(direction).", "Cut only \(direction)."]
        }

        let parts = sides.count == 2 ? "the sides" : "\(sides.count.grouped) sides"
        let drops = "The cut drops messages"
        guard snapshot.scenario.broadcastProtocol.rule.floods else {
            return ["\(drops) between \(parts).", "\(drops)."]
        }
        return [
            "\(drops) between \(parts), and a flood never resends them.",
            "\(drops), and a flood never resends them.", "\(drops).",
        ]
    }

    /// Returns the reason why the value is not simply on the side of its origin; nil if it is.
    private static func exception(
        for spread: ValueSpread, on sides: PartitionSides, cutAt start: Instant,
        of shown: ShownValue
    ) -> [String]? {
        let snapshot = shown.cluster.snapshot
        guard snapshot.openDirection == nil else { return nil }
        let entry = snapshot.valueStates.incomplete.first { $0.value == spread.value }
        let reached = spread.holders.union(entry?.receivers ?? NodeSet())

        if spread.acceptedAt <= start, !sides.far.nodes.intersection(reached).isEmpty {
            let wasAcross = shown.arrivals[0]?.arrivals.contains {
                $0.at <= start && sides.far.nodes.contains($0.node)
            }
            return wasAcross == false
                ? [
                    "The cut drops new messages, but a message already under way still arrives.",
                    "A message already under way still arrives.",
                ]
                : [
                    "Value \(spread.value) was broadcast before the cut, so it got across.",
                    "Value \(spread.value) is older than the cut.",
                ]
        }

        let missedCount =
            sides.home.nodes.count - sides.home.nodes.intersection(spread.holders).count
        let isOnlyCut = snapshot.faults.count == 1 && snapshot.scenario.network.loss == 0
        guard missedCount > 0, entry?.state.isStranded == true, isOnlyCut,
            spread.acceptedAt >= start, snapshot.scenario.broadcastProtocol.rule.floods
        else { return nil }

        // After a repair, the flood may have missed more nodes than those that are left.
        let isPartlyRepaired = shown.arrivalMaps[0]?.isRepaired == true
        let misses = isPartlyRepaired ? "still misses" : "also misses"
        let fact = "The flood \(misses) \(missedCount.grouped("node")) on the origin's side"
        return ["\(fact), because all paths there cross the cut.", "\(fact)."]
    }

    /// Returns what will become of the missing values after the healing.
    private static func remedy(in context: ActionContext) -> [String] {
        let spreading = context.cluster.snapshot.scenario.broadcastProtocol
        guard let survives = spreading.survivesPartitions else { return [] }
        guard survives, let repair = spreading.repair else { return gossipAdvice(in: context) }
        guard repair == .antiEntropy else {
            return [
                "After healing, \(repair.name) will bring each side what it has missed.",
                "After healing, the nodes will repair that.",
            ]
        }
        return [
            "After healing, gossip with random peers (anti-entropy) will repair the loss.",
            spreading.rule.floods
                ? "A flood never retries; gossip resends after healing."
                : "After healing, gossip will repair that.",
        ]
    }

    private static func gossipAdvice(in context: ActionContext) -> [String] {
        let command = context.typing("gossip-mode push")
        return [
            "Type \(command), so that gossip brings nodes the values that they missed.",
            "Fix it with \(command)",
        ]
    }

    // MARK: The healing

    /// Shows how the repair goes, and what the cut has cost.
    mutating func explain(
        _ healing: LatestChange.Healing, of comparison: Comparison,
        in context: ActionContext
    ) {
        let snapshot = context.cluster.snapshot
        let start = comparison.change.id.start
        let story = Self.story(of: healing, in: snapshot)

        if !healing.pending.incomplete.isEmpty {
            titles = ["healed \((snapshot.now - start).inSeconds.withOneDecimal) s ago"]
            reason = Self.fate(of: healing.pending)
            consequence = snapshot.repairAdvice == nil ? story : Self.gossipAdvice(in: context)
        } else if let end = healing.latestCompletion {
            let time = end - start
            let agreed = "agreed \(time.readingText) later"
            titles = [
                "healed: all \(snapshot.liveCount.grouped) \(agreed)", "healed: \(agreed)", agreed,
            ]
            result = (time.reading.number, "\(time.reading.unit) to agree")
            reason = story
            consequence = Self.explanation(of: healing.crossing, in: snapshot)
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

    /// Returns why a `crossing` can join two nodes without a link; empty if it has followed one.
    private static func explanation(
        of crossing: ValueArrivals.Arrival?, in snapshot: ClusterSnapshot
    ) -> [String] {
        guard let crossing, let source = crossing.source, crossing.kind != .dissemination,
            snapshot.followsTopology, snapshot.scenario.broadcastProtocol.repair == .antiEntropy,
            !snapshot.neighbors[source.index].contains(crossing.node)
        else { return [] }
        return ["Gossip picks random peers, linked or not.", "Gossip picks random peers."]
    }

    /// Returns how the value got across, or will.
    private static func story(of healing: LatestChange.Healing, in snapshot: ClusterSnapshot)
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
