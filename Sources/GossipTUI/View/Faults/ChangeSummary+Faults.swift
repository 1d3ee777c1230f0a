import Drawing
import Engine
import Formats
import Text

/// The answer to a fault: who is missing what, since when, and what has repaired it.
///
/// The title names the faults and their time. The picture between it and the sentences depends on
/// the load:
///
///     many values or faults        the curve of the missing values
///     one value, in a partition    the nodes on each side that have the value
///     one value, otherwise         the slowest value before and since the faults
extension ChangeSummary {
    mutating func explain(
        _ faults: FaultProgress, of shown: ShownValue, map: Rect?, in context: ActionContext
    ) {
        let snapshot = shown.cluster.snapshot
        let story = FaultStory(faults, in: context)
        titles = FaultTitle(faults, in: shown.cluster).wordings
        reasonWordings = story.effect
        consequenceWordings = story.repair
        lastResortConsequence = story.lastResortRepair

        if shown.cluster.showsMissingCurve {
            curve = MissingValuesChart(faults, in: snapshot)
        } else if faults.isActive(.partition) {
            explainPartition(faults, of: shown, map: map, story: story)
        } else {
            addLatencyBars(of: faults, in: shown.cluster)
            if faults.missingCount == 0 { explainHealedCut(faults, in: snapshot) }
        }
    }

    // MARK: Bars

    /// Adds the bars: the time that the slowest value took to reach its last node, before the
    /// faults and since they began.
    private mutating func addLatencyBars(of faults: FaultProgress, in cluster: ClusterState) {
        let snapshot = cluster.snapshot
        let before = faults.episode.periods.baseline
        headings = LatencyMeasure.lastNode.maximumHeadings(fromOrigin: nil)

        // The first bar is left out if the present settings differ from those before the faults.
        // The bars would then show the effect of the settings too.
        let hasSameSettings = cluster.comparison?.change.difference.isEmpty ?? false
        if hasSameSettings, faults.hasBaseline, let longest = before.timely.propagation.maximum {
            let time = snapshot.roundedToWholeHops(longest, under: before.scenario)
            bars = [Self.bar("before \(faults.noun)", time, style: .faint)]
        }
        bars.append(Self.barSinceFaults(faults, at: snapshot))
    }

    private static func barSinceFaults(_ faults: FaultProgress, at snapshot: ClusterSnapshot) -> Bar
    {
        let label = "since \(faults.noun)"
        let longest = longestTime(since: faults, at: snapshot)
        guard let waitingSince = faults.waitingSince else {
            guard let longest else { return Bar(label: label, length: 0, number: "–") }
            return bar(label, longest, style: faults.episode.late.values.isEmpty ? .bar : .lagging)
        }

        // A missing value will take longer than it has waited so far, so the bar keeps growing.
        let lowerBound = max(longest ?? .zero, snapshot.now - waitingSince)
        let isLost = snapshot.missingEntries.contains(where: \.state.hasStopped)
        let number = isLost ? "never" : "> \(lowerBound.wholeMilliseconds) ms"
        return Bar(label: label, length: lowerBound.inSeconds, number: number, style: .lagging)
    }

    /// Returns the time of the slowest complete value since the faults began; nil if there is none.
    private static func longestTime(since faults: FaultProgress, at snapshot: ClusterSnapshot)
        -> TimeSpan?
    {
        let since = faults.episode.periods.changed
        return since.propagation.maximum.map {
            snapshot.roundedToWholeHops($0, under: since.scenario)
        }
    }

    private static func bar(_ label: String, _ time: TimeSpan, style: Style) -> Bar {
        Bar(
            label: label, length: time.inSeconds, number: time.wholeMilliseconds, unit: "ms",
            style: style)
    }

    // MARK: Across a healed cut

    /// Tells how a value has got across a healed cut, which the map shows as a heavy line.
    private mutating func explainHealedCut(_ faults: FaultProgress, in snapshot: ClusterSnapshot) {
        guard let healing = faults.healing, let value = healing.exampleValue,
            let arrival = healing.arrivalAcrossCut, let source = arrival.source
        else { return }

        let ends = "\(snapshot.names[source]) to \(snapshot.names[arrival.node])"
        guard arrival.kind != .dissemination else {
            consequenceWordings = [
                "Value \(value) then got across, from \(ends).", "It got across.",
            ]
            return
        }

        let means = snapshot.scenario.broadcastProtocol.repairName.withCapitalInitial
        let crossing = "\(means) got value \(value) across, from \(ends)"
        consequenceWordings = ["\(crossing).", "\(means) got it across: \(ends)."]

        // A line between nodes without a link would puzzle the user.
        let areLinked = snapshot.neighbors[source.index].contains(arrival.node)
        if snapshot.followsTopology, !areLinked, snapshot.scenario.broadcastProtocol.hasGossip {
            consequenceWordings.insert("\(crossing): it picks random peers, linked or not.", at: 0)
        }

        // The parts of the wait add up to the bar, so that the screen has only one time.
        guard faults.episode.late.values.count == 1, let repairEnd = healing.latestCompletion,
            let slowest = faults.episode.slowest,
            slowest.latency == faults.episode.periods.changed.propagation.maximum,
            let total = Self.longestTime(since: faults, at: snapshot)
        else { return }

        let wait = slowest.latency - (repairEnd - faults.episode.changedAt)
        let waitInMilliseconds = TimeSpan.milliseconds(Int64((wait.inSeconds * 1_000).rounded()))
        guard total > waitInMilliseconds else { return }
        let parts =
            "\(waitInMilliseconds.textWithUnit.unbroken) until the healing, and "
            + "\((total - waitInMilliseconds).textWithUnit.unbroken) more"
        let lateness = Shortfall(faults.episode.late, in: snapshot).clause
        reasonWordings.insert("\(lateness): \(parts).", at: 0)
    }

    // MARK: A partition

    /// Answers a partition that lasts, with one value at a time. The bars show how many nodes on
    /// each side of the cut have the value that the map follows, so the first sentence is free to
    /// say what the cut does.
    private mutating func explainPartition(
        _ faults: FaultProgress, of shown: ShownValue, map: Rect?, story: FaultStory
    ) {
        let snapshot = shown.cluster.snapshot

        // The bars are about the value that the user has just requested, or else the value on the
        // map, or else the newest value. If there is none, any node can stand in for the origin.
        let spread =
            shown.cluster.awaitedValue ?? snapshot.spread(of: shown.selection.value)
            ?? snapshot.recentValues.last
        let sides = PartitionSides(snapshot, map: map, origin: spread?.origin ?? NodeID(0))
        reasonWordings = Self.effectOfCut(between: sides, in: snapshot)
        consequenceWordings = faults.missingCount > 0 ? story.repairAlone : []

        guard let spread else { return }
        let name =
            shown.cluster.isNumberKnown(of: spread) ? "value \(spread.value)" : "the new value"
        headings = ["nodes that have \(name)"]
        addHolderBars(of: spread, on: sides, in: snapshot)

        let cutTime = faults.episode.changedAt
        let surprise = Self.explainSurprise(in: spread, on: sides, cutAt: cutTime, of: shown)
        if let surprise { reasonWordings = surprise }
    }

    private mutating func addHolderBars(
        of spread: ValueSpread, on sides: PartitionSides, in snapshot: ClusterSnapshot
    ) {
        mainFigure = (spread.holderCount.grouped, "of \(snapshot.liveCount.grouped) nodes")
        fullBarLength = 1  // The lengths are shares, from 0 to 1.
        bars = sides.inReadingOrder.map { side in
            let count = side.nodes.intersection(spread.holders).count
            return Bar(
                label: side.name, length: Double(count) / Double(max(1, side.nodes.count)),
                number: count.grouped, unit: "of \(side.nodes.count.grouped)")
        }
    }

    private static func effectOfCut(between sides: PartitionSides, in snapshot: ClusterSnapshot)
        -> [String]
    {
        // A one-way cut has exactly two sides, 0 and 1, which are the indices of `sides.both`.
        if let open = snapshot.openDirectionOfCut {
            let blocked = (from: open.to, to: open.from)  // The reverse of the open direction.
            let sender = sides.both[blocked.from]
            let receiver = sides.both[blocked.to]
            let direction = "from \(sender.name) to \(receiver.name)"
            return ["The cut drops messages only \(direction).", "Cut only \(direction)."]
        }

        let parts = sides.sideCount == 2 ? "the sides" : "\(sides.sideCount.grouped) sides"
        let drops = "The cut drops messages"
        guard snapshot.scenario.broadcastProtocol.rule.floods else {
            return ["\(drops) between \(parts).", "\(drops)."]
        }
        return [
            "\(drops) between \(parts), and a flood never resends them.",
            "\(drops), and a flood never resends them.", "\(drops).",
        ]
    }

    // MARK: Surprising bars

    /// Returns the sentence that explains unexpected bars; nil if there is nothing to explain. The
    /// user expects the value to reach all nodes on the origin's side, and none on the far side.
    private static func explainSurprise(
        in spread: ValueSpread, on sides: PartitionSides, cutAt cutTime: Instant,
        of shown: ShownValue
    ) -> [String]? {
        let snapshot = shown.cluster.snapshot
        let isOneWayCut = snapshot.openDirectionOfCut != nil
        guard !isOneWayCut else { return nil }

        let progress = snapshot.valueStates.incomplete.first { $0.value == spread.value }
        let reached = spread.holders.union(progress?.receiversOfMessagesInFlight ?? NodeSet())

        // First surprise: a value that began no later than the cut has got across.
        let hasReachedFarSide = !sides.farSide.nodes.intersection(reached).isEmpty
        if spread.acceptedAt <= cutTime, hasReachedFarSide {
            return explainCrossing(of: spread.value, to: sides.farSide, cutAt: cutTime, of: shown)
        }

        // Second surprise: a flood has missed nodes on the origin's side, because of the cut.
        // A value is *stranded* once the protocol's ordinary dissemination has missed some node.
        let isStranded = progress?.state.isStranded ?? false
        let hasFloodFailed = isStranded && snapshot.scenario.broadcastProtocol.rule.floods
        let isCutTheOnlyFault = snapshot.faults.count == 1 && snapshot.scenario.network.loss == 0
        let isCutToBlame = isCutTheOnlyFault && spread.acceptedAt >= cutTime
        guard hasFloodFailed, isCutToBlame else { return nil }
        return explainMisses(of: spread, on: sides.originSide, of: shown)
    }

    private static func explainCrossing(
        of value: ValueID, to farSide: PartitionSides.Side, cutAt cutTime: Instant,
        of shown: ShownValue
    ) -> [String] {
        let underWay = [
            "The cut drops new messages, but a message already under way still arrives.",
            "A message already under way still arrives.",
        ]
        let olderThanCut = [
            "Value \(value) was broadcast before the cut, so it got across.",
            "Value \(value) is older than the cut.",
        ]

        guard let arrivals = shown.mainArrivals?.arrivals else { return olderThanCut }
        let hadCrossedBeforeCut = arrivals.contains {
            $0.at <= cutTime && farSide.nodes.contains($0.node)
        }
        return hadCrossedBeforeCut ? olderThanCut : underWay
    }

    /// Returns the sentence on the nodes of the `originSide` that a flood has missed; nil if it has
    /// missed none.
    private static func explainMisses(
        of spread: ValueSpread, on originSide: PartitionSides.Side, of shown: ShownValue
    ) -> [String]? {
        let missedCount =
            originSide.nodes.count - originSide.nodes.intersection(spread.holders).count
        guard missedCount > 0 else { return nil }

        // "Also": besides the far side. "Still": although a repair has reached some missed node.
        let isPartlyRepaired = shown.mainArrivalMap?.hasRepairedLateNode ?? false
        let misses = isPartlyRepaired ? "still misses" : "also misses"
        let fact = "The flood \(misses) \(missedCount.groupedWithNoun("node")) on the origin's side"
        return ["\(fact), because all paths there cross the cut.", "\(fact)."]
    }
}

// The arrays of `ShownValue` have an entry for the main cluster, and then one for each rival.
extension ShownValue {
    fileprivate var mainArrivals: ValueArrivals? { arrivalsByCluster[0] }
    fileprivate var mainArrivalMap: ArrivalMap? { arrivalMaps[0] }
}

extension ClusterState {
    /// True if the answer to a fault is a curve. That is so wherever bars would tell too little:
    /// for many values, for several kinds of fault, and after a restart, when a node lacks values
    /// whose time to the last node is final. The values of real nodes cannot be followed singly.
    var showsMissingCurve: Bool {
        guard let faults = comparison?.change.faults else { return false }
        return snapshot.hasOverlappingValues || faults.kinds.count > 1 || faults.hasRestart
            || realNodes != nil
    }
}

extension MissingValuesChart {
    fileprivate init(_ faults: FaultProgress, in snapshot: ClusterSnapshot) {
        let lanes = faults.kinds.map { kind in
            Lane(
                names: [kind.noun, kind.briefNoun],
                times: faults.spans.filter { $0.kind == kind }.map {
                    $0.start...($0.end ?? snapshot.now)
                })
        }
        self.init(
            faults.curve, missingCount: faults.missingCount, byFaults: faults.missingCountByFaults,
            at: snapshot.now, lanes: lanes,
            repairName: snapshot.scenario.broadcastProtocol.nameOfPastRepairs)
    }
}
