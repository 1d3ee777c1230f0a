import Drawing
import Engine
import Formats
import Text

/// The commentary on a race: which cluster is first, by how much, and why. All numbers come from
/// the runs.
struct RaceCommentary {
    private let names: [String]
    /// `both` or `all`.
    private let everyone: String
    private let clusters: [ClusterSnapshot]
    private let course: RaceCourse
    private let now: Instant
    /// The results so far.
    let outcomes: [RaceCourse.Outcome]

    /// Creates the commentary on `race`, whose first cluster is `own`.
    init(race: Race, own: ClusterSnapshot) {
        clusters = [own] + race.rivals
        everyone = race.everyone
        course = race.course
        now = race.rivals.reduce(own.now) { max($0, $1.now) }
        outcomes = race.course.outcomes(at: now)
        names = race.names.map(\.inSentence)
    }

    private var heats: [RaceCourse.Heat] { course.heats }

    // MARK: One cluster

    /// Returns the state of a cluster in one or two words: `first!`, `300 ms later`; empty
    /// while its value spreads.
    func status(of side: Int) -> String {
        guard let heat = heats.last else { return "" }
        let leaders = heat.leaders(at: now)
        if leaders.contains(side) { return leaders.count == 1 ? "first!" : "tie" }
        guard let time = heat.runs[side].time else { return "" }
        guard !leaders.isEmpty, let best = heat.runs.compactMap(\.time).min() else { return "" }
        if let count = heat.runs[side].roundCount,
            let fewest = heat.runs.compactMap(\.roundCount).min(),
            count > fewest
        {
            return "\((count - fewest).grouped("round")) later"
        }
        return "\((time - best).readingText) later"
    }

    // MARK: The sentence

    /// Returns the most important facts at the moment: as many whole sentences as fit into `area`.
    /// Without `hasTimes`, they leave out the worst times, which the screen shows elsewhere.
    func sentence(hasTimes: Bool, fitting area: Rect) -> String {
        let sentences = sentences(hasTimes: hasTimes).filter { !$0.isEmpty }
        let choices = sentences.indices.reversed().map { sentences[...$0].joined(separator: " ") }
        return choices.first { text in
            text.wrapped(to: max(1, area.columns), style: .metric).count <= area.rows
        } ?? ""
    }

    private func sentences(hasTimes: Bool) -> [String] {
        let question = "Which cluster will finish first?"
        guard let heat = heats.last else {
            return ["The same value is about to start in \(everyone).", question]
        }
        if heat.isInterrupted {
            return [
                "This round is not scored: the cut came while the value spread.",
                "A message already under way can still arrive.", stop(of: heat) ?? "",
            ]
        }
        if let stop = stop(of: heat) { return [stop, repairAdvice] }
        if repairAdvice.isEmpty, let upset = upset(in: heat) { return [upset] }
        let origin = clusters[0].names[heat.origin]
        var start = "The value started at \(origin) in \(everyone)."
        if let worst = course.worstCase, worst.origin == heat.origin {
            start = "The value started at \(origin), the worst origin for \(names[worst.side])."
        }
        if let summary = summary(hasTimes: hasTimes) { return summary + [start] }
        guard case .first(let side)? = heat.outcome(at: now) else { return [start, question] }
        return ["\(names[side]) is first.", start]
    }

    /// The way to repair lost values; empty if there are none, or if all clusters repair them.
    private var repairAdvice: String {
        clusters.contains { $0.repairAdvice != nil }
            ? "A race with --gossip-mode push would repair that." : ""
    }

    /// Each cluster's slowest run among the finished heats; nil before the first result.
    private var slowest: [RaceCourse.Run]? {
        heats.contains { $0.isOver && !$0.isInterrupted }
            ? clusters.indices.compactMap(course.slowestRun) : nil
    }

    /// The clusters by their maximum latency, lowest first; empty until a heat has finished.
    private var ranking: [Int] {
        guard let runs = slowest else { return [] }
        return runs.indices.sorted { (runs[$0].elapsed, $0) < (runs[$1].elapsed, $1) }
    }

    /// The first cluster whose maximum latency is clearly above the lowest; nil for a tie.
    private var slower: Int? {
        guard let runs = slowest, let best = ranking.first else { return nil }
        return ranking.first { !RaceCourse.areTied(runs[$0].elapsed, runs[best].elapsed) }
    }

    /// Returns the clusters' worst times and the reason for the lead; nil before any result.
    private func summary(hasTimes: Bool) -> [String]? {
        let counts = clusters.indices.map(course.incompleteCount)
        if counts.contains(where: { $0 > 0 }) {
            let list = zip(names, counts).map { "\($0) \($1)" }.joined(separator: ", ")
            return ["Earlier values that some nodes still lack: \(list).", repairAdvice]
        }
        guard let runs = slowest, let best = ranking.first, let last = ranking.last else {
            return nil
        }
        guard let slower else {
            let time = hasTimes ? ": \(runs[last].result ?? "") at worst" : " at worst"
            return ["\(runs.count == 2 ? "Both" : "All") are equally fast\(time)."]
        }
        let times = ranking.map { "\(names[$0]) \(runs[$0].result ?? "")" }
        let result =
            hasTimes
            ? "Worst so far: \(times.joined(separator: ", "))."
            : "\(names[best]) reaches the last node sooner."
        return [result, gossipReason(best, slower) ?? reason(runs[best], runs[slower])]
    }

    /// Returns the reason why the cluster `better` is faster if gossip alone spreads the values of
    /// either cluster, so that paths explain nothing; otherwise nil.
    private func gossipReason(_ better: Int, _ worse: Int) -> String? {
        let modes = [better, worse].map { BareWord.name(of: clusters[$0].scenario) }
        switch (modes[0], modes[1]) {
        case (nil, nil): return nil
        case (nil, _): return "Gossip waits for the next round at every hop."
        case ("pull", "push"): return "Push must hit the last nodes by chance; with pull they ask."
        case ("push-pull", "push"), ("push-pull", "pull"):
            return "With push-pull, every exchange works in both directions."
        default: return ""
        }
    }

    /// Returns the reason why `better` was faster: fewer hops, or faster hops.
    private func reason(_ better: RaceCourse.Run, _ worse: RaceCourse.Run) -> String {
        let hops = (Double(max(1, better.hopCount)), Double(max(1, worse.hopCount)))
        let times = (better.elapsed.inSeconds, worse.elapsed.inSeconds)
        // The larger factor is the reason.
        if hops.1 / hops.0 >= (times.1 / hops.1) / (times.0 / hops.0) {
            return "The path to the farthest node is shorter: "
                + "\(better.hopCount.grouped("hop")) instead of \(worse.hopCount)."
        }
        let perHop = [times.0 / hops.0, times.1 / hops.1].map {
            TimeSpan.milliseconds(Int64(($0 * 1_000).rounded())).readingText
        }
        return "A hop takes less time: \(perHop[0]) instead of \(perHop[1])."
    }

    /// Returns a remark if the usually slower cluster won this heat; otherwise nil.
    private func upset(in heat: RaceCourse.Heat) -> String? {
        guard case .first(let side)? = heat.outcome(at: now), side == slower,
            let usual = ranking.first, names.count == 2
        else { return nil }
        let topology = clusters[side].overlay.title
        let location =
            isInMiddle(heat.origin, of: side) ? ", in the middle of the \(topology)," : ""
        let (better, worse) = (heat.runs[side], heat.runs[usual])
        let start = "From \(clusters[0].names[heat.origin])\(location) \(names[side]) is first"
        guard heat.isOver else { return start + "." }
        let hops =
            better.hopCount < worse.hopCount && gossipReason(side, usual) == nil
            ? ": \(better.hopCount.grouped("hop")) instead of \(worse.hopCount)" : ""
        return "\(start) by \((worse.elapsed - better.elapsed).readingText)\(hops)."
    }

    /// `grid only from its middle` if the slower cluster won only heats that started in its middle.
    var upsets: String? {
        guard let slower else { return nil }
        let origins = heats.filter { $0.outcome(at: now) == .first(slower) }.map(\.origin)
        guard !origins.isEmpty, origins.allSatisfy({ isInMiddle($0, of: slower) }) else {
            return nil
        }
        return "\(names[slower]) only from its middle"
    }

    private func isInMiddle(_ node: NodeID, of side: Int) -> Bool {
        guard !clusters[side].ignoresLinks else { return false }
        return clusters[side].overlay.middle(nodeCount: clusters[side].neighbors.count)
            .contains(node)
    }

    /// Returns the reason why a value is stranded; nil if it has reached every node or still can.
    private func stop(of heat: RaceCourse.Heat) -> String? {
        let stopped = clusters.indices.filter { heat.runs[$0].time == nil }
        let states = stopped.map { clusters[$0].valueStates.state(of: heat.value) }
        guard let state = states.first, states.allSatisfy(\.isStranded) else { return nil }
        let counts = stopped.map { side in
            "\(heat.runs[side].holderCount) of \(heat.runs[side].nodeCount) nodes know it in "
                + names[side]
        }
        let predicate = (states.allSatisfy { $0 == state } ? state : .unknown).predicate()
        return "The value \(predicate): "
            + counts.joined(separator: ", ") + "."
    }
}

extension String {
    /// The cluster's name for use in a sentence, quoted if it has several words.
    var inSentence: String { contains(" ") ? "'\(self)'" : self }
}
