import Drawing
import Engine
import Text

/// The one result that the map view shows in large digits, such as `time to the last node, value 4:
/// 600 ms`. This type chooses the result and its words; `MetricsPane` draws it.
struct MapHeadline {
    let cluster: ClusterState
    let selection: Selection
    /// The measure of the histogram below the headline.
    let measure: LatencyMeasure
    /// The room for the heading.
    var columns = Int.max

    private var snapshot: ClusterSnapshot { cluster.snapshot }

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

        var headline = valueHeadline ?? judgedHeadline ?? slowestHeadline
        if snapshot.scenario.detectsFailures {
            let state = snapshot.disturbances.hasFaults ? "nothing detected" : "no failure so far"
            headline.notes.insert("time to detection: \(state)", at: 0)
        }
        return headline
    }

    /// Returns true if the headline is the time that `value` took.
    func isTime(of value: ValueID?) -> Bool {
        snapshot.protocolState.headline == nil && valueHeadline?.value == value
    }

    /// The time of the latest finished value; nil under load, where it would change too fast to
    /// be read, unless the user follows a value.
    private var valueHeadline: ProtocolState.Headline? {
        let isReadable = selection.followedValue != nil || !snapshot.scenario.workload.isUnderLoad
        guard isReadable, !snapshot.hasHiddenValues, let finished = cluster.details.finishedArrivals
        else { return nil }
        let path = snapshot.deliveries(among: finished)
        guard path.arrivals.count >= snapshot.liveCount else { return nil }

        let time = snapshot.nominalDuration(of: path)
        let rounds = snapshot.roundCount(of: path).map { ", \($0.grouped("round"))" } ?? ""
        let heading = "time to the last node, value \(path.value)"
        var headline = ProtocolState.Headline(
            heading.columns <= columns ? heading : "time to last node, value \(path.value)",
            time.reading.number, time.reading.unit + rounds, notes: [route(of: path)])
        if path.arrivals.count < finished.arrivals.count {
            headline.notes.append("Recoveries after a crash do not count.")
        }
        headline.value = path.value
        return headline
    }

    /// Returns the way to the last node, which explains its time: the hops, and any wait for
    /// gossip or another repair.
    private func route(of path: ValueArrivals) -> String {
        let hops = path.lastHopCount.grouped("hop")
        let route = "\(hops) from \(snapshot.label(of: path.origin))"
        guard let last = path.arrivals.last else { return route }
        let steps = path.path(to: last.node, validationTime: .zero)
        let hasRepairStep = steps.contains { $0.arrival.kind != .dissemination }
        guard hasRepairStep else { return route }

        let means = snapshot.scenario.broadcastProtocol.repair == .antiEntropy ? "gossip" : "repair"
        let long = "\(route), and a wait for \(means)"
        return long.columns <= columns ? long : "\(hops) and a wait for \(means)"
    }

    /// Returns the maximum since the last change, as the histogram shows it: a nominal time, or the
    /// measured time once real nodes have a verdict.
    private func maximum(_ measure: LatencyMeasure) -> TimeSpan? {
        let isJudged = cluster.realNodes?.verdict != nil
        return snapshot.statistics.latencies(measure).maximum.map {
            isJudged ? $0 : snapshot.nominalTime($0)
        }
    }

    /// The stable latencies that the challenges judge; nil for any other cluster or load.
    private var judgedHeadline: ProtocolState.Headline? {
        guard ChallengeLimits.areMeant(for: snapshot.scenario) else { return nil }
        let heading = LatencyMeasure.stable.maximumHeadings(from: nil)[0]
        guard let stable = snapshot.stableLatencies, let maximum = stable.maximum,
            let median = stable.quantile(0.5)
        else {
            return ProtocolState.Headline(heading, notes: ["Shown once clients have read a value."])
        }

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
        // A value is hidden if real nodes got it in no message that visibly contains it.
        guard !snapshot.hasHiddenValues else {
            return ProtocolState.Headline(
                heading, notes: ["Unknown: only reads show when a hidden value arrives."])
        }
        // Some values will never reach every node, as the verdict says.
        if cluster.realNodes?.verdict != nil && statistics.incompleteCount > 0 {
            return ProtocolState.Headline(
                heading, notes: ["Some values have not reached all nodes."])
        }
        guard let longest = maximum(.lastNode) else {
            return ProtocolState.Headline(
                heading, notes: ["Shown once a value has reached every node."])
        }

        // A delivery can take longer than any complete value, as to a node that was down.
        if measure == .delivery, let slowest = maximum(.delivery), slowest != longest {
            let deliveries = statistics.deliveries.count.grouped("delivery", plural: "deliveries")
            return ProtocolState.Headline(
                "max time to a node", slowest.reading.number, slowest.reading.unit,
                notes: ["the slowest of \(deliveries)"])
        }

        let time = longest.reading
        let values = statistics.propagation.count.grouped("value")
        let note =
            snapshot.missingValues.isEmpty
            ? "the slowest of \(values)" : "of the \(values) that reached all"
        return ProtocolState.Headline("max \(heading)", time.number, time.unit, notes: [note])
    }
}

extension ClusterSnapshot {
    /// Returns the first arrival at each node, which is all that the histogram counts. A node gets
    /// a value again only after a crash.
    func deliveries(among path: ValueArrivals) -> ValueArrivals {
        guard disturbances.hasFaults else { return path }
        var reached = NodeSet()
        let first = path.arrivals.filter { arrival in
            defer { reached.insert(arrival.node) }
            return !reached.contains(arrival.node)
        }
        return ValueArrivals(of: path.value, first)
    }
}
