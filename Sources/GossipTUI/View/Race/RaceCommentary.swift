import Drawing
import Engine
import Text

/// The commentary on the current value of a race: which cluster is first, by how much, and why. It
/// never speaks of other values, which are the subject of `RaceStandings`.
struct RaceCommentary {
    private let names: [String]
    /// `both` or `all`.
    private let everyone: String
    private let clusters: [ClusterSnapshot]
    private let course: RaceCourse
    private let now: Instant

    static let repairAdvice = "Try --gossip-mode push."

    init(race: Race, in cluster: ClusterState) {
        clusters = cluster.snapshots
        everyone = race.everyone
        course = race.course
        now = cluster.now
        names = race.names.map(\.inSentence)
    }

    private var heats: [RaceCourse.Heat] { course.heats }

    // MARK: One cluster

    /// Returns the state of a cluster in one or two words: `first!`, `300 ms later` or, if
    /// `isBrief`, `+300 ms`. It is empty while the value spreads.
    func status(of side: Int, isBrief: Bool = false) -> String {
        guard let heat = heats.last else { return "" }
        let leaders = heat.leaders(at: now)
        if leaders.contains(side) { return leaders.count == 1 ? "first!" : "tie" }
        guard let time = heat.runs[side].time else { return "" }
        guard !leaders.isEmpty, let best = heat.runs.compactMap(\.time).min() else { return "" }
        var lag = time - best < .milliseconds(1) ? "<1 ms" : (time - best).readingText
        if let count = heat.runs[side].roundCount,
            let fewest = heat.runs.compactMap(\.roundCount).min(),
            count > fewest
        {
            lag = (count - fewest).grouped("round")
        }
        return isBrief ? "+\(lag)" : "\(lag) later"
    }

    // MARK: The sentence

    /// The forms of the commentary, longest first.
    var texts: [String] {
        guard let heat = heats.last else {
            return ["it is about to start in \(everyone).", "Which will finish first?"].abridgments
        }
        let origin = clusters[0].names[heat.origin]
        if heat.isInterrupted {
            let again = "\(origin) will run again."
            return [
                "not counted, because a fault began or ended while it spread. \(again)",
                "interrupted by a fault, and not counted. \(again)", "not counted.",
            ]
        }
        if let stop = stop(of: heat) { return stop }

        let places = [role(of: heat.origin).map { "\(origin), \($0)" }, origin].compactMap(\.self)
        let leaders = heat.leaders(at: now)
        guard let leader = leaders.first else { return places.map { "it started at \($0)." } }

        var verdict = "\(names[leader]) is first."
        if leaders.count == names.count {
            verdict = "a tie."
        } else if leaders.count > 1 {
            verdict = "\(leaders.map { names[$0] }.conjoined) tie."
        }
        guard heat.isOver else {
            return places.map { "\(verdict) It started at \($0)." } + [verdict]
        }
        let comparison = comparison(in: heat, leaders: leaders)
        return places.map { "\(verdict) From \($0), it took \(comparison)." }
            + ["\(verdict) From \(origin): \(comparison).", verdict]
    }

    /// Returns the significance of an origin in some cluster; nil if it has none.
    private func role(of node: NodeID) -> String? {
        if let worst = course.worstCase, worst.origin == node {
            return "the worst origin for \(names[worst.side])"
        }
        let cluster = clusters.first {
            $0.neighbors.count > 4 && !$0.ignoresLinks
                && $0.overlay.middle(nodeCount: $0.neighbors.count).contains(node)
        }
        return cluster.map { "in the middle of the \($0.overlay.title)" }
    }

    /// Compares the leader of a finished heat with the next cluster: by its hops, by the time of a
    /// hop or, if gossip makes paths meaningless, by its result.
    private func comparison(in heat: RaceCourse.Heat, leaders: [Int]) -> String {
        let others = heat.runs.indices.filter { !leaders.contains($0) }
        let next = others.min { heat.runs[$0].elapsed < heat.runs[$1].elapsed }
        let sides = next.map { [leaders[0], $0] } ?? leaders
        let runs = sides.map { heat.runs[$0] }
        func listing(_ figures: [String]) -> String {
            figures.attributed(to: sides.map { names[$0] })
        }

        let hasGossip = sides.contains { clusters[$0].scenario.gossipTime > .zero }
        guard !hasGossip else { return listing(runs.compactMap(\.result)) }

        let hopCounts = runs.map { Double(max(1, $0.hopCount)) }
        let hopTimes = zip(runs, hopCounts).map { $0.elapsed.inMilliseconds / $1 }
        // The larger factor is the reason.
        if next == nil || hopCounts[1] * hopTimes[0] >= hopTimes[1] * hopCounts[0] {
            return listing(runs.map { $0.hopCount.grouped("hop") })
        }
        let times = hopTimes.map { TimeSpan.microseconds(Int64($0 * 1_000)).readingText }
        guard times[0] != times[1] else { return listing(runs.compactMap(\.result)) }
        return listing(["\(times[0]) per hop", times[1]])
    }

    /// Returns the reason why a value is stranded, longest first; nil if it has reached every node
    /// or still can.
    private func stop(of heat: RaceCourse.Heat) -> [String]? {
        let stopped = clusters.indices.filter { heat.runs[$0].time == nil }
        let states = stopped.map { clusters[$0].valueStates.state(of: heat.value) }
        guard let state = states.first, states.allSatisfy(\.isStranded) else { return nil }

        let predicate = (states.allSatisfy { $0 == state } ? state : .unknown).predicate()
        let place =
            stopped.count == names.count ? everyone : stopped.map { names[$0] }.conjoined
        let fate = "it \(predicate) in \(place)."
        guard stopped.contains(where: { clusters[$0].repairAdvice != nil }) else { return [fate] }
        return [
            "\(fate) A race with --gossip-mode push sends lost values again.",
            "\(fate) \(Self.repairAdvice)", fate,
        ]
    }
}
