import Drawing
import Engine
import Text

/// The one result that the map view shows in large digits.
extension DashboardState {
    /// The protocol's headline or, if it has none, the time to the last node.
    var headline: ProtocolState.Headline {
        if let own = snapshot.protocolState.headline { return own }
        if let rumor = suspicionView?.rumor { return rumor.headline }
        var headline = valueHeadline ?? slowestHeadline
        if snapshot.scenario.detectsFailures {
            headline.notes.insert("time to detection: no failure so far", at: 0)
        }
        return headline
    }

    /// Returns true if the headline is the time that `value` took.
    func hasTimeAsHeadline(of value: ValueID?) -> Bool {
        snapshot.protocolState.headline == nil && valueHeadline?.value == value
    }

    /// The time of the latest finished value; nil under load, where it would change too fast to
    /// be read, unless the user follows a value.
    private var valueHeadline: ProtocolState.Headline? {
        guard selectedValue != nil || !snapshot.scenario.workload.isConcurrent,
            let path = details.finishedArrivals,
            path.arrivals.count >= snapshot.liveCount
        else { return nil }
        let time = path.nominalDuration(in: snapshot.scenario)
        let notes = [comparison(with: time, of: path), route(of: path, taking: time)]
        var headline = ProtocolState.Headline(
            "time to the last node, value \(path.value)", time.reading.number, time.reading.unit,
            notes: notes.compactMap(\.self))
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

    /// The time that the shown value would take with the settings before the latest change; nil
    /// after a change to another topology, which is compared from all origins instead.
    private var previousTime: String? {
        guard let previous = comparedCluster,
            previous.scenario.overlay.base == snapshot.scenario.overlay.base
        else { return nil }
        return previous.times[1].map { "\(previous.words) would take \($0.readingText)" }
    }

    /// Returns `previousTime` if it is about the origin of `path`, unless anti-entropy made that
    /// value clearly faster, so that its time says little about the settings.
    private func comparison(with time: TimeSpan, of path: ValueArrivals) -> String? {
        guard let previous = comparedCluster, previous.origin == path.origin else { return nil }
        // With batches, the time also depends on the moment at which a value begins.
        let isEager = snapshot.scenario.broadcastProtocol.batching == .eager
        guard snapshot.scenario.broadcastProtocol.repair?.scope == .allValues,
            let usual = previous.times[0], time * 20 < usual * (isEager ? 19 : 16),
            path.arrivals.contains(where: { $0.kind.map { $0 != .dissemination } ?? false })
        else { return previousTime }
        return "anti-entropy took a short cut"
    }

    /// The longest time to the last node since the last change. It is as measured where limits
    /// apply, which count the jitter too.
    private var longestTime: TimeSpan? {
        snapshot.statistics.propagation.maximum.map {
            hasOutcome ? $0 : snapshot.nominalTime($0)
        }
    }

    private var slowestHeadline: ProtocolState.Headline {
        let (heading, statistics) = ("time to the last node", snapshot.statistics)
        // Some values will never reach every node, as the verdict says.
        if realNodes?.verdict != nil && statistics.incompleteCount > 0 {
            return ProtocolState.Headline(
                heading, notes: ["Some values have not reached all nodes."])
        }
        guard let time = longestTime?.reading else {
            let notes = ["Shown once a value has reached every node.", previousTime]
            return ProtocolState.Headline(heading, notes: notes.compactMap(\.self))
        }
        let values = statistics.propagation.count.grouped("value")
        let note =
            snapshot.missingValues.isEmpty
            ? "the slowest of \(values)" : "of the \(values) that reached all"
        return ProtocolState.Headline(
            "max \(heading)", time.number, time.unit,
            notes: [previousTime, note].compactMap(\.self))
    }
}
