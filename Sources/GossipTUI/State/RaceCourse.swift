import Drawing
import Engine
import Formats
import Text

/// The values of a race. They start in all clusters at the same node and the same moment, one after
/// the other. A single value would not be a fair test, because the result depends on where it
/// starts. So each running node is the origin once, which makes a *lap*.
///
/// It is derived only from the runs, so that it stays correct after seeking.
struct RaceCourse: Hashable {
    /// One value and its spread through all clusters.
    struct Heat: Hashable {
        let value: ValueID
        let origin: NodeID
        let start: Instant
        fileprivate(set) var runs: [Run]
        /// The time at which a fault began or ended while the value spread; nil if none did.
        fileprivate var interruption: Instant?
    }

    /// The spread of a value through one cluster.
    struct Run: Hashable {
        /// The number of live nodes, and of those that know the value.
        var nodeCount = 0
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
        for (side, scenario) in scenarios.enumerated()
        where scenario.broadcastProtocol.routing == .given && scenario.protocolFile == nil
            && !scenario.broadcastProtocol.traits.sending.hasMesh
        {
            let profile = FloodProfile(scenario)
            guard let hops = profile.hops, let time = profile.worstLatency,
                (time, hops.diameter) > longest
            else { continue }
            longest = (time, hops.diameter)
            worstCase = WorstCase(side: side, origin: hops.longest.origin)
        }
    }

    /// Updates the heats from all clusters. `arrivals` returns the path of a value on one side.
    mutating func follow(
        _ clusters: [ClusterSnapshot], faults: [FaultLog.Period],
        _ arrivals: (Int, ValueID) -> ValueArrivals?
    ) {
        let count = clusters[0].valueCount
        heats.removeAll { $0.value.index >= count }
        let first = (heats.last?.value.index ?? -1) + 1
        for value in (first..<max(first, count)).map(ValueID.init) {
            guard let path = arrivals(0, value) else { continue }
            heats.append(
                Heat(
                    value: value, origin: path.origin, start: path.acceptedAt,
                    runs: clusters.map { _ in Run() }))
        }
        for index in heats.indices where heats[index].mayChange(at: clusters[0].now) {
            let wasScored = heats[index].isScored
            for side in clusters.indices {
                guard let path = arrivals(side, heats[index].value) else { continue }
                var run = run(of: path, in: clusters[side], heats[index], side)
                if run.time != nil, let length = clusters.commonRound {
                    run.roundCount = path.round(at: path.acceptedAt + run.latest, length: length)
                }
                heats[index].runs[side] = run
            }
            // The log forgets old faults.
            let known = heats[index].interruption.flatMap { $0 <= clusters[0].now ? $0 : nil }
            let start = heats[index].start
            // A new fault does not concern a value that has already stopped.
            let concerning = wasScored ? faults.filter { $0.start <= start } : faults
            heats[index].interruption = known ?? interruption(ofHeat: index, by: concerning)
        }
    }

    /// Returns the time at which a fault began during a heat, or at which a fault ended that the
    /// heat had started under; nil if neither happened before all nodes had its value.
    ///
    /// The end of a fault thus interrupts every value of the present lap that started during the
    /// fault and is still incomplete.
    private func interruption(ofHeat index: Int, by faults: [FaultLog.Period]) -> Instant? {
        let heat = heats[index]
        let finish = heat.isOver ? heat.latest : .distantFuture
        let lapEnd = lapEnds.first { $0 > heat.start } ?? .distantFuture
        let nextStart = heats.dropFirst(index + 1).first?.start ?? .distantFuture
        let starts = faults.map(\.start).filter { $0 < max(heat.latest, nextStart) }
        let ends = faults.filter { $0.start <= heat.start }.map(\.end)
        return (starts + ends).filter { heat.start < $0 && $0 <= finish && $0 < lapEnd }.min()
    }

    private func run(
        of path: ValueArrivals, in cluster: ClusterSnapshot, _ heat: Heat, _ side: Int
    ) -> Run {
        let previous = heat.runs[side]
        var run = Run()
        var last = (at: path.acceptedAt, hop: 0)
        for (latest, state) in zip(
            path.latest(nodeCount: cluster.nodeStates.count), cluster.nodeStates)
        where state != .down {
            run.nodeCount += 1
            guard let latest else { continue }
            run.holderCount += 1
            run.hopCount = max(run.hopCount, latest.hop)
            if latest.arrival.at > last.at { last = (latest.arrival.at, latest.hop) }
        }
        run.latest = last.at - path.acceptedAt
        if run.holderCount == run.nodeCount {
            // The crash of the last nodes that lack a value does not deliver it.
            if previous.hasStopped, run.latest <= previous.latest { return previous }
            run.time = cluster.scenario.nominalTime(run.latest, hops: last.hop)
        } else {
            let state = cluster.valueStates.state(of: heat.value)
            run.hasStopped =
                state == .unknown ? cluster.now >= last.at + Self.timeout : !state.isUnderWay
        }
        let wasOver = previous.time != nil && run.time != nil
        run.messageCount = wasOver ? previous.messageCount : path.messageCount
        return run
    }

    // MARK: Score

    /// Returns true if the times differ by at most 5 %, which allows for jitter.
    ///
    /// A tie needs a margin, because no message is exactly on time.
    static func areTied(_ one: TimeSpan, _ other: TimeSpan) -> Bool {
        (one < other ? other - one : one - other) * 20 <= max(one, other)
    }

    /// The heats that count in the results.
    var scoredHeats: [Heat] { heats.filter(\.isScored) }

    /// Returns the results of those heats, except for values that no cluster has delivered.
    func outcomes(at now: Instant) -> [Outcome] { scoredHeats.compactMap { $0.outcome(at: now) } }

    /// Returns a cluster's slowest run; nil if it has none, or if a value has missed some node.
    func slowestRun(of side: Int) -> Run? {
        let runs = scoredHeats.map { $0.runs[side] }
        guard runs.allSatisfy({ $0.time != nil }) else { return nil }
        return runs.max { ($0.roundCount ?? 0, $0.elapsed) < ($1.roundCount ?? 0, $1.elapsed) }
    }

    // MARK: Origins

    /// The number of heats that each origin has had, without the interrupted ones.
    private var turnCounts: [NodeID: Int] {
        Dictionary(heats.filter { !$0.isInterrupted }.map { ($0.origin, 1) }, uniquingKeysWith: +)
    }

    /// Returns the number of laps: the turns that every running node has had as the origin.
    func lapCount(in cluster: ClusterSnapshot) -> Int {
        guard cluster.nodeStates.contains(.running) else { return 0 }
        return turnCounts[nextOrigin(in: cluster)] ?? 0
    }

    /// The number of origins before the latest that have had their turn in its lap.
    var placeInLap: Int {
        guard let heat = heats.last else { return 0 }
        let counts = turnCounts
        let lap = (counts[heat.origin] ?? 0) + (heat.isInterrupted ? 1 : 0)
        return counts.count { $0.key != heat.origin && $0.value >= lap }
    }

    /// Returns the first running node with the fewest turns. The order begins with the worst case,
    /// and jumps back and forth across the cluster by a stride coprime to the node count.
    func nextOrigin(in cluster: ClusterSnapshot) -> NodeID {
        let nodeCount = cluster.neighbors.count
        var step = nodeCount * 414 / 1_000 + 1
        while step > 1 && Self.gcd(of: step, nodeCount) > 1 { step += 1 }
        let first = worstCase?.origin.index ?? 1
        let order = (0..<nodeCount).lazy.map { [step] in NodeID((first + $0 * step) % nodeCount) }
            .filter { cluster.nodeStates[$0.index] == .running }

        let counts = turnCounts
        return order.first { counts[$0] == nil }
            ?? order.min { counts[$0, default: 0] < counts[$1, default: 0] } ?? NodeID(0)
    }

    private static func gcd(of one: Int, _ other: Int) -> Int {
        other == 0 ? one : gcd(of: other, one % other)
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
        let close = runs.indices.filter { side in
            guard !runs[side].hasStopped else { return false }
            let time = runs[side].time ?? max(now - start, runs[side].latest)
            return time <= best || RaceCourse.areTied(time, best)
        }
        return close.allSatisfy { runs[$0].time != nil } ? close : []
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
        Int(
            instant.microseconds / length.microseconds - acceptedAt.microseconds
                / length.microseconds)
    }
}
