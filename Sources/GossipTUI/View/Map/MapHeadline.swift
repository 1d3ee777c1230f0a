import Drawing
import Engine
import Text

/// The one result that the map view shows in large digits, such as `time to the last node, value 4:
/// 600 ms`. This type chooses the result and its words; `MetricsPane` draws it.
///
/// Four terms recur:
///
/// - A *nominal* time is a measured time without its jitter: 600 ms instead of 603.
/// - A *challenge* is an exercise of the Maelstrom test bench, with limits on cost and latency.
/// - *Real nodes* are programs under test, as opposed to simulated nodes. They get a verdict when
///   their run has been judged.
/// - A value is *hidden* if real nodes pass it on in a form that cannot be recognized in their
///   messages. Its times of arrival are then unknown.
struct MapHeadline {
    let cluster: ClusterState
    let selection: Selection
    /// The measure of the histogram below the headline.
    let measure: LatencyMeasure
    /// The room for the heading.
    var columns = Int.max

    private var snapshot: ClusterSnapshot { cluster.snapshot }

    /// True if the cluster consists of real nodes, and they have their verdict.
    private var hasVerdict: Bool { cluster.realNodes?.verdict != nil }

    /// Returns the first of these headlines that exists:
    ///
    /// 1. The protocol's own.
    /// 2. That of `rumor`, the news that a node is suspected or dead.
    /// 3. The time that a single value took to reach its last node.
    /// 4. In a challenge, the latency that it judges.
    /// 5. The maximum over all values.
    func content(suspicion rumor: RumorView?) -> ProtocolState.Headline {
        if let own = snapshot.protocolState.headline { return own }
        if let rumor { return rumor.headline }

        var headline = valueHeadline ?? challengeHeadline ?? slowestHeadline
        // With a failure detector, the user expects a time to detection. Without a `rumor` there is
        // none, so a note says why.
        if snapshot.scenario.detectsFailures {
            let state = snapshot.disturbances.hasFaults ? "nothing detected" : "no failure so far"
            headline.notes.insert("time to detection: \(state)", at: 0)
        }
        return headline
    }

    /// Returns true if the headline is the time that `value` took, so that the map's caption need
    /// not repeat that time. Do not pass nil: nil would match a missing `valueHeadline`.
    ///
    /// This assumes that there is no rumor. While there is one, the map shows the rumor in place of
    /// a value, with a caption of its own.
    func showsLatency(of value: ValueID?) -> Bool {
        snapshot.protocolState.headline == nil && valueHeadline?.value == value
    }

    /// The time that one value took to reach every live node; nil if there is no such value.
    ///
    /// It is the value that the map follows. While that is still spreading, an earlier finished
    /// value may stand in. `finishedArrivals` has the arrivals of whichever applies.
    private var valueHeadline: ProtocolState.Headline? {
        // Under load, values finish so often that this time would change too fast to be read. It
        // stays still if the user has chosen one value to follow.
        let isReadable =
            selection.followedValue != nil || !snapshot.scenario.workload.mayOverlapValues
        guard isReadable, !snapshot.hasHiddenValues, let finished = cluster.details.finishedArrivals
        else { return nil }
        let timeline = snapshot.firstArrivals(among: finished)
        guard timeline.arrivals.count >= snapshot.liveCount else { return nil }

        let time = snapshot.nominalDuration(of: timeline)
        let rounds = snapshot.roundCount(of: timeline).map { ", \($0.grouped("round"))" } ?? ""
        let heading = "time to the last node, value \(timeline.value)"
        var headline = ProtocolState.Headline(
            heading.columns <= columns ? heading : "time to last node, value \(timeline.value)",
            time.numberAndUnit.number, time.numberAndUnit.unit + rounds,
            notes: [route(of: timeline)])
        let omitsRecoveries = timeline.arrivals.count < finished.arrivals.count
        if omitsRecoveries {
            headline.notes.append("Recoveries after a crash do not count.")
        }
        headline.value = timeline.value
        return headline
    }

    /// Returns the way to the last node, which explains its time: the hops, and any wait for
    /// gossip or another repair.
    private func route(of timeline: ValueArrivals) -> String {
        let hops = timeline.lastHopCount.grouped("hop")
        let route = "\(hops) from \(snapshot.label(of: timeline.origin))"
        guard let last = timeline.arrivals.last else { return route }

        // Only the kinds of the steps matter here, so the time for validation can be left at zero.
        let steps = timeline.path(to: last.node, validationTime: .zero)
        let hasRepairStep = steps.contains { $0.arrival.kind != .dissemination }
        guard hasRepairStep else { return route }

        let means = snapshot.scenario.broadcastProtocol.repair == .antiEntropy ? "gossip" : "repair"
        let long = "\(route), and a wait for \(means)"
        return long.columns <= columns ? long : "\(hops) and a wait for \(means)"
    }

    /// Returns the maximum since the last change of settings, as the histogram shows it: a nominal
    /// time, or the measured time once real nodes have a verdict.
    private func maximum(_ measure: LatencyMeasure) -> TimeSpan? {
        guard let measured = snapshot.statistics.latencies(measure).maximum else { return nil }
        return hasVerdict ? measured : snapshot.nominalTime(measured)
    }

    /// The stable latencies that the challenges judge; nil unless the cluster and the load are
    /// those of a challenge. A stable latency is the time until no client's read misses a value.
    private var challengeHeadline: ProtocolState.Headline? {
        guard ChallengeLimits.areMeant(for: snapshot.scenario) else { return nil }
        // The heading names no origin, hence `from: nil`. The list then has a single heading.
        let heading = LatencyMeasure.stable.maximumHeadings(from: nil)[0]
        guard let stable = snapshot.stableLatencies, let maximum = stable.maximum,
            let median = stable.quantile(0.5)
        else {
            return ProtocolState.Headline(heading, notes: ["Shown once clients have read a value."])
        }

        // The note warns of values that are stuck, but only while the run lasts. So
        // `countsAllValues` just means "no warning": a finished run may still have missing values.
        let countsAllValues = snapshot.missingValues.isEmpty || snapshot.phase == .finished
        let note =
            "median \(median.wholeMilliseconds) ms"
            + (countsAllValues ? "" : "; only values that reached all nodes count")
        let meaning = "A value is stable once no read misses it."
        return ProtocolState.Headline(
            heading, maximum.wholeMilliseconds, "ms", notes: [note, meaning])
    }

    /// The longest time of any value since the last change, or the reason why there is none.
    private var slowestHeadline: ProtocolState.Headline {
        let heading = "time to the last node"
        let statistics = snapshot.statistics
        guard !snapshot.hasHiddenValues else {
            return ProtocolState.Headline(
                heading, notes: ["Unknown: only reads show when a hidden value arrives."])
        }
        // If a judged run has left values that some node lacks, there is no time to the last node.
        if hasVerdict && statistics.incompleteCount > 0 {
            return ProtocolState.Headline(
                heading, notes: ["Some values have not reached all nodes."])
        }
        guard let toLastNode = maximum(.lastNode) else {
            return ProtocolState.Headline(
                heading, notes: ["Shown once a value has reached every node."])
        }

        // The headline should agree with the histogram below it. A histogram of deliveries has a
        // sample for each node that got a value, even if that value has not reached all nodes.
        // `toLastNode` leaves such values out. So the two maxima can differ, and the headline then
        // shows that of the histogram.
        if measure == .delivery, let toAnyNode = maximum(.delivery), toAnyNode != toLastNode {
            let deliveries = statistics.deliveryLatencies.count.grouped(
                "delivery", plural: "deliveries")
            return ProtocolState.Headline(
                "max time to a node", toAnyNode.numberAndUnit.number, toAnyNode.numberAndUnit.unit,
                notes: ["the slowest of \(deliveries)"])
        }

        let time = toLastNode.numberAndUnit
        let completeCount = statistics.propagation.count
        let values = completeCount.grouped("value")
        let note =
            snapshot.missingValues.isEmpty
            ? "the slowest of \(values)" : "of the \(values) that reached all"
        return ProtocolState.Headline("max \(heading)", time.number, time.unit, notes: [note])
    }
}

extension ClusterSnapshot {
    /// Returns the first arrival at each node, which is all that the histogram counts. A node gets
    /// a value again only after a crash.
    func firstArrivals(among timeline: ValueArrivals) -> ValueArrivals {
        guard disturbances.hasFaults else { return timeline }
        var reached = NodeSet()
        var first: [ValueArrivals.Arrival] = []
        first.reserveCapacity(timeline.arrivals.count)
        for arrival in timeline.arrivals where !reached.contains(arrival.node) {
            reached.insert(arrival.node)
            first.append(arrival)
        }
        return ValueArrivals(of: timeline.value, first)
    }
}
