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
        /// The time until the last node knew it, as shown; nil if some do not.
        var time: TimeSpan?
        /// The number of rounds until then; nil also unless all clusters have the same rounds.
        var roundCount: Int?
        /// The number of hops on the longest path so far.
        var hopCount = 0
        /// The number of messages that have carried the value so far; nil if it is not known.
        var messageCount: Int?
        /// The time from the start to the latest arrival.
        var latest = TimeSpan.zero
        /// True if some nodes lack the value, and it is not on its way to them.
        var hasStopped = false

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

    /// The time without an arrival after which a value of unknown fate counts as stopped.
    static let timeout = TimeSpan.seconds(2)

    /// The heats so far, in order.
    private(set) var heats: [Heat] = []
    /// The cluster whose links make it slowest, and its worst origin; nil if no cluster has links
    /// that lead to every node.
    private(set) var worstCase: WorstCase?

    /// The times at which laps have ended. No later fault takes a heat out of their results.
    var lapEnds: [Instant] = []

    /// Creates the course of a race between `scenarios`.
    init(_ scenarios: [Scenario] = []) {
        var longest = (time: TimeSpan.zero, hopCount: 0)
        for (side, scenario) in scenarios.enumerated() {
            let spreading = scenario.broadcastProtocol
            let usesGivenLinks =
                spreading.routing == .given && scenario.protocolFile == nil
                && !spreading.traits.sending.hasMesh
            guard usesGivenLinks else { continue }

            // The slowest flood is the worst case. Between equal times, the diameter decides.
            let profile = FloodProfile(scenario)
            guard let hops = profile.hops, let time = profile.worstLatency,
                (time, hops.diameter) > longest
            else { continue }
            longest = (time, hops.diameter)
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

        // Add a heat for each new value.
        let firstNew = (heats.last?.value.index ?? -1) + 1
        for value in (firstNew..<max(firstNew, valueCount)).map(ValueID.init) {
            guard let path = arrivals(0, value) else { continue }
            heats.append(
                Heat(
                    value: value, origin: path.origin, start: path.acceptedAt,
                    runs: clusters.map { _ in Run() }))
        }

        // Measure again the heats that are not final.
        for index in heats.indices where heats[index].mayChange(at: now) {
            let wasScored = heats[index].isScored
            for side in clusters.indices {
                guard let path = arrivals(side, heats[index].value) else { continue }
                var run = measure(heats[index], on: side, along: path, in: clusters[side])
                if run.time != nil, let length = clusters.commonRound {
                    run.roundCount = path.round(at: path.acceptedAt + run.latest, length: length)
                }
                heats[index].runs[side] = run
            }

            // The log forgets old faults, so an interruption stays unless a rewind has undone it.
            if let known = heats[index].interruption, known <= now { continue }

            // A new fault does not concern a value that has already stopped.
            let start = heats[index].start
            let relevantFaults = wasScored ? faults.filter { $0.start <= start } : faults
            heats[index].interruption = interruption(ofHeat: index, by: relevantFaults)
        }
    }

    /// Returns the time at which a fault began during a heat, or at which a fault ended that the
    /// heat had started under; nil if neither happened before all nodes had its value.
    ///
    /// The end of a fault thus interrupts every value of the present lap that started during the
    /// fault and is still incomplete.
    private func interruption(ofHeat index: Int, by faults: [FaultLog.Period]) -> Instant? {
        let heat = heats[index]

        // A fault that begins after the latest arrival counts only until the next heat starts.
        let nextStart = heats.dropFirst(index + 1).first?.start ?? .distantFuture
        let faultStarts = faults.map(\.start).filter { $0 < max(heat.latest, nextStart) }
        let faultEnds = faults.filter { $0.start <= heat.start }.map(\.end)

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
            // The crash of the last nodes that lack a value does not deliver it.
            if previous.hasStopped, run.latest <= previous.latest { return previous }
            run.time = cluster.scenario.nominalTime(run.latest, hops: lastArrival.hop)
        } else {
            let state = cluster.valueStates.state(of: heat.value)
            run.hasStopped =
                state == .unknown ? cluster.now >= lastArrival.at + Self.timeout : !state.isUnderWay
        }

        // The count of messages is frozen once the run has finished.
        let wasOver = previous.time != nil && run.time != nil
        run.messageCount = wasOver ? previous.messageCount : path.messageCount
        return run
    }

    // MARK: Score

    /// Returns true if the times differ by at most 5 %, which allows for jitter.
    ///
    /// A tie needs a margin, because no message is exactly on time.
    static func areTied(_ one: TimeSpan, _ other: TimeSpan) -> Bool {
        let difference = one < other ? other - one : one - other
        return difference * 20 <= max(one, other)
    }

    /// The heats that count in the results.
    var scoredHeats: [Heat] { heats.filter(\.isScored) }

    /// Returns the results of the scored heats, except for values that no cluster has delivered.
    func outcomes(at now: Instant) -> [Outcome] { scoredHeats.compactMap { $0.outcome(at: now) } }

    /// Returns a cluster's slowest run; nil if it has none, or if a value has missed some node.
    func slowestRun(of side: Int) -> Run? {
        let runs = scoredHeats.map { $0.runs[side] }
        guard runs.allSatisfy({ $0.time != nil }) else { return nil }
        return runs.max { ($0.roundCount ?? 0, $0.elapsed) < ($1.roundCount ?? 0, $1.elapsed) }
    }
}

extension RaceCourse.Heat {
    /// True if all nodes of all clusters know the value.
    var isOver: Bool { runs.allSatisfy { $0.time != nil } }

    /// True if a fault began or ended while the value spread. Its timing then decides the heat. The
    /// heat is not counted, and its origin runs again.
    var isInterrupted: Bool { interruption != nil }

    /// True if the value has finished or stopped in every cluster, without an interruption.
    var isScored: Bool { !isInterrupted && runs.allSatisfy { $0.time != nil || $0.hasStopped } }

    /// The time of the latest arrival in any cluster.
    var latest: Instant { start + runs.map(\.latest).reduce(.zero, max) }

    /// True unless the heat was over before `now`.
    fileprivate func mayChange(at now: Instant) -> Bool { !isOver || latest >= now }

    /// Returns the clusters that were first, within the margin of a tie; empty if that is open.
    func leaders(at now: Instant) -> [Int] {
        guard !isInterrupted, let best = runs.compactMap(\.time).min() else { return [] }

        // A cluster that has not finished will need at least the time that has passed so far.
        let candidates = runs.indices.filter { side in
            guard !runs[side].hasStopped else { return false }
            let time = runs[side].time ?? max(now - start, runs[side].latest)
            return time <= best || RaceCourse.areTied(time, best)
        }

        // The result is open while an unfinished cluster may still tie.
        let isDecided = candidates.allSatisfy { runs[$0].time != nil }
        return isDecided ? candidates : []
    }

    /// Returns the result; nil if it is open.
    func outcome(at now: Instant) -> RaceCourse.Outcome? {
        let leaders = leaders(at: now)
        return leaders.count > 1 ? .tie : leaders.first.map(RaceCourse.Outcome.first)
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
