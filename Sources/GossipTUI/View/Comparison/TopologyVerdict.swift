import Drawing
import Engine
import Formats
import Text

/// The verdict on the present topology and the previous one, from their graphs alone: `heap beats
/// grid: no node is more than 5 hops from another, against 8.` A text has no wordings if it does
/// not apply.
///
/// The `winner` is the topology in which a flood from the worst origin is faster. If those floods
/// are equally fast, the verdict is a *tie*. The ranking still has a `winner` then: the topology
/// whose floods are faster on average over the origins or, failing that, send fewer messages.
///
/// A graph's `profile` has its computed floods. It is *exact* if they cover all origins; in a large
/// graph, they cover only a sample.
struct TopologyVerdict: Equatable {
    let ranking: TopologyComparison
    let scenario: Scenario
    let names: NodeNames

    init(ranking: TopologyComparison, snapshot: ClusterSnapshot) {
        self.ranking = ranking
        scenario = snapshot.scenario
        names = snapshot.names
    }

    private var winner: TopologyTable.Row { ranking.winner }
    private var loser: TopologyTable.Row { ranking.loser }
    /// The topology to which the user has changed. It may be the winner or the loser.
    private var present: TopologyTable.Row { ranking.graphs.changed }
    private var isPresentFaster: Bool { ranking.winningSide == .changed && !ranking.isTie }
    private var winnerName: String { winner.topology.title }
    private var loserName: String { loser.topology.title }

    /// True if all links have the same latency, so that hops decide. Otherwise the time of the
    /// slowest path at mean latencies takes their place.
    private var hasEqualLinks: Bool { scenario.network.hasSingleMeanLatency }

    private var protocolFloods: Bool { scenario.broadcastProtocol.rule.floods }

    /// The usual start of the main sentence. If the protocol is not a flood, the topology with the
    /// shorter paths need not be faster, so the text does not say "beats".
    private var opening: String {
        protocolFloods ? "\(winnerName) beats \(loserName)" : "\(winnerName) has shorter paths"
    }

    private var shortOpening: String { protocolFloods ? "\(winnerName) wins" : winnerName }

    /// The wordings of the whole verdict. The three longest add a second sentence, if one applies:
    ///
    ///     main sentence     second sentence
    ///     longest           longest
    ///     second longest    longest
    ///     second longest    shortest
    ///     each in turn      none
    var texts: [String] {
        let main = mainWordings
        let second = secondSentenceWordings
        guard main.count >= 2, let longestSecond = second.first, let shortestSecond = second.last
        else { return main }

        let withSecondSentence = [
            "\(main[0]) \(longestSecond)",
            "\(main[1]) \(longestSecond)",
            "\(main[1]) \(shortestSecond)",
        ]
        return withSecondSentence + main
    }

    // MARK: The main sentence

    /// The sentence that says which topology wins, and why.
    var mainWordings: [String] {
        // A graph has no diameter if some node cannot reach another. Such a graph ranks last, so if
        // the winner is disconnected, the loser is too.
        guard let hops = winner.profile.diameter, let time = winner.profile.worstLatency else {
            return [
                "Neither \(winnerName) nor \(loserName) links all nodes.", "Both are disconnected.",
            ]
        }
        guard let loserHops = loser.profile.diameter, let loserTime = loser.profile.worstLatency
        else {
            return [
                "In \(loserName), some nodes cannot reach each other.",
                "\(loserName) is disconnected.",
            ]
        }

        guard !ranking.isTie else { return tieWordings(hops: hops) }
        guard hasEqualLinks else {
            let times = "\(time.wholeMilliseconds) ms, not \(loserTime.wholeMilliseconds)"
            return ["\(opening): its slowest path takes \(times).", "\(shortOpening): \(times)."]
        }

        let counts = "\(hops.groupedWithNoun("hop")), not \(loserHops.grouped)"
        guard winner.profile.isExact else {
            return [
                "\(opening): the longest path found has \(counts).", "\(winnerName): \(counts).",
            ]
        }
        return [
            "\(opening): no node is more than \(hops.groupedWithNoun("hop")) from another, "
                + "against \(loserHops.grouped).",
            "\(shortOpening): at most \(counts).", "\(shortOpening): \(counts).",
        ]
    }

    /// Returns the wordings for topologies that are equally fast at worst. They name the topology
    /// whose flood takes fewer messages, if there is one.
    private func tieWordings(hops: Int) -> [String] {
        // Both graphs are connected here, so both have a count.
        func messageCount(of topology: TopologyTable.Row) -> Int {
            topology.profile.messageCount ?? 0
        }
        let isLoserCheaper = messageCount(of: loser) < messageCount(of: winner)
        let cheaper = isLoserCheaper ? loser : winner
        let costlier = isLoserCheaper ? winner : loser
        let lowCount = messageCount(of: cheaper)
        let highCount = messageCount(of: costlier)

        let both =
            hasEqualLinks
            ? "Both need \(hops.groupedWithNoun("hop")) at worst" : "Both are equally fast at worst"
        guard protocolFloods, lowCount < highCount else {
            return ["\(both).", "At worst, it is a tie."]
        }
        let name = cheaper.topology.title
        return [
            "\(both), but \(name) sends \(lowCount.groupedWithNoun("message")), not \(highCount.grouped).",
            "A tie at worst; \(name) is cheaper.",
        ]
    }

    // MARK: The second sentence

    private var secondSentenceWordings: [String] {
        guard protocolFloods else { return [] }
        let hint = linkHintWordings
        return hint.isEmpty ? loserAdvantageWordings : hint
    }

    /// The sentence that names the two nodes that are farthest apart, as a hint where the next link
    /// belongs. It applies if the user has edited links without beating the previous topology.
    var linkHintWordings: [String] {
        guard present.isEditedByUser, !isPresentFaster, hasEqualLinks,
            let longest = present.profile.hops?.longest
        else { return [] }

        let one = names[longest.origin]
        let other = names[longest.farthest]
        return [
            "From \(one) to \(other) it is \(longest.hopCount.groupedWithNoun("hop")).",
            "Farthest: \(one), \(other).",
        ]
    }

    /// The sentence about the origins from which the loser is faster than the winner. Its example
    /// is the origin with the loser's shortest flood.
    private var loserAdvantageWordings: [String] {
        let exceptions = ranking.floodsWhereLoserIsFaster()
        let shortest = exceptions.min { $0.loser.timeOrHopCount < $1.loser.timeOrHopCount }
        guard let (loserFlood, winnerFlood) = shortest else { return [] }

        // A topology may come with its own names for the nodes.
        let loserNodeNames = loser.topology.nodeNames
        let nodeNames = loserNodeNames.list.isEmpty ? names : loserNodeNames
        let node = nodeNames[loserFlood.origin]
        let example = exceptions.count > 1 ? "such as \(node)" : node
        let margin =
            hasEqualLinks
            ? "\(loserFlood.hopCount.groupedWithNoun("hop")) against \(winnerFlood.hopCount.grouped)"
            : "\(loserFlood.time.wholeMilliseconds) ms against \(winnerFlood.time.wholeMilliseconds)"

        guard areAllFromMiddle(exceptions.map(\.loser)) else {
            let share =
                "\(loserName) wins from \(exceptions.count.grouped) of \(loserOriginsText)"
            return ["\(share), \(example): \(margin).", "\(share)."]
        }
        let middle = "\(loserName) wins only from its middle"
        return [
            "\(middle), \(example): \(margin).", "\(middle), \(example).",
            exceptions.count > 1 ? "\(middle)." : "\(loserName) wins only from \(node).",
        ]
    }

    /// Returns true if all of these `floods` start in the loser's *middle*: the origins whose
    /// floods are the shortest. If half of all origins or more are that fast, as in a ring, the
    /// graph has no middle. The word is used only for an unedited graph with equal links, whose
    /// floods are all known.
    private func areAllFromMiddle(_ floods: [FloodProfile.Flood]) -> Bool {
        guard hasEqualLinks, loser.profile.isExact, !loser.isEditedByUser else { return false }

        let allFloods = loser.profile.floods
        let shortestLength = allFloods.map(\.timeOrHopCount).min()
        let middleCount = allFloods.count { $0.timeOrHopCount == shortestLength }
        return floods.allSatisfy { $0.timeOrHopCount == shortestLength }
            && 2 * middleCount < allFloods.count
    }

    /// `25 origins`, or `8 sampled origins`.
    private var loserOriginsText: String {
        loser.profile.floods.count.groupedWithNoun(
            loser.profile.isExact ? "origin" : "sampled origin")
    }
}

extension TopologyTable.Row {
    fileprivate var isEditedByUser: Bool { !topology.edits.isEmpty }
}
