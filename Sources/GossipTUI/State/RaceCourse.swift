import Drawing
import Engine
import Formats
import Text

/// The values of a race. They start in all clusters at the same node and the same moment, one after
/// the other. A single value would not be a fair test, because the result depends on where it
/// starts. So each running node is the origin once, which makes a *lap*.
///
/// Each value is a *heat*, which has one *run* in each cluster. A *side* is the index of a cluster.
///
///                           side 0    side 1
///     heat 0, from n0       Run       Run
///     heat 1, from n11      Run       Run
///
/// A heat is *over* once the value has reached every live node of every cluster. If a fault begins
/// or ends before that, the heat is *interrupted*, and does not count. Otherwise it is *scored* as
/// soon as each of its runs has finished or stopped.
///
/// `follow` derives the heats only from the simulations, so that they stay correct after seeking.
/// `RaceMode` starts the values, and `RaceCommentary` describes the results.
struct RaceCourse: Hashable {
    /// One value and its spread through all clusters.
    struct Heat: Hashable {
        let value: ValueID
        let origin: NodeID
        let start: Instant
        /// Entry i is the spread through cluster i.
        fileprivate(set) var runs: [Run]
        /// The time at which a fault began or ended while the value spread; nil if none did.
        fileprivate var interruption: Instant?
    }

    /// The spread of a value through one cluster.
    struct Run: Hashable {
        /// The number of live nodes.
        var nodeCount = 0
        /// The number of live nodes that know the value.
        var holderCount = 0
        /// The time until the last node had the value, rounded as the screen shows it; nil while
        /// some nodes lack the value.
        var time: TimeSpan?
        /// The same time in rounds of gossip; nil if `time` is nil, or if the clusters do not all
        /// work in rounds of the same length.
        var roundCount: Int?
        /// The number of hops on the longest path so far.
        var hopCount = 0
        /// The number of messages that have carried the value so far; nil if it is not known.
        var messageCount: Int?
        /// The time from the start to the latest arrival.
        var latest = TimeSpan.zero
        /// True if some nodes lack the value, and it is not on its way to them.
        var hasStopped = false

        /// True if all live nodes have the value.
        fileprivate var isFinished: Bool { time != nil }

        /// The time to the last node or, until then, to the latest arrival.
        var elapsed: TimeSpan { time ?? latest }

        /// The rounds or else the time to the last node, as text; nil if some nodes lack the value.
        var result: String? { roundCount?.grouped("round") ?? time?.readingText }
    }

    /// The result of a heat.
    enum Outcome: Hashable {
        /// The cluster with this index was first.
        case first(Int)
        case tie
    }

    /// A cluster, and the origin from which its last node is farthest.
    struct WorstCase: Hashable {
        let side: Int
        let origin: NodeID
    }

    /// The time without an arrival after which a value counts as stopped. It applies only if the
    /// engine cannot tell whether the value is still under way.
    static let timeout = TimeSpan.seconds(2)

    /// The heats so far, in order.
    private(set) var heats: [Heat] = []
    /// The cluster whose links make it slowest, and its worst origin; nil if no cluster has links
    /// that lead to every node.
    private(set) var worstCase: WorstCase?

    /// The times at which laps have ended. The results of a finished lap are final: a later fault
    /// does not interrupt its heats.
    var lapEnds: [Instant] = []

    /// Creates the course of a race between `scenarios`.
    init(_ scenarios: [Scenario] = []) {
        var slowest = (time: TimeSpan.zero, hopCount: 0)
        for (side, scenario) in scenarios.enumerated() {
            // The graph predicts the worst origin only if values travel over all of its links.
            let spreading = scenario.broadcastProtocol
            let usesGivenLinks =
                spreading.routing == .given && scenario.protocolFile == nil
                && !spreading.traits.sending.hasMesh
            guard usesGivenLinks else { continue }

            // The slowest flood is the worst case. Between equal times, the diameter decides.
            let profile = FloodProfile(scenario)
            guard let hops = profile.hops, let time = profile.worstLatency,
                (time, hops.diameter) > slowest
            else { continue }
            slowest = (time, hops.diameter)
            worstCase = WorstCase(side: side, origin: hops.longest.origin)
        }
    }

    // MARK: Following the clusters

    /// Updates the heats from all clusters. `arrivals` returns the path of a value on one side.
    mutating func follow(
        _ clusters: [ClusterSnapshot], faults: [FaultLog.Period],
        _ arrivals: (Int, ValueID) -> ValueArrivals?
    ) {
        let now = clusters[0].now
        let valueCount = clusters[0].valueCount

        // After a rewind, forget the values that have not started yet.
        heats.removeAll { $0.value.index >= valueCount }

        // Add a heat for each new value. Its origin and its start are those in the first cluster.
        let firstNew = heats.last.map { $0.value.index + 1 } ?? 0
        let newIndices = firstNew..<max(firstNew, valueCount)
        for value in newIndices.map(ValueID.init) {
            guard let path = arrivals(0, value) else { continue }
            heats.append(
                Heat(
                    value: value, origin: path.origin, start: path.acceptedAt,
                    runs: clusters.map { _ in Run() }))
        }

        // Measure again the heats that are not final.
        for index in heats.indices where heats[index].mayChange(at: now) {
            let wasScored = heats[index].isScored
            measureRuns(ofHeat: index, in: clusters, arrivals)

            // The log of faults forgets old faults, so a known interruption might not be found
            // again. Keep it, unless a rewind has gone back to before it.
            if let known = heats[index].interruption, known <= now { continue }

            // A scored heat has finished or stopped everywhere, so a fault that begins later cannot
            // affect it. But a fault that was there at its start may end, and let the value go on.
            let start = heats[index].start
            let relevantFaults = wasScored ? faults.filter { $0.start <= start } : faults
            heats[index].interruption = interruption(ofHeat: index, by: relevantFaults)
        }
    }

    /// Updates the run of a heat in each cluster that knows the arrivals of its value.
    private mutating func measureRuns(
        ofHeat index: Int, in clusters: [ClusterSnapshot],
        _ arrivals: (Int, ValueID) -> ValueArrivals?
    ) {
        for side in clusters.indices {
            guard let path = arrivals(side, heats[index].value) else { continue }
            var run = measure(heats[index], on: side, along: path, in: clusters[side])
            if run.isFinished, let length = clusters.commonRound {
                run.roundCount = path.round(at: path.acceptedAt + run.latest, length: length)
            }
            heats[index].runs[side] = run
        }
    }

    /// Returns the time at which a fault began during a heat, or at which a fault ended that the
    /// heat had started under; nil if neither happened before all nodes had its value.
    ///
    /// The end of a fault thus interrupts every value of the present lap that started during the
    /// fault and is still incomplete.
    private func interruption(ofHeat index: Int, by faults: [FaultLog.Period]) -> Instant? {
        let heat = heats[index]

        // A value that has stopped may never finish, and any later fault would interrupt its heat.
        // Count a new fault only until the latest arrival or the next heat, whichever is later.
        let nextStart = heats.dropFirst(index + 1).first?.start ?? .distantFuture
        let faultStarts = faults.map(\.start).filter { $0 < max(heat.latest, nextStart) }

        // The ends of the faults that had begun by the start of the heat.
        let faultEnds = faults.filter { $0.start <= heat.start }.map(\.end)

        // Take the earliest of those times at which the heat was running, within its own lap.
        let finish = heat.isOver ? heat.latest : .distantFuture
        let lapEnd = lapEnds.first { $0 > heat.start } ?? .distantFuture
        return (faultStarts + faultEnds)
            .filter { time in heat.start < time && time <= finish && time < lapEnd }
            .min()
    }

    /// Returns the present state of the run of `heat` on one `side`, from the value's arrivals.
    private func measure(
        _ heat: Heat, on side: Int, along path: ValueArrivals, in cluster: ClusterSnapshot
    ) -> Run {
        let previous = heat.runs[side]
        var run = Run()

        // Count the live nodes and the holders, and find the last arrival at a live node.
        var lastArrival = (at: path.acceptedAt, hop: 0)
        let arrivalsByNode = path.latest(nodeCount: cluster.nodeStates.count)
        for (reached, state) in zip(arrivalsByNode, cluster.nodeStates) where state != .down {
            run.nodeCount += 1
            guard let reached else { continue }
            run.holderCount += 1
            run.hopCount = max(run.hopCount, reached.hop)
            if reached.arrival.at > lastArrival.at {
                lastArrival = (reached.arrival.at, reached.hop)
            }
        }
        run.latest = lastArrival.at - path.acceptedAt

        // Decide whether the value has finished or stopped.
        if run.holderCount == run.nodeCount {
            // If the value had stopped, and the nodes that lacked it have crashed since, all live
            // nodes now hold it. Without a new arrival, that does not count as finishing.
            let hasNewArrival = run.latest > previous.latest
            if previous.hasStopped, !hasNewArrival { return previous }
            run.time = cluster.scenario.nominalTime(run.latest, hops: lastArrival.hop)
        } else {
            let state = cluster.valueStates.state(of: heat.value)
            if state == .unknown {
                run.hasStopped = cluster.now >= lastArrival.at + Self.timeout
            } else {
                run.hasStopped = !state.isUnderWay
            }
        }

        // The count of messages is frozen once the run has finished.
        let hadFinished = previous.isFinished && run.isFinished
        run.messageCount = hadFinished ? previous.messageCount : path.messageCount
        return run
    }

    // MARK: Score

    /// Returns true if the times differ by at most a twentieth (5 %) of the longer time. A tie
    /// needs such a margin, because jitter makes even equal paths differ a little.
    static func areTied(_ one: TimeSpan, _ other: TimeSpan) -> Bool {
        let longer = max(one, other)
        let shorter = min(one, other)
        return (longer - shorter) * 20 <= longer
    }

    /// The heats that count in the results.
    var scoredHeats: [Heat] { heats.filter(\.isScored) }

    /// Returns the results of the scored heats, except for values that no cluster has delivered.
    func outcomes(at now: Instant) -> [Outcome] { scoredHeats.compactMap { $0.outcome(at: now) } }

    /// Returns a cluster's slowest run; nil if it has none, or if a value has missed some node.
    func slowestRun(of side: Int) -> Run? {
        let runs = scoredHeats.map { $0.runs[side] }
        guard runs.allSatisfy(\.isFinished) else { return nil }
        // Compare the rounds, if the runs have any, and then the times.
        return runs.max { ($0.roundCount ?? 0, $0.elapsed) < ($1.roundCount ?? 0, $1.elapsed) }
    }
}

extension RaceCourse.Heat {
    /// True if all nodes of all clusters know the value.
    var isOver: Bool { runs.allSatisfy(\.isFinished) }

    /// True if a fault began or ended while the value spread. The result would then depend on the
    /// timing of the fault, so the heat is not counted, and its origin gets another turn.
    var isInterrupted: Bool { interruption != nil }

    /// True if the value has finished or stopped in every cluster, without an interruption.
    var isScored: Bool { !isInterrupted && runs.allSatisfy { $0.isFinished || $0.hasStopped } }

    /// The time of the latest arrival in any cluster.
    var latest: Instant { start + runs.map(\.latest).reduce(.zero, max) }

    /// Returns true unless the heat was over before `now`. After a rewind, a heat that is over may
    /// have arrivals later than `now`, and must be measured again.
    fileprivate func mayChange(at now: Instant) -> Bool { !isOver || latest >= now }

    /// Returns the clusters that were first, within the margin of a tie; empty if that is not
    /// decided yet, or if the heat was interrupted.
    func leaders(at now: Instant) -> [Int] {
        guard !isInterrupted, let best = runs.compactMap(\.time).min() else { return [] }

        // A cluster that has not finished will need at least the time that has passed so far.
        let candidates = runs.indices.filter { side in
            guard !runs[side].hasStopped else { return false }
            let time = runs[side].time ?? max(now - start, runs[side].latest)
            return time <= best || RaceCourse.areTied(time, best)
        }

        // The result is not decided while an unfinished cluster may still tie.
        let isDecided = candidates.allSatisfy { runs[$0].isFinished }
        return isDecided ? candidates : []
    }

    /// Returns the result; nil if the heat has no `leaders`.
    func outcome(at now: Instant) -> RaceCourse.Outcome? {
        let leaders = leaders(at: now)
        guard let leader = leaders.first else { return nil }
        return leaders.count > 1 ? .tie : .first(leader)
    }
}

extension ValueArrivals {
    /// Returns the number of rounds that have begun between the value's start and `instant`.
    func round(at instant: Instant, length: TimeSpan) -> Int {
        let firstRound = acceptedAt.microseconds / length.microseconds
        let lastRound = instant.microseconds / length.microseconds
        return Int(lastRound - firstRound)
    }
}
