import Drawing
import Engine
import Text

/// The commentary on the current value of a race: which cluster is first, by how much, and why. It
/// never speaks of other values, which are the subject of `RaceStandings`.
///
/// `RaceScreen` writes it after "This value:", as in `heap is first. From n14, it took 5 hops in
/// heap, 6 hops in grid.` A *heat* is one value's spread through all clusters, and has a *run* for
/// each. A *side* is the index of a cluster.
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
        guard !leaders.isEmpty, let lag = lag(of: side, in: heat) else { return "" }
        return isBrief ? "+\(lag)" : "\(lag) later"
    }

    /// Returns the distance behind the best cluster, in rounds if it took more rounds, and
    /// otherwise in time; nil if the value has not reached all its nodes.
    private func lag(of side: Int, in heat: RaceCourse.Heat) -> String? {
        let run = heat.runs[side]
        guard let time = run.time, let best = heat.runs.compactMap(\.time).min() else { return nil }

        if let rounds = run.roundCount, let fewest = heat.runs.compactMap(\.roundCount).min(),
            rounds > fewest
        {
            return (rounds - fewest).grouped("round")
        }
        return time - best < .milliseconds(1) ? "<1 ms" : (time - best).readingText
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
        if let texts = textsIfStranded(heat) { return texts }

        // The origin with its role, if it has one, and without.
        var places = [origin]
        if let role = role(of: heat.origin) { places.insert("\(origin), \(role)", at: 0) }

        let leaders = heat.leaders(at: now)
        guard !leaders.isEmpty else { return places.map { "it started at \($0)." } }

        let verdict = verdict(leaders: leaders)
        guard heat.isOver else {
            return places.map { "\(verdict) It started at \($0)." } + [verdict]
        }
        let comparison = comparison(in: heat, leaders: leaders)
        return places.map { "\(verdict) From \($0), it took \(comparison)." }
            + ["\(verdict) From \(origin): \(comparison).", verdict]
    }

    /// Names the clusters that were first, of which there is at least one.
    private func verdict(leaders: [Int]) -> String {
        if leaders.count == names.count { return "a tie." }
        if leaders.count > 1 { return "\(leaders.map { names[$0] }.conjoined) tie." }
        return "\(names[leaders[0]]) is first."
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
        let runnerUp = others.min { heat.runs[$0].elapsed < heat.runs[$1].elapsed }
        // If all clusters tie, all are listed.
        let sides = runnerUp.map { [leaders[0], $0] } ?? leaders
        let runs = sides.map { heat.runs[$0] }
        func listing(_ figures: [String]) -> String {
            figures.attributed(to: sides.map { names[$0] })
        }

        let results = runs.compactMap(\.result)
        let hasGossip = sides.contains { clusters[$0].scenario.gossipTime > .zero }
        guard !hasGossip else { return listing(results) }

        let hops = runs.map { $0.hopCount.grouped("hop") }
        guard let runnerUp else { return listing(hops) }

        // A time is the number of hops times the time of a hop. The reason for the lead is the
        // factor in which the two clusters differ more. The two ratios are compared by
        // cross-multiplying.
        let first = HopFactors(heat.runs[leaders[0]])
        let second = HopFactors(heat.runs[runnerUp])
        let hopsDifferMore = second.count * first.milliseconds >= second.milliseconds * first.count
        if hopsDifferMore { return listing(hops) }

        guard first.timeText != second.timeText else { return listing(results) }
        return listing(["\(first.timeText) per hop", second.timeText])
    }

    /// The time of a run as a product: its hops, and the mean time of a hop.
    private struct HopFactors {
        let count: Double
        let milliseconds: Double

        init(_ run: RaceCourse.Run) {
            count = Double(max(1, run.hopCount))
            milliseconds = run.elapsed.inMilliseconds / count
        }

        var timeText: String { TimeSpan.microseconds(Int64(milliseconds * 1_000)).readingText }
    }

    /// Returns the forms of the commentary, longest first, if the value is stranded in every
    /// cluster that it has not finished: it has stopped, is blocked, or waits for a repair.
    /// Otherwise returns nil.
    private func textsIfStranded(_ heat: RaceCourse.Heat) -> [String]? {
        let stopped = clusters.indices.filter { heat.runs[$0].time == nil }
        let states = stopped.map { clusters[$0].valueStates.state(of: heat.value) }
        guard let state = states.first, states.allSatisfy(\.isStranded) else { return nil }

        // If the clusters have different reasons, none is named.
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
