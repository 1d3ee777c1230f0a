import Engine
import Formats
import Text

/// The sentences about all values of a race so far: the wins, the slowest values and the losses.
/// `RaceScreen` writes them after "All values:", as in `heap was first 20 times, grid once, with 4
/// ties.`
///
/// A *side* is the index of a cluster, and a *heat* is one value's run through all clusters. Each
/// private sentence is empty if it has nothing to say.
struct RaceStandings {
    private let race: Race
    private let names: [String]
    /// Entry i is the number of values with which cluster i alone was first.
    private let winCounts: [Int]
    private let tieCount: Int
    /// True if some cluster has lost values that anti-entropy would repair.
    private let needsRepair: Bool

    init(race: Race, in cluster: ClusterState) {
        let outcomes = race.course.outcomes(at: cluster.now)
        needsRepair = cluster.snapshots.contains { $0.repairAdvice != nil }
        self.race = race
        names = race.names.map(\.inSentence)
        winCounts = names.indices.map { side in outcomes.count { $0 == .first(side) } }
        tieCount = outcomes.count { $0 == .tie }
    }

    /// The clusters by their wins, most first.
    private var ranking: [Int] { names.indices.sorted { winCounts[$0] > winCounts[$1] } }

    /// The forms of the text, longest first.
    var texts: [String] {
        let unscoredCount = race.course.heats.count(where: \.isInterrupted)
        let noun = wins.isEmpty && losses.isEmpty ? "value" : "more value"
        let unscored =
            unscoredCount > 0 ? "Faults left \(unscoredCount.grouped(noun)) unscored." : ""
        let hasFaults = unscoredCount > 0 || !losses.isEmpty
        let advice = needsRepair && hasFaults ? RaceCommentary.repairAdvice : ""

        // Shorter forms drop sentences from the end.
        let forms = [wins, slowest, losses, unscored, advice, gossipReason].abridgments
        guard !wins.isEmpty else {
            // The text continues the heading, so it must not begin with a capital.
            let lowercased = forms.map { $0.prefix(1).lowercased() + $0.dropFirst() }
            return lowercased + ["no result yet."]
        }

        let score = ranking.map { "\(race.names[$0]) \(winCounts[$0])" }.joined(separator: ", ")
        return forms + ["wins: \(score)."]
    }

    /// Returns the wins of each cluster for a projector, with the names if they fit.
    func largeScore(within columns: Int) -> LargeText {
        let named = zip(race.names, winCounts).map { "\($0) \($1)" }.joined(separator: ", ")
        let bare = winCounts.map { "\($0)" }.joined(separator: " : ")
        return LargeText.lines(of: "wins: \(named)", columns: columns, atMost: 1)?.first
            ?? LargeText("WINS \(bare)")
    }

    /// The wins of each cluster, most first, and the ties.
    private var wins: String {
        let winners = ranking.filter { winCounts[$0] > 0 }
        guard !winners.isEmpty else {
            return tieCount > 0 ? "\(tieCount.grouped("tie")) so far." : ""
        }

        var parts: [String] = winners.map { side in
            let times = winCounts[side] == 1 ? "once" : "\(winCounts[side].grouped) times"
            return side == winners[0]
                ? "\(names[side]) was first \(times)" : "\(names[side]) \(times)"
        }
        if tieCount > 0 { parts.append("with \(tieCount.grouped("tie"))") }
        return parts.joined(separator: ", ") + "."
    }

    /// The longest time of each cluster; empty unless all have delivered several values, and lost
    /// none.
    private var slowest: String {
        let results = ranking.compactMap { race.course.slowestRun(of: $0)?.result }
        guard results.count == names.count, race.course.scoredHeats.count > 1 else { return "" }
        return "The slowest took \(results.attributed(to: ranking.map { names[$0] }))."
    }

    /// The number of values that have stopped before they reached every node; empty for none.
    private var losses: String {
        let counts = names.indices.map { side in
            race.course.scoredHeats.count { $0.runs[side].hasStopped }
        }
        let sides = names.indices.filter { counts[$0] > 0 }
        guard let first = sides.first else { return "" }

        let figures = sides.map { side in
            let count = side == first ? counts[side].grouped("value") : counts[side].grouped
            return "\(count) in \(names[side])"
        }
        return "Nodes lack \(figures.joined(separator: ", "))."
    }

    /// The reason for the lead if the runner-up has only gossip; otherwise empty.
    private var gossipReason: String {
        let sides = ranking
        let leader = sides[0]
        let runnerUp = sides[1]
        guard winCounts[leader] > winCounts[runnerUp], race.scenarios.count == names.count,
            losses.isEmpty
        else { return "" }

        // A scenario has the name of a gossip mode, such as `push`, if it has only gossip.
        let leaderMode = BareWord.name(of: race.scenarios[leader])
        let runnerUpMode = BareWord.name(of: race.scenarios[runnerUp])
        switch (leaderMode, runnerUpMode) {
        case (nil, .some): return "Gossip waits for the next round at every hop."
        case ("pull", "push"): return "Push must hit the last nodes by chance; with pull they ask."
        case ("push-pull", "push"), ("push-pull", "pull"):
            return "With push-pull, every exchange works in both directions."
        default: return ""
        }
    }
}
