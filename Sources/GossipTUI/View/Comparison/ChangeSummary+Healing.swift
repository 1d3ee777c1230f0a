import Drawing
import Engine
import Formats
import Text

/// The summary of a partition that has healed. The title usually gives the time of the repair,
/// and the sentences say what becomes of the missing values. The bars compare the slowest value
/// before the cut with the slowest value since.
///
/// The sentences follow `healing.exampleValue`, one of the values that some nodes lacked at the
/// healing. Each `[String]` is one text in several lengths, longest first. *Gossip* is the screen's
/// word for anti-entropy, the periodic repair of lost values.
extension ChangeSummary {
    /// Shows how the repair goes, and what the cut has cost. `comparison.change` is the healing.
    mutating func explain(
        _ healing: LatestChange.Healing, of comparison: Comparison,
        in context: ActionContext
    ) {
        let snapshot = context.cluster.snapshot
        let healedAt = comparison.change.time

        if healing.isOngoing {
            explainOngoingRepair(of: healing, after: snapshot.now - healedAt, in: context)
        } else if let agreedAt = healing.latestCompletion {
            explainFinishedRepair(of: healing, taking: agreedAt - healedAt, in: snapshot)
        } else {
            titles = ["healed"]
            reasonWordings = ["No node had missed a value."]
        }

        let wasAnyValueMissing = healing.exampleValue != nil
        if wasAnyValueMissing { addLatencyBars(of: healing, in: comparison, at: snapshot) }
    }

    /// Sets the texts while some values from before the healing have not reached every node.
    private mutating func explainOngoingRepair(
        of healing: LatestChange.Healing, after time: TimeSpan, in context: ActionContext
    ) {
        let snapshot = context.cluster.snapshot
        titles = ["healed \(time.inSeconds.withOneDecimal) s ago"]
        reasonWordings = Self.fate(of: healing.unrepairedValues)
        if snapshot.needsGossip {
            // Values have stopped spreading, and switching on gossip may deliver them.
            consequenceWordings = Self.gossipAdvice(in: context)
        } else if let rejoinAdvice = snapshot.repairAdvice {
            // Groups of nodes have declared each other dead, so they must rejoin first.
            consequenceWordings = [rejoinAdvice]
        } else {
            consequenceWordings = Self.crossingStory(of: healing, in: snapshot)
        }
    }

    /// Sets the texts once all values from before the healing have reached every node.
    private mutating func explainFinishedRepair(
        of healing: LatestChange.Healing, taking time: TimeSpan, in snapshot: ClusterSnapshot
    ) {
        let agreed = "agreed \(time.textWithUnit) later"
        titles = [
            "healed: all \(snapshot.liveCount.grouped) \(agreed)", "healed: \(agreed)", agreed,
        ]
        mainFigure = (time.numberAndUnit.number, "\(time.numberAndUnit.unit) to agree")
        reasonWordings = Self.crossingStory(of: healing, in: snapshot)
        consequenceWordings = Self.gossipRemark(on: healing.arrivalAcrossCut, in: snapshot)
    }

    /// Returns the sentence on the values that some node still lacks. Values that have stopped
    /// spreading are reported in preference to those that may still arrive.
    private static func fate(of unrepaired: ValueStates) -> [String] {
        if let lost = unrepaired.incompleteCountsByState.first(where: \.state.hasStopped) {
            let pronoun = lost.count == 1 ? "it" : "them"
            return ["\(lost.text), so some nodes never got \(pronoun).", "\(lost.text)."]
        }

        let count = unrepaired.incomplete.count
        let values = "\(count.groupedWithNoun("value")) from the cut"
        return [
            "\(values) \(count == 1 ? "has" : "have") not reached every node yet.",
            "\(count.groupedWithNoun("value is", plural: "values are")) still overdue.",
        ]
    }

    // MARK: Bars

    /// Adds the bars: the time that the slowest value took to reach its last node, before the cut
    /// and since the cut.
    private mutating func addLatencyBars(
        of healing: LatestChange.Healing, in comparison: Comparison, at snapshot: ClusterSnapshot
    ) {
        guard let beforeCut = comparison.valuesBeforeCut, let sinceCut = comparison.valuesSinceCut
        else { return }
        headings = Self.latencyHeadings

        // The first bar is left out if the present settings differ from those before the cut. The
        // bars would then show the effect of the settings too, and not only that of the cut.
        let settingsChangedSinceCut = comparison.change.difference
        if settingsChangedSinceCut.isEmpty, let bar = Self.barBeforeCut(beforeCut, at: snapshot) {
            bars = [bar]
        }
        bars.append(Self.barSinceCut(sinceCut, of: healing, at: snapshot))
    }

    /// The heading "max time to the last node", without the name of an origin.
    private static var latencyHeadings: [String] {
        let originName: String? = nil
        return LatencyMeasure.lastNode.maximumHeadings(from: originName)
    }

    /// Returns the bar of the slowest of the *timely* `values`, which no fault has delayed; nil if
    /// there is none.
    private static func barBeforeCut(_ values: ComparedValues, at snapshot: ClusterSnapshot) -> Bar?
    {
        let timesToLastNode = values.period.timely.propagation
        guard let longest = timesToLastNode.maximum else { return nil }
        let rounded = snapshot.roundedToWholeHops(longest, under: values.scenario)
        return bar("before cut", rounded, style: .faint)
    }

    /// Returns the bar of the slowest of all `values` since the cut, delayed or not.
    private static func barSinceCut(
        _ values: ComparedValues, of healing: LatestChange.Healing, at snapshot: ClusterSnapshot
    ) -> Bar {
        let label = "since cut"
        let timesToLastNode = values.period.propagation
        let longest = timesToLastNode.maximum ?? .zero
        guard let oldestUnrepairedStart = healing.waitingSince else {
            // The repair is over.
            let rounded = snapshot.roundedToWholeHops(longest, under: values.scenario)
            return bar(label, rounded, style: .lagging)
        }

        // An unrepaired value will take longer than it has waited so far, so the bar keeps growing.
        let lowerBound = max(longest, snapshot.now - oldestUnrepairedStart)
        let isLost = healing.unrepairedValues.incomplete.contains(where: \.state.hasStopped)
        let number = isLost ? "never" : "> \(lowerBound.wholeMilliseconds) ms"
        return Bar(label: label, length: lowerBound.inSeconds, number: number, style: .lagging)
    }

    private static func bar(_ label: String, _ time: TimeSpan, style: Style) -> Bar {
        Bar(
            label: label, length: time.inSeconds, number: time.wholeMilliseconds, unit: "ms",
            style: style)
    }

    // MARK: Across the healed cut

    /// Returns the remark that gossip picks random peers, if values usually follow the links but
    /// gossip brought the `arrival` from an unlinked node. Otherwise the remark is empty.
    private static func gossipRemark(
        on arrival: ValueArrivals.Arrival?, in snapshot: ClusterSnapshot
    ) -> [String] {
        // The remark makes sense only if values usually travel over the topology's links.
        guard snapshot.followsTopology else { return [] }
        guard let arrival, let source = arrival.source else { return [] }
        guard repair(behind: arrival, in: snapshot) == .antiEntropy else { return [] }

        let areLinked = snapshot.neighbors[source.index].contains(arrival.node)
        if areLinked { return [] }
        return ["Gossip picks random peers, linked or not.", "Gossip picks random peers."]
    }

    /// Returns the protocol's means of repair if that has brought about the `arrival`; nil if the
    /// value came by the protocol's ordinary dissemination.
    private static func repair(behind arrival: ValueArrivals.Arrival, in snapshot: ClusterSnapshot)
        -> Repair?
    {
        arrival.kind == .dissemination ? nil : snapshot.scenario.broadcastProtocol.repair
    }

    /// Returns the sentence on how the example value got across the healed cut.
    private static func crossingStory(
        of healing: LatestChange.Healing, in snapshot: ClusterSnapshot
    ) -> [String] {
        guard let value = healing.exampleValue else { return [] }
        guard let arrival = healing.arrivalAcrossCut, let source = arrival.source else {
            return storyWithoutCrossing(of: value, in: healing, at: snapshot)
        }

        var means = ""
        if let repair = repair(behind: arrival, in: snapshot) {
            means = repair == .antiEntropy ? " by gossip" : " by \(repair.name)"
        }
        let ends = "\(snapshot.names[source]) to \(snapshot.names[arrival.node])"
        return [
            "Value \(value) had to wait for the healing, and then got across\(means), from \(ends).",
            "After healing, value \(value) got across\(means): \(ends).",
            "Value \(value) has got across.",
        ]
    }

    /// Returns the sentence on the example `value` if no arrival across the healed cut is known.
    private static func storyWithoutCrossing(
        of value: ValueID, in healing: LatestChange.Healing, at snapshot: ClusterSnapshot
    ) -> [String] {
        if healing.hasRepaired(value) {
            return ["Value \(value) reached its last node only after the healing."]
        }
        guard snapshot.scenario.broadcastProtocol.repair == .antiEntropy else { return [] }
        return [
            "Gossip will bring the missing values, once it picks the right peer.",
            "Gossip will repair that.",
        ]
    }
}
