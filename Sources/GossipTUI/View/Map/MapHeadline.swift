import Drawing
import Engine
import Text

/// The one result that `MetricsPane` shows in large digits, such as `time to the last node, value
/// 4: 600 ms`.
///
/// Most of its times are *nominal*: they leave out the jitter, so that 603 ms shows as 600 ms.
/// Values are *hidden* if a real node passes them on in an unrecognizable form.
struct MapHeadline {
    let cluster: ClusterState
    let selection: Selection
    /// The measure of the histogram below the headline.
    let measure: LatencyMeasure
    /// The room for the heading.
    var columns = Int.max

    private var snapshot: ClusterSnapshot { cluster.snapshot }

    /// Returns the first headline that applies. `suspicion` is a failure detector's rumor that a
    /// node is suspected or dead.
    func content(suspicion: RumorView?) -> ProtocolState.Headline {
        if let own = snapshot.protocolState.headline { return own }
        if let suspicion { return suspicion.headline }

        var headline = missingHeadline ?? valueHeadline ?? challengeHeadline ?? slowestHeadline
        if snapshot.scenario.detectsFailures {
            let state = snapshot.disturbances.hasFaults ? "nothing detected" : "no failure so far"
            headline.notes.insert("time to detection: \(state)", at: 0)
        }
        return headline
    }

    /// Returns true if the headline, in the absence of a suspicion, is the time that `value` took.
    func showsLatency(of value: ValueID) -> Bool {
        snapshot.protocolState.headline == nil && missingHeadline == nil
            && valueHeadline?.value == value
    }

    /// The number of missing values; nil if there are none, or if the user follows one value. Any
    /// latency would leave out these values, which are the slowest.
    private var missingHeadline: ProtocolState.Headline? {
        guard snapshot.disturbances.hasFaults, selection.followedValue == nil,
            !snapshot.hasHiddenValues, !snapshot.missingValues.isEmpty
        else { return nil }

        let nodes = snapshot.phrase(for: snapshot.outdatedNodes)
        return ProtocolState.Headline(
            "missing values", snapshot.missingEntries.count.grouped, "", notes: ["at \(nodes)"])
    }

    // MARK: The time of one value

    /// The time that the last complete value took to reach every live node. That value is the one
    /// on the map, or an earlier one while the map's is spreading. Nil if there is no time to show.
    private var valueHeadline: ProtocolState.Headline? {
        // Under load, values may finish so often that this time would change too fast to be read.
        // It is then shown only if the user has asked to follow a value.
        let isReadable =
            selection.followedValue != nil || !snapshot.scenario.workload.mayOverlapValues
        guard isReadable, !snapshot.hasHiddenValues,
            let allArrivals = cluster.details.arrivalsOfLastCompleteValue
        else { return nil }

        // The value's completeness was judged by its holders, but its time needs their arrivals.
        let firstArrivals = snapshot.firstArrivalPerNode(among: allArrivals)
        let areEnoughArrivalsRecorded = firstArrivals.arrivals.count >= snapshot.liveCount
        guard areEnoughArrivalsRecorded else { return nil }

        let time = snapshot.nominalDuration(of: firstArrivals).numberAndUnit
        let rounds =
            snapshot.roundCount(of: firstArrivals).map { ", \($0.groupedWithNoun("round"))" } ?? ""
        let heading = "time to the last node, value \(firstArrivals.value)"
        var headline = ProtocolState.Headline(
            heading.displayWidth <= columns
                ? heading : "time to last node, value \(firstArrivals.value)",
            time.number, time.unit + rounds,
            notes: [route(of: firstArrivals)])
        let omitsRecoveries = firstArrivals.arrivals.count < allArrivals.arrivals.count
        if omitsRecoveries {
            headline.notes.append("Recoveries after a crash do not count.")
        }
        headline.value = firstArrivals.value
        return headline
    }

    /// Returns the way to the last node, which explains its time: the hops, and any wait for
    /// gossip or another repair.
    private func route(of firstArrivals: ValueArrivals) -> String {
        let hops = firstArrivals.lastHopCount.groupedWithNoun("hop")
        let route = "\(hops) from \(snapshot.label(of: firstArrivals.origin))"
        guard let last = firstArrivals.arrivals.last else { return route }

        // Only the kinds of the steps matter here, so the time for validation can be left at zero.
        let steps = firstArrivals.path(to: last.node, validationTime: .zero)
        let hasRepairStep = steps.contains { $0.arrival.kind != .dissemination }
        guard hasRepairStep else { return route }

        let means = snapshot.scenario.broadcastProtocol.repair == .antiEntropy ? "gossip" : "repair"
        let long = "\(route), and a wait for \(means)"
        return long.displayWidth <= columns ? long : "\(hops) and a wait for \(means)"
    }

    // MARK: The maximum over all values

    /// The largest stable latency; nil unless the cluster and the load are those of a challenge.
    private var challengeHeadline: ProtocolState.Headline? {
        guard ChallengeLimits.areMeant(for: snapshot.scenario) else { return nil }
        // The longest wording.
        let heading = LatencyMeasure.stable.maximumHeadings(fromOrigin: nil)[0]
        guard let stable = snapshot.stableLatencies, let maximum = stable.maximum,
            let median = stable.quantile(0.5)
        else {
            return ProtocolState.Headline(heading, notes: ["Shown once clients have read a value."])
        }

        var note = "median \(median.wholeMilliseconds) ms"
        if !snapshot.missingValues.isEmpty, snapshot.phase != .finished {
            note += "; only values that reached all nodes count"
        }
        let meaning = "A value is stable once no read misses it."
        return ProtocolState.Headline(
            heading, maximum.wholeMilliseconds, "ms", notes: [note, meaning])
    }

    /// The longest time of any value since the last change of settings, or the reason why there is
    /// none.
    private var slowestHeadline: ProtocolState.Headline {
        let heading = "time to the last node"
        let statistics = snapshot.statistics
        guard !snapshot.hasHiddenValues else {
            return ProtocolState.Headline(
                heading, notes: ["Unknown: only reads show when a hidden value arrives."])
        }
        if hasVerdict && statistics.incompleteCount > 0 {
            return ProtocolState.Headline(
                heading, notes: ["Some values have not reached all nodes."])
        }
        guard let toLastNode = maximum(.lastNode) else {
            return ProtocolState.Headline(
                heading, notes: ["Shown once a value has reached every node."])
        }

        // A histogram of deliveries also counts values that have not reached all nodes, so its
        // maximum can differ from `toLastNode`. The headline then agrees with the histogram.
        if measure == .delivery, let toAnyNode = maximum(.delivery), toAnyNode != toLastNode {
            let time = toAnyNode.numberAndUnit
            let deliveries = statistics.deliveryLatencies.count.groupedWithNoun(
                "delivery", plural: "deliveries")
            return ProtocolState.Headline(
                "max time to a node", time.number, time.unit,
                notes: ["the slowest of \(deliveries)"])
        }

        let time = toLastNode.numberAndUnit
        let completeCount = statistics.propagation.count
        let values = completeCount.groupedWithNoun("value")
        let note =
            snapshot.missingValues.isEmpty
            ? "the slowest of \(values)" : "of the \(values) that reached all"
        return ProtocolState.Headline("max \(heading)", time.number, time.unit, notes: [note])
    }

    /// Returns the largest latency since the last change of settings, as the histogram shows it:
    /// usually the nominal time, but always the measured time if the run `hasVerdict`.
    private func maximum(_ measure: LatencyMeasure) -> TimeSpan? {
        guard let measured = snapshot.statistics.latencies(measure).maximum else { return nil }
        return hasVerdict ? measured : snapshot.roundedToWholeHops(measured)
    }

    /// True if the nodes are real, and their run has been judged.
    private var hasVerdict: Bool { cluster.realNodes?.verdict != nil }
}

extension ClusterSnapshot {
    /// Returns the first arrival at each node, which is all that the histogram counts. A node gets
    /// a value again only after a crash.
    func firstArrivalPerNode(among allArrivals: ValueArrivals) -> ValueArrivals {
        guard disturbances.hasFaults else { return allArrivals }
        var reached = NodeSet()
        var first: [ValueArrivals.Arrival] = []
        first.reserveCapacity(allArrivals.arrivals.count)
        for arrival in allArrivals.arrivals where !reached.contains(arrival.node) {
            reached.insert(arrival.node)
            first.append(arrival)
        }
        return ValueArrivals(of: allArrivals.value, first)
    }
}
