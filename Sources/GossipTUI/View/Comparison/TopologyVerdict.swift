import Drawing
import Engine
import Formats
import Text

/// The verdict on two topologies, from their graphs alone: `heap beats grid: no node is more than 5
/// hops from another, against 8.` `TopologiesPane` shows it, and `TopologyExplanation` borrows from
/// it. Each text comes in several lengths, longest first, and is empty if it does not apply.
///
/// The winner is the topology in which a flood from the worst origin is faster. A graph's `profile`
/// is *exact* if floods from all origins were computed; in a large graph, only a sample is.
struct TopologyVerdict: Equatable {
    let comparison: TopologyComparison
    let scenario: Scenario
    let names: NodeNames

    init(comparison: TopologyComparison, snapshot: ClusterSnapshot) {
        self.comparison = comparison
        scenario = snapshot.scenario
        names = snapshot.names
    }

    private var winner: TopologyTable.Row { comparison.winner }
    private var loser: TopologyTable.Row { comparison.loser }
    private var winnerName: String { winner.overlay.title }
    private var loserName: String { loser.overlay.title }

    /// True if all links have the same latency, so that hops decide. Otherwise the time of the
    /// slowest path at mean latencies takes their place.
    var countsHops: Bool { scenario.network.hasEqualLinks }

    /// True if the protocol is the flood that the figures are computed for.
    var isAboutFlood: Bool { scenario.broadcastProtocol.rule.floods }

    /// The start of a result that is not a tie. Shorter paths win only in a flood.
    private var title: String {
        isAboutFlood ? "\(winnerName) beats \(loserName)" : "\(winnerName) has shorter paths"
    }

    /// The start of a short result.
    private var shortTitle: String { isAboutFlood ? "\(winnerName) wins" : winnerName }

    /// The `result`, followed in its longer forms by the `remainingGap` or else the `exception`.
    var texts: [String] {
        let results = result
        guard isAboutFlood else { return results }
        let gap = remainingGap
        let addition = gap.isEmpty ? exception : gap
        guard let longAddition = addition.first, let briefAddition = addition.last else {
            return results
        }

        let longResult = results[0]
        let shorterResult = results[results.count / 2]
        return [
            "\(longResult) \(longAddition)", "\(shorterResult) \(longAddition)",
            "\(shorterResult) \(briefAddition)",
        ] + results
    }

    /// The result with its reason.
    var result: [String] {
        // A graph has no diameter if some node cannot reach another.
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

        guard !comparison.isTie else { return tie(hops: hops) }
        guard countsHops else {
            let times = "\(time.wholeMilliseconds) ms, not \(loserTime.wholeMilliseconds)"
            return ["\(title): its slowest path takes \(times).", "\(shortTitle): \(times)."]
        }

        let counts = "\(hops.grouped("hop")), not \(loserHops.grouped)"
        guard winner.profile.isExact else {
            return ["\(title): the longest path found has \(counts).", "\(winnerName): \(counts)."]
        }
        return [
            "\(title): no node is more than \(hops.grouped("hop")) from another, "
                + "against \(loserHops.grouped).",
            "\(shortTitle): at most \(counts).", "\(shortTitle): \(counts).",
        ]
    }

    /// Returns the texts for equally fast topologies, between which the cost decides.
    private func tie(hops: Int) -> [String] {
        func messageCount(of topology: TopologyTable.Row) -> Int {
            topology.profile.messageCount ?? 0
        }
        let isLoserCheaper = messageCount(of: loser) < messageCount(of: winner)
        let cheaper = isLoserCheaper ? loser : winner
        let lowCount = messageCount(of: cheaper)
        let highCount = messageCount(of: isLoserCheaper ? winner : loser)

        let both =
            countsHops
            ? "Both need \(hops.grouped("hop")) at worst" : "Both are equally fast at worst"
        guard isAboutFlood, lowCount < highCount else {
            return ["\(both).", "At worst, it is a tie."]
        }
        let name = cheaper.overlay.title
        return [
            "\(both), but \(name) sends \(lowCount.grouped("message")), not \(highCount.grouped).",
            "A tie at worst; \(name) is cheaper.",
        ]
    }

    /// The two farthest nodes, if the user has edited links without beating the previous topology.
    /// They show where the next link belongs.
    var remainingGap: [String] {
        let present = comparison.graphs.changed
        let isStillSlower = comparison.winningSide == .baseline || comparison.isTie
        guard isStillSlower, !present.overlay.edits.isEmpty, countsHops,
            let longest = present.profile.hops?.longest
        else { return [] }

        let one = names[longest.origin]
        let other = names[longest.farthest]
        return [
            "From \(one) to \(other) it is \(longest.hopCount.grouped("hop")).",
            "Farthest: \(one), \(other).",
        ]
    }

    /// The sentence on the origins from which the loser is faster, with the best as an example.
    private var exception: [String] {
        // `own` is a flood in the loser, and `other` the flood from the same origin in the winner.
        let exceptions = comparison.exceptions()
        guard let best = exceptions.min(by: { $0.own.length < $1.own.length }) else { return [] }

        let ownNames = loser.overlay.nodeNames
        let node = (ownNames.list.isEmpty ? names : ownNames)[best.own.origin]
        let margin =
            countsHops
            ? "\(best.own.hopCount.grouped("hop")) against \(best.other.hopCount.grouped)"
            : "\(best.own.time.wholeMilliseconds) ms against \(best.other.time.wholeMilliseconds)"
        let example = exceptions.count > 1 ? "such as \(node)" : node

        guard areAllFromMiddle(exceptions.map(\.own)) else {
            let share =
                "\(loserName) wins from \(exceptions.count.grouped) of \(originCount(of: loser))"
            return ["\(share), \(example): \(margin).", "\(share)."]
        }
        let middle = "\(loserName) wins only from its middle"
        return [
            "\(middle), \(example): \(margin).", "\(middle), \(example).",
            exceptions.count > 1 ? "\(middle)." : "\(loserName) wins only from \(node).",
        ]
    }

    /// Returns true if all of the loser's `floods` start in its middle: at the origins with the
    /// shortest floods, which must be fewer than half of all origins.
    private func areAllFromMiddle(_ floods: [FloodProfile.Flood]) -> Bool {
        guard countsHops, loser.profile.isExact, loser.overlay.edits.isEmpty else { return false }

        let allFloods = loser.profile.floods
        let radius = allFloods.map(\.length).min()
        let middleCount = allFloods.count { $0.length == radius }
        return floods.allSatisfy { $0.length == radius } && 2 * middleCount < allFloods.count
    }

    private func originCount(of side: TopologyTable.Row) -> String {
        side.profile.floods.count.grouped(side.profile.isExact ? "origin" : "sampled origin")
    }
}

extension ClosedRange<Int> {
    /// The range as `49-50`, or its only number.
    var grouped: String { lowerBound.grouped + (count > 1 ? "-\(upperBound.grouped)" : "") }
}
