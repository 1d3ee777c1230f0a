import Drawing
import Engine
import Formats

/// The values of a race. They start in all clusters at the same node and the same moment, one after
/// the other. A single value would not be a fair test, because the result depends on where it
/// starts. So each running node is the origin once, which makes a *lap*.
///
/// Each value is a *heat*, which has one *run* in each cluster.
///
///                           side 0    side 1
///     heat 0, from n1       Run       Run
///     heat 1, from n12      Run       Run
///
/// A heat is *scored*, and counts in the results, once the value has finished or stopped in every
/// cluster, unless a fault has interrupted it. `Heat` has the exact rules.
///
/// The heats are measured from the simulations. A rewind drops those that have not started yet.
struct RaceCourse: Hashable {
    enum Outcome: Hashable {
        /// The cluster with this index was first.
        case first(Int)
        case tie
    }

    /// The cluster whose topology is predicted to be slowest, and the origin from which a value
    /// needs the most hops there. The race begins at that origin, and the commentary points it out.
    struct WorstCase: Hashable {
        let side: Int
        let origin: NodeID
        /// The predicted time from that origin to the last node.
        let time: TimeSpan
    }

    /// The time without an arrival after which a value counts as stopped. It applies only if the
    /// engine cannot tell whether the value is still under way.
    static let stoppedValueTimeout = TimeSpan.seconds(2)

    private(set) var heats: [Heat] = []
    /// The worst case of this race; nil if no cluster's topology predicts one.
    private(set) var worstCase: WorstCase?

    /// The times at which laps have ended. The results of a finished lap are final: a later fault
    /// does not interrupt its heats.
    private var lapEnds: [Instant] = []

    init(_ scenarios: [Scenario] = []) {
        worstCase = Self.findWorstCase(among: scenarios)
    }

    /// Returns the worst case among the scenarios that use all their links, and are connected.
    private static func findWorstCase(among scenarios: [Scenario]) -> WorstCase? {
        var worstCase: WorstCase?
        var slowest = (time: TimeSpan.zero, diameter: 0)
        for (side, scenario) in scenarios.enumerated() where usesAllLinks(scenario) {
            let profile = FloodProfile(scenario)
            guard let longest = profile.floods.max(by: { $0.hopCount < $1.hopCount }),
                let time = profile.worstLatency
            else { continue }

            // The slowest flood is the worst case. Between equal times, the diameter decides.
            if (time, longest.hopCount) > slowest {
                slowest = (time, longest.hopCount)
                worstCase = WorstCase(side: side, origin: longest.origin, time: time)
            }
        }
        return worstCase
    }

    /// Returns true if values may take any link of the topology, which is then used to predict the
    /// worst origin. Other protocols have their own peers or topology, or use a *mesh*, a subset of
    /// the links. For a protocol from the user's file, it is not known.
    private static func usesAllLinks(_ scenario: Scenario) -> Bool {
        let broadcastProtocol = scenario.broadcastProtocol
        return broadcastProtocol.routing == .scenarioTopology
            && !broadcastProtocol.traits.sending.hasMesh
            && scenario.protocolFile == nil
    }

    // MARK: Following the clusters

    mutating func endLap(at now: Instant) { lapEnds.append(now) }

    /// Forgets the laps that ended after `now`, which a rewind and a new command have undone.
    mutating func forgetLaps(endedAfter now: Instant) { lapEnds.removeAll { $0 > now } }

    /// Updates the heats from all clusters. `arrivalsOnSide` looks up where and when a value has
    /// arrived in one cluster.
    mutating func updateHeats(
        _ clusters: [ClusterSnapshot], faults: [FaultLog.Period],
        _ arrivalsOnSide: (_ side: Int, _ value: ValueID) -> ValueArrivals?
    ) {
        let now = clusters[0].now
        let valueCount = clusters[0].valueCount

        // After a rewind, forget the values that have not started yet.
        heats.removeAll { $0.value.index >= valueCount }

        // Add a heat for each new value. Its origin and its start are those in the first cluster.
        let firstNew = heats.last.map { $0.value.index + 1 } ?? 0
        let isInSeconds = worstCase.map { $0.time >= .leastInSeconds } ?? false
        let newRuns = clusters.map { _ in Run(isInSeconds: isInSeconds) }
        for index in firstNew..<valueCount {
            let value = ValueID(index)
            guard let arrivals = arrivalsOnSide(0, value) else { continue }
            heats.append(Heat(of: value, along: arrivals, runs: newRuns))
        }

        for index in heats.indices where heats[index].mayChange(at: now) {
            let laterEvents = laterEvents(afterHeat: index)
            heats[index].update(from: clusters, faults: faults, laterEvents, arrivalsOnSide)
        }
    }

    private func laterEvents(afterHeat index: Int) -> Heat.LaterEvents {
        let start = heats[index].start
        return Heat.LaterEvents(
            nextHeatStart: heats.dropFirst(index + 1).first?.start ?? .distantFuture,
            lapEnd: lapEnds.first { $0 > start } ?? .distantFuture)
    }

    // MARK: Score

    /// Returns true if the times differ by at most a twentieth (5 %) of the longer time. A tie
    /// needs such a margin, because jitter can make even equal paths differ a little.
    static func areTied(_ one: TimeSpan, _ other: TimeSpan) -> Bool {
        let longer = max(one, other)
        let shorter = min(one, other)
        return (longer - shorter) * 20 <= longer
    }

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

    // MARK: The order of the origins

    /// The number of heats that each origin has had, without those that a fault has interrupted.
    private var turnCounts: [NodeID: Int] {
        Dictionary(heats.filter { !$0.isInterrupted }.map { ($0.origin, 1) }, uniquingKeysWith: +)
    }

    /// Returns the number of complete laps, which is the fewest turns of any running node.
    func lapCount(in cluster: ClusterSnapshot) -> Int {
        guard cluster.nodeStates.contains(.running) else { return 0 }
        // The next origin is a running node with the fewest turns.
        return turnCounts[nextOrigin(in: cluster)] ?? 0
    }

    /// The position of the latest heat in its lap, from 0: the number of other origins that have
    /// already had their turn in that lap.
    ///
    /// For example, after heats from A, B, C, A and B, the counts are A: 2, B: 2 and C: 1. The
    /// latest heat is B's second, so it is in lap 2. Of the others only A has had two turns, so the
    /// place is 1. If a fault has interrupted that heat, B's count is 1, but the lap is still 2.
    var placeInLap: Int {
        guard let heat = heats.last else { return 0 }
        let counts = turnCounts

        let countedTurns = counts[heat.origin] ?? 0
        let lap = heat.isInterrupted ? countedTurns + 1 : countedTurns
        return counts.count { origin, turns in origin != heat.origin && turns >= lap }
    }

    /// Returns the first running node with the fewest turns.
    ///
    /// The order begins with the origin that is expected to be slowest, the `worstCase`, or by
    /// default with n1. It then advances by a fixed stride, and wraps around. With 25 nodes the
    /// stride is 11, which gives n1, n12, n23, n9 and so on.
    func nextOrigin(in cluster: ClusterSnapshot) -> NodeID {
        let nodeCount = cluster.neighbors.count
        let stride = Self.stride(nodeCount: nodeCount)
        let firstOrigin = worstCase?.origin ?? NodeID(1)
        let order = (0..<nodeCount).lazy
            .map { place in NodeID((firstOrigin.index + place * stride) % nodeCount) }
            .filter { cluster.nodeStates[$0.index] == .running }

        let counts = turnCounts
        // A node without a turn has the fewest, so the rest of the order need not be computed.
        if let withoutTurn = order.first(where: { counts[$0] == nil }) { return withoutTurn }

        let withFewestTurns = order.min { counts[$0, default: 0] < counts[$1, default: 0] }
        // The order is empty only if no node is running.
        return withFewestTurns ?? NodeID(0)
    }

    /// Returns the distance between the numbers of successive origins.
    ///
    /// The stride starts just above 41.4 % of the node count. Such a long stride makes the order
    /// jump back and forth across the cluster. It is then raised until it is coprime to the node
    /// count, so that the order visits every node before it repeats any.
    private static func stride(nodeCount: Int) -> Int {
        var stride = nodeCount * 414 / 1_000 + 1
        while stride > 1 && gcd(of: stride, nodeCount) > 1 { stride += 1 }
        return stride
    }

    private static func gcd(of one: Int, _ other: Int) -> Int {
        other == 0 ? one : gcd(of: other, one % other)
    }
}
