import Drawing
import Engine
import Text

/// The one result that the map view shows in large digits.
struct MapHeadline {
    let cluster: ClusterState
    let selection: Selection
    /// True if the run ends in a verdict.
    let hasOutcome: Bool

    private var snapshot: ClusterSnapshot { cluster.snapshot }

    /// Returns the headline of the protocol or of a suspicion, or else the time to the last node. A
    /// challenge has the latency that it judges.
    func content(suspicion rumor: RumorView?) -> ProtocolState.Headline {
        if let own = snapshot.protocolState.headline { return own }
        if let rumor { return rumor.headline }

        var headline = valueHeadline ?? judgedHeadline ?? slowestHeadline
        if snapshot.scenario.detectsFailures {
            headline.notes.insert("time to detection: no failure so far", at: 0)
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
        guard selection.followedValue != nil || !snapshot.scenario.workload.isConcurrent,
            let path = cluster.details.finishedArrivals, path.arrivals.count >= snapshot.liveCount
        else { return nil }

        let time = snapshot.nominalDuration(of: path)
        let rounds = snapshot.roundCount(of: path).map { ", \($0.grouped("round"))" } ?? ""
        var headline = ProtocolState.Headline(
            "time to the last node, value \(path.value)", time.reading.number,
            time.reading.unit + rounds, notes: [route(of: path, taking: time)])
        headline.value = path.value
        return headline
    }

    /// Returns `7 hops from n3`, and the longest time so far if that is longer than `time`.
    private func route(of path: ValueArrivals, taking time: TimeSpan) -> String {
        let hops = "\(path.lastHopCount.grouped("hop")) from \(snapshot.label(of: path.origin))"
        guard let longest = longestTime, longest > time, !RaceCourse.areTied(longest, time) else {
            return hops
        }
        return "\(hops); max \(longest.readingText)"
    }

    /// The longest time to the last node since the last change. It is as measured where limits
    /// apply, which count the jitter too.
    private var longestTime: TimeSpan? {
        snapshot.statistics.propagation.maximum.map { hasOutcome ? $0 : snapshot.nominalTime($0) }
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

        let isWhole = snapshot.missingValues.isEmpty || snapshot.phase == .finished
        let note =
            "median \(median.wholeMilliseconds) ms"
            + (isWhole ? "" : "; only values that reached all nodes count")
        let meaning = "A value is stable once no read misses it."
        return ProtocolState.Headline(
            heading, maximum.wholeMilliseconds, "ms", notes: [note, meaning])
    }

    private var slowestHeadline: ProtocolState.Headline {
        let heading = "time to the last node"
        let statistics = snapshot.statistics
        // Some values will never reach every node, as the verdict says.
        if cluster.realNodes?.verdict != nil && statistics.incompleteCount > 0 {
            return ProtocolState.Headline(
                heading, notes: ["Some values have not reached all nodes."])
        }
        guard let time = longestTime?.reading else {
            return ProtocolState.Headline(
                heading, notes: ["Shown once a value has reached every node."])
        }

        let values = statistics.propagation.count.grouped("value")
        let note =
            snapshot.missingValues.isEmpty
            ? "the slowest of \(values)" : "of the \(values) that reached all"
        return ProtocolState.Headline("max \(heading)", time.number, time.unit, notes: [note])
    }
}
