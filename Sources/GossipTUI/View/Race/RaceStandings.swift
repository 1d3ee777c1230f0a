import Engine
import Formats
import Text

/// The sentences about all values of a race so far, such as the wins and the losses.
/// `RaceScreen` writes them after "All values:", as in `heap was first 20 times, grid once, with 4
/// ties.`
///
/// A `RaceCourse.Heat` is *unscored* if a fault began or ended during it. Each property that ends
/// in `Sentence` is empty if it has nothing to say.
struct RaceStandings {
    private let race: Race
    /// The clusters' names for sentences. Unlike `race.names`, names of several words are quoted.
    private let names: [String]
    /// Entry i is the number of values with which cluster i alone was first.
    private let winCounts: [Int]
    private let tieCount: Int
    /// True if some cluster has lost values, and gossip may deliver them.
    private let needsGossip: Bool
    private let isLargeFlood: Bool

    init(race: Race, in cluster: ClusterState) {
        let outcomes = race.course.outcomes(at: cluster.now)
        needsGossip = cluster.snapshots.contains { $0.needsGossip }
        isLargeFlood = LargeFlood(cluster) != nil
        self.race = race
        names = race.names.map(\.quotedIfSeveralWords)
        winCounts = names.indices.map { side in outcomes.count { $0 == .first(side) } }
        tieCount = outcomes.count { $0 == .tie }
    }

    /// The sides by their wins, most first.
    private var ranking: [Int] { names.indices.sorted { winCounts[$0] > winCounts[$1] } }

    private var hasWinsOrTies: Bool { tieCount > 0 || winCounts.contains { $0 > 0 } }

    /// Entry i is the number of scored values that stopped before they reached all of cluster i.
    private var lossCounts: [Int] {
        names.indices.map { side in race.course.scoredHeats.count { $0.runs[side].hasStopped } }
    }

    private var hasLosses: Bool { lossCounts.contains { $0 > 0 } }

    private var unscoredCount: Int { race.course.heats.count(where: \.isInterrupted) }

    var wordings: [String] {
        // The advice to switch on gossip follows only a sentence about lost or unscored values.
        let reportsTrouble = unscoredCount > 0 || hasLosses
        let advice = needsGossip && reportsTrouble ? RaceCommentary.repairAdvice : ""

        let sentences = [
            winsSentence, slowestSentence, lossesSentence, unscoredSentence, advice, reasonSentence,
        ]
        let wordings = (reportsTrouble ? [] : wordingsOnGrowth) + sentences.abridgments
        guard hasWinsOrTies else {
            // The text continues "All values:", so it must not begin with a capital.
            let lowercased = wordings.map { $0.prefix(1).lowercased() + $0.dropFirst() }
            return lowercased + ["no result yet."]
        }

        let score = ranking.map { "\(race.names[$0]) \(winCounts[$0])" }.joined(separator: ", ")
        return wordings + ["wins: \(score)."]
    }

    /// Returns the wins of each cluster in large letters, with the names if they fit.
    func largeScore(within columns: Int) -> LargeText {
        let named = zip(race.names, winCounts).map { "\($0) \($1)" }.joined(separator: ", ")
        let bare = winCounts.map { "\($0)" }.joined(separator: " : ")
        return LargeText.lines(of: "wins: \(named)", columns: columns, atMost: 1)?.first
            ?? LargeText("WINS \(bare)")
    }

    // MARK: Sentences

    private var winsSentence: String {
        let winners = ranking.filter { winCounts[$0] > 0 }
        guard !winners.isEmpty else {
            return tieCount > 0 ? "\(tieCount.groupedWithNoun("tie")) so far." : ""
        }

        var parts: [String] = winners.map { side in
            let times = winCounts[side] == 1 ? "once" : "\(winCounts[side].grouped) times"
            return side == winners[0]
                ? "\(names[side]) was first \(times)" : "\(names[side]) \(times)"
        }
        if tieCount > 0 { parts.append("with \(tieCount.groupedWithNoun("tie"))") }
        return parts.joined(separator: ", ") + "."
    }

    /// The longest time of each cluster; empty unless all have delivered several values, and lost
    /// none.
    private var slowestSentence: String {
        // A cluster that has lost a value has no slowest run.
        let results = ranking.compactMap { race.course.slowestRun(of: $0)?.result }
        let allHaveResults = results.count == names.count
        guard allHaveResults, race.course.scoredHeats.count > 1 else { return "" }
        return "The slowest took \(results.attributed(to: ranking.map { names[$0] }))."
    }

    /// The values that each cluster has lost: `Nodes lack 2 values in grid, 1 in heap.`
    private var lossesSentence: String {
        let counts = lossCounts
        let sides = names.indices.filter { counts[$0] > 0 }
        guard let first = sides.first else { return "" }

        let figures = sides.map { side in
            let count = side == first ? counts[side].groupedWithNoun("value") : counts[side].grouped
            return "\(count) in \(names[side])"
        }
        return "Nodes lack \(figures.joined(separator: ", "))."
    }

    /// The number of unscored values. They are "more" values if an earlier sentence counts others.
    private var unscoredSentence: String {
        guard unscoredCount > 0 else { return "" }
        let noun = hasWinsOrTies || hasLosses ? "more value" : "value"
        return "Faults left \(unscoredCount.groupedWithNoun(noun)) unscored."
    }

    /// The wordings for a large heap that leads a grid, which say why its lead grows with the
    /// number of nodes; empty for any other race. That reason matters more than the slowest times,
    /// which the histograms show too.
    private var wordingsOnGrowth: [String] {
        guard isLargeFlood, race.scenarios.count == 2,
            winCounts[ranking[0]] > winCounts[ranking[1]],
            ranking.map({ race.scenarios[$0].topology }) == [.heap, .grid],
            race.scenarios.allSatisfy(\.network.hasSingleMeanLatency)
        else { return [] }

        let cause =
            "Each hop can double the heap's reach, but moves the grid's front by only one node."
        let growth = TopologyExplanation.growthWordings[0]
        let full = ["\(winsSentence) \(cause) \(growth)", "\(winsSentence) \(cause)"]

        // In a single row, the cause comes first. The wins follow once there are several.
        let isFirstResult = race.course.scoredHeats.count == 1
        let brief =
            isFirstResult
            ? "a hop can double the heap's reach, but is one step in the grid."
            : "\(winsSentence) Its reach can double with each hop."
        return full + [brief]
    }

    /// The reason for the lead, for some races whose runner-up spreads values by gossip alone.
    private var reasonSentence: String {
        let sides = ranking
        let leader = sides[0]
        let runnerUp = sides[1]
        let hasClearLeader = winCounts[leader] > winCounts[runnerUp]
        guard hasClearLeader, !hasLosses else { return "" }

        guard let runnerUpMode = race.gossipOnlyMode(of: runnerUp) else { return "" }
        guard let leaderMode = race.gossipOnlyMode(of: leader) else {
            return "Gossip waits for the next round at every hop."
        }

        // Both spread values by gossip alone.
        if leaderMode == .pull, runnerUpMode == .push {
            return "Push must hit the last nodes by chance; with pull they ask."
        }
        if leaderMode == .pushPull, runnerUpMode == .push || runnerUpMode == .pull {
            return "With push-pull, every exchange works in both directions."
        }
        return ""
    }
}
