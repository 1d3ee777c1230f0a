import Drawing
import Engine
import Formats
import Text

/// The summaries of a partition and of its end.
extension ChangeSummary {
    // MARK: The partition

    /// Shows how far the value on the map has got on each side.
    mutating func explainPartition(
        _ change: LatestChange.Comparison, of shown: ShownValue, map: Rect?
    ) {
        let snapshot = shown.cluster.snapshot
        guard let since = change.sides?.since else { return }
        let duration = snapshot.now - since.period.start
        let state = snapshot.isPartitioned ? "partitioned" : "cut one way"
        titles = ["\(state) for \(duration.inSeconds.withOneDecimal) s"]
        let spread =
            shown.cluster.awaitedValue ?? snapshot.spread(of: shown.selection.value)
            ?? snapshot.recentValues.last
        let sides = PartitionSides(snapshot, map: map, origin: spread?.origin ?? NodeID(0))
        reasons = [Self.rule(of: sides, in: snapshot)]
        if since.backlog.isDisturbed
            || snapshot.valueStates.incomplete.contains(where: \.state.isStranded)
        {
            remarks = [Self.remedy(in: snapshot)]
        }
        if since.lateCount(.delivery) > 0 {
            remarks.append([
                "Late deliveries have arrived, but a fault has delayed them.",
                "Late: arrived, but delayed.",
            ])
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
        if let exception = Self.exception(for: spread, on: sides, cutAt: change.id.start, of: shown)
        {
            reasons[0] = exception
        }
    }

    private static func rule(of sides: PartitionSides, in snapshot: ClusterSnapshot) -> [String] {
        if let open = snapshot.openDirection {
            let direction = "from \(sides.both[open.to].name) to \(sides.both[open.from].name)"
            return ["The cut drops messages only \(direction).", "Cut only \(direction)."]
        }

        let parts = sides.count == 2 ? "the sides" : "\(sides.count.grouped) sides"
        let drops = "The cut drops messages between \(parts)."
        let floods = snapshot.scenario.broadcastProtocol.rule.floods
        return (floods ? ["\(drops) The flood does not send them again."] : []) + [
            drops, "The cut drops messages.",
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
                    "It is older than the cut.",
                ]
        }

        let missedCount =
            sides.home.nodes.count - sides.home.nodes.intersection(spread.holders).count
        let isOnlyCut = snapshot.faults.count == 1 && snapshot.scenario.network.loss == 0
        guard missedCount > 0, entry?.state.isStranded == true, isOnlyCut,
            spread.acceptedAt >= start, snapshot.scenario.broadcastProtocol.rule.floods
        else { return nil }
        let fact = "The flood also misses \(missedCount.grouped("node")) on the origin's side"
        return ["\(fact), because every route crosses the cut.", "\(fact)."]
    }

    private static func remedy(in snapshot: ClusterSnapshot) -> [String] {
        let spreading = snapshot.scenario.broadcastProtocol
        guard let survives = spreading.survivesPartitions else { return [] }
        guard survives, let name = spreading.repair?.explainedName else {
            return [
                "Healing alone may not repair this; :gossip-mode push would.",
                "To repair: :gossip-mode push",
            ]
        }
        return ["After healing, \(name) will bring each side what it has missed."]
    }

    // MARK: The healing

    /// Compares the value that has waited longest with the slowest value that was not late.
    mutating func explain(
        _ healing: LatestChange.Healing, after change: LatestChange.Comparison,
        in snapshot: ClusterSnapshot
    ) {
        if !healing.pending.incomplete.isEmpty {
            titles = ["healed \((snapshot.now - change.id.start).inSeconds.withOneDecimal) s ago"]
            let groups = healing.pending.groups.map { "\($0.text)." }
            let count = healing.pending.incomplete.count.grouped("value is", plural: "values are")
            reasons = [[groups.joined(separator: " "), "\(count) held up."]]
            if let advice = snapshot.repairAdvice {
                reasons.append([advice, "To repair: :gossip-mode push"])
            }
        } else if let end = healing.latestCompletion {
            let time = end - change.id.start
            let agreed = "agreed after \(time.readingText)"
            titles = [
                "healed: all \(snapshot.liveCount.grouped) \(agreed)", "healed: \(agreed)", agreed,
            ]
            result = (time.reading.number, "\(time.reading.unit) to agree")
        } else {
            titles = ["healed"]
            reasons = [["No node had missed a value."]]
        }
        reasons.append(Self.story(of: healing, in: snapshot))

        // The time of an earlier value is in neither maximum, since it is late.
        guard let spread = healing.value, let sides = change.sides,
            sides.since.period.values.contains(spread.value.index)
        else { return }
        headings = ["time to the last node"]
        let undisturbed = sides.both.lazy.compactMap { side -> Bar? in
            guard let usual = side.period.timely.slowest, usual.value != spread.value else {
                return nil
            }
            return Self.bar(
                of: usual.value, snapshot.nominalTime(usual.latency, under: side.scenario),
                style: .faint)
        }
        bars = Array(undisturbed.prefix(1)) + [Self.bar(of: spread, in: healing, snapshot)]
        if bars.count > 1 { remarks = [["For comparison, no fault delayed \(bars[0].label)."]] }
    }

    private static func bar(of value: ValueID, _ time: TimeSpan, style: Style) -> Bar {
        Bar(
            label: "value \(value)", length: time.inSeconds, number: time.wholeMilliseconds,
            unit: "ms", style: style)
    }

    /// Returns the bar of the value that was held up. It grows while the value waits.
    private static func bar(
        of spread: ValueSpread, in healing: LatestChange.Healing, _ snapshot: ClusterSnapshot
    ) -> Bar {
        if let latency = healing.latency {
            return bar(of: spread.value, snapshot.nominalTime(latency), style: .lagging)
        }
        let age = snapshot.now - spread.acceptedAt
        let isLost = healing.pending.state(of: spread.value).hasStopped
        return Bar(
            label: "value \(spread.value)", length: age.inSeconds,
            number: isLost ? "never" : "> \(age.wholeMilliseconds) ms", style: .lagging)
    }

    /// Returns how the value got across; nothing if it has not yet.
    private static func story(of healing: LatestChange.Healing, in snapshot: ClusterSnapshot)
        -> [String]
    {
        guard let value = healing.value?.value else { return [] }
        guard let crossing = healing.crossing, let source = crossing.source else {
            return healing.latency == nil
                ? [] : ["Value \(value) reached its last node after the healing."]
        }

        let repair =
            crossing.kind == .dissemination ? nil : snapshot.scenario.broadcastProtocol.repair
        let means = repair.map { " by \($0.explainedName)," } ?? ""
        let ends = "\(snapshot.names[source]) to \(snapshot.names[crossing.node])"
        return [
            "Value \(value) got across\(means) from \(ends).",
            ends + (repair.map { " by \($0.name)" } ?? " got it across") + ".",
        ]
    }
}

extension Repair {
    /// The name, with the word that the header and the map have for it.
    fileprivate var explainedName: String { self == .antiEntropy ? "gossip (\(name))" : name }
}
