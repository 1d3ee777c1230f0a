import Engine
import Formats
import Text

/// The sentences about all values of a race so far: the wins, the slowest values and the losses.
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
        let uncountedCount = race.course.heats.count(where: \.isInterrupted)
        let noun = wins.isEmpty && losses.isEmpty ? "value" : "more value"
        let uncounted = "Faults left \(uncountedCount.grouped(noun)) unscored."
        let hasFaults = uncountedCount > 0 || !losses.isEmpty
        let sentences = [
            wins, slowest, losses, uncountedCount > 0 ? uncounted : "",
            needsRepair && hasFaults ? RaceCommentary.repairAdvice : "", gossipReason,
        ]
        guard !wins.isEmpty else {
            return sentences.abridgments.map { $0.prefix(1).lowercased() + $0.dropFirst() } + [
                "no result yet."
            ]
        }

        let score = ranking.map { "\(race.names[$0]) \(winCounts[$0])" }.joined(separator: ", ")
        return sentences.abridgments + ["wins: \(score)."]
    }

    /// Returns the wins of each cluster for a projector, with the names if they fit.
    func largeScore(within columns: Int) -> LargeText {
        let named = zip(race.names, winCounts).map { "\($0) \($1)" }.joined(separator: ", ")
        let bare = winCounts.map { "\($0)" }.joined(separator: " : ")
        return LargeText.lines(of: "wins: \(named)", columns: columns, atMost: 1)?.first
            ?? LargeText("WINS \(bare)")
    }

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
        guard winCounts[sides[0]] > winCounts[sides[1]], race.scenarios.count == names.count,
            losses.isEmpty
        else { return "" }

        let modes = sides.map { BareWord.name(of: race.scenarios[$0]) }
        switch (modes[0], modes[1]) {
        case (nil, .some): return "Gossip waits for the next round at every hop."
        case ("pull", "push"): return "Push must hit the last nodes by chance; with pull they ask."
        case ("push-pull", "push"), ("push-pull", "pull"):
            return "With push-pull, every exchange works in both directions."
        default: return ""
        }
    }
}
