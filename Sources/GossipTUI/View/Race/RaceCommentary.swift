import Drawing
import Engine
import Text

/// The commentary on the current value of a race: which cluster is first, by how much, and why. It
/// never speaks of other values, which are the subject of `RaceStandings`.
///
/// `RaceScreen` writes it after "This value:", as in `heap is first. From n14, it took 5 hops in
/// heap, 6 hops in grid.` The value's spread through all clusters is a `RaceCourse.Heat`.
struct RaceCommentary {
    private let names: [String]
    private let bothOrAll: String
    private let clusters: [ClusterSnapshot]
    private let course: RaceCourse
    private let now: Instant

    /// The short advice for a race in which values have stopped spreading.
    static let repairAdvice = "Try --gossip-mode push."
    private static let minNodesWithMiddle = 5

    init(race: Race, in state: ClusterState) {
        clusters = state.snapshots
        bothOrAll = race.bothOrAll
        course = race.course
        now = state.now
        names = race.names.map(\.quotedIfSeveralWords)
    }

    private var heats: [RaceCourse.Heat] { course.heats }

    // MARK: One cluster

    /// Returns the state of a cluster in one or two words: `first!`, `300 ms later` or, if
    /// `isBrief`, `+300 ms`. It is empty until the cluster has finished and the winner is known.
    func status(of side: Int, isBrief: Bool = false) -> String {
        guard let heat = heats.last else { return "" }
        let leaders = heat.leaders(at: now)
        if leaders.contains(side) { return leaders.count == 1 ? "first!" : "tie" }
        guard !leaders.isEmpty, let lag = lag(of: side, in: heat) else { return "" }
        return isBrief ? "+\(lag)" : "\(lag) later"
    }

    /// Returns how far a cluster finished behind the fastest: in rounds if it took more rounds, and
    /// otherwise in time. Returns nil if the value has not reached all nodes of the cluster.
    private func lag(of side: Int, in heat: RaceCourse.Heat) -> String? {
        let run = heat.runs[side]
        guard let time = run.time, let best = heat.runs.compactMap(\.time).min() else { return nil }

        if let rounds = run.roundCount, let fewest = heat.runs.compactMap(\.roundCount).min(),
            rounds > fewest
        {
            return (rounds - fewest).groupedWithNoun("round")
        }
        return time - best < .milliseconds(1) ? "<1 ms" : (time - best).textWithUnit
    }

    // MARK: The sentence

    var wordings: [String] {
        guard let heat = heats.last else {
            return ["it is about to start in \(bothOrAll).", "Which will finish first?"].abridgments
        }

        // The origin is the same in all clusters.
        let origin = clusters[0].names[heat.origin]
        if heat.isInterrupted {
            let again = "\(origin) will run again."
            return [
                "not counted, because a fault began or ended while it spread. \(again)",
                "interrupted by a fault, and not counted. \(again)", "not counted.",
            ]
        }
        if let stranded = wordingsIfStranded(heat) { return stranded }

        // The wordings of the origin, such as `n12, in the middle of the grid`, and `n12`.
        var places = [origin]
        if let role = role(of: heat.origin) { places.insert("\(origin), \(role)", at: 0) }

        let leaders = heat.leaders(at: now)
        guard !leaders.isEmpty else { return places.map { "it started at \($0)." } }

        let verdict = verdict(leaders: leaders)
        guard heat.isFinishedInAllClusters else {
            let start = [verdict, forecast(for: heat)].abridgments[0]
            return places.map { "\(start) It started at \($0)." } + [start, verdict]
        }
        let comparison = comparison(in: heat, leaders: leaders)
        return places.map { "\(verdict) From \($0), it took \(comparison)." }
            + ["\(verdict) From \(origin): \(comparison).", verdict]
    }

    /// Nil unless the value is stranded in all the unfinished clusters.
    private func wordingsIfStranded(_ heat: RaceCourse.Heat) -> [String]? {
        // A run has a `time` only once the value has reached all its nodes.
        let unfinished = clusters.indices.filter { heat.runs[$0].time == nil }
        let states = unfinished.map { clusters[$0].valueStates.state(of: heat.value) }
        guard let firstState = states.first, states.allSatisfy(\.isStranded) else { return nil }

        // If the states differ, the phrase of `.unknown` fits them all: "has not reached all
        // nodes".
        let commonState = states.allSatisfy { $0 == firstState } ? firstState : .unknown
        let place =
            unfinished.count == names.count ? bothOrAll : unfinished.map { names[$0] }.joinedWithAnd
        let fate = "it \(commonState.verbPhrase()) in \(place)."

        let isRepairable = unfinished.contains { clusters[$0].needsGossip }
        guard isRepairable else { return [fate] }
        return [
            "\(fate) A race with --gossip-mode push sends lost values again.",
            "\(fate) \(Self.repairAdvice)", fate,
        ]
    }

    /// Returns the time that a huge cluster will need for `heat`, since the user may have to wait
    /// for its simulation. Empty for a short time, and if the time cannot be computed.
    private func forecast(for heat: RaceCourse.Heat) -> String {
        guard let worst = course.worstCase, worst.origin == heat.origin,
            worst.time >= .leastInSeconds, !heat.runs[worst.side].isFinished
        else { return "" }

        let cluster = clusters[worst.side]
        guard cluster.floodsAsComputed, cluster.scenario.network.hasSingleMeanLatency else {
            return ""
        }
        return "In \(names[worst.side]), it will take \(worst.time.textWithUnit) (computed)."
    }

    /// Names the clusters that were first, of which there is at least one.
    private func verdict(leaders: [Int]) -> String {
        if leaders.count == names.count { return "a tie." }
        if leaders.count > 1 { return "\(leaders.map { names[$0] }.joinedWithAnd) tie." }
        return "\(names[leaders[0]]) is first."
    }

    /// Returns the words for an origin that is especially bad or good for some cluster; nil for
    /// any other origin.
    private func role(of node: NodeID) -> String? {
        if let worst = course.worstCase, worst.origin == node {
            return "the worst origin for \(names[worst.side])"
        }
        let centredCluster = clusters.first { Self.isInMiddle(node, of: $0) }
        return centredCluster.map { "in the middle of the \($0.topology.title)" }
    }

    /// Returns true if `node` is in the middle of the cluster's topology. Returns false in a tiny
    /// cluster, and if values ignore the links, for example because they go to random nodes.
    private static func isInMiddle(_ node: NodeID, of cluster: ClusterSnapshot) -> Bool {
        let nodeCount = cluster.neighbors.count
        guard nodeCount >= minNodesWithMiddle, !cluster.valuesIgnoreTopology else {
            return false
        }
        return cluster.topology.centralNodes(nodeCount: nodeCount).contains(node)
    }

    // MARK: Why the leader was first

    /// Compares the leader of a finished heat with the next cluster, by the figure that explains
    /// the lead best: `5 hops in heap, 6 hops in grid`. If all clusters tie, all are listed.
    private func comparison(in heat: RaceCourse.Heat, leaders: [Int]) -> String {
        let others = heat.runs.indices.filter { !leaders.contains($0) }
        let runnerUp = others.min { heat.runs[$0].elapsed < heat.runs[$1].elapsed }
        let sides = runnerUp.map { [leaders[0], $0] } ?? leaders
        let runs = sides.map { heat.runs[$0] }

        let gossipsInRounds = sides.contains { clusters[$0].scenario.estimatedGossipTime > .zero }
        let figures: [String] =
            if gossipsInRounds {
                // Hops explain little if values wait for the next round. Give the rounds or times.
                runs.compactMap(\.result)
            } else if let runnerUp {
                Self.decisiveFigures(of: heat.runs[leaders[0]], and: heat.runs[runnerUp])
            } else {
                runs.map { $0.hopCount.groupedWithNoun("hop") }
            }
        return figures.attributed(to: sides.map { names[$0] })
    }

    /// Returns the hops of both runs or their times per hop, whichever favours the leader by the
    /// greater factor.
    private static func decisiveFigures(
        of leader: RaceCourse.Run, and runnerUp: RaceCourse.Run
    ) -> [String] {
        let first = HopFactors(leader)
        let second = HopFactors(runnerUp)

        // This tests `second.count / first.count >= second.milliseconds / first.milliseconds`,
        // multiplied out, so that nothing is divided by zero.
        let leadsByHops = second.count * first.milliseconds >= second.milliseconds * first.count
        if leadsByHops { return [leader, runnerUp].map { $0.hopCount.groupedWithNoun("hop") } }

        // Times per hop that read the same once rounded would explain nothing.
        if first.timeText == second.timeText { return [leader, runnerUp].compactMap(\.result) }
        return ["\(first.timeText) per hop", second.timeText]
    }

    /// The time of a run as a product: its hops, and the mean time of a hop.
    private struct HopFactors {
        let count: Double
        let milliseconds: Double

        init(_ run: RaceCourse.Run) {
            count = Double(max(1, run.hopCount))
            milliseconds = run.elapsed.inMilliseconds / count
        }

        var timeText: String { TimeSpan.microseconds(Int64(milliseconds * 1_000)).textWithUnit }
    }
}
