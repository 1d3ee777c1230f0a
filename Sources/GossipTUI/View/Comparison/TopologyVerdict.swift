import Drawing
import Engine
import Formats
import Text

/// The sentences about a comparison of topologies. Each comes in several lengths, longest first.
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
    private var first: String { winner.overlay.title }
    private var second: String { loser.overlay.title }

    /// True if all links have the same latency, so that hops decide. Otherwise the time of the
    /// slowest path at mean latencies takes their place.
    var countsHops: Bool { scenario.network.hasEqualLinks }

    /// True if the protocol is the flood that the figures are computed for.
    var isAboutFlood: Bool { scenario.broadcastProtocol.rule.floods }

    /// The result without its reason, unless it is a tie. Shorter paths win only in a flood.
    private var title: String {
        isAboutFlood ? "\(first) beats \(second)" : "\(first) has shorter paths"
    }

    /// The start of a short result.
    private var winning: String { isAboutFlood ? "\(first) wins" : first }

    /// The result with its reason, and the exceptions if there is room.
    var texts: [String] {
        let results = result
        guard isAboutFlood, let long = (remainingGap + exception).first,
            let brief = (remainingGap.last ?? exception.last)
        else { return results }
        let short = results[results.count / 2]
        return ["\(results[0]) \(long)", "\(short) \(long)", "\(short) \(brief)"] + results
    }

    /// The result with its reason.
    var result: [String] {
        guard let hops = winner.profile.diameter, let time = winner.profile.worstLatency else {
            return ["Neither \(first) nor \(second) links all nodes.", "Both are disconnected."]
        }
        guard let more = loser.profile.diameter, let longer = loser.profile.worstLatency else {
            return [
                "In \(second), some nodes cannot reach each other.", "\(second) is disconnected.",
            ]
        }
        guard !comparison.isTie else { return tie(hops: hops) }
        guard countsHops else {
            let times = "\(time.wholeMilliseconds) ms, not \(longer.wholeMilliseconds)"
            return ["\(title): its slowest path takes \(times).", "\(winning): \(times)."]
        }
        let counts = "\(hops.grouped("hop")), not \(more.grouped)"
        guard winner.profile.isExact else {
            return ["\(title): the longest path found has \(counts).", "\(first): \(counts)."]
        }
        return [
            "\(title): no node is more than \(hops.grouped("hop")) from another, "
                + "against \(more.grouped).",
            "\(winning): at most \(counts).", "\(winning): \(counts).",
        ]
    }

    /// Returns the texts for equally fast topologies, between which the cost decides.
    private func tie(hops: Int) -> [String] {
        let sides = comparison.ranking.sorted {
            $0.profile.messageCount ?? 0 < $1.profile.messageCount ?? 0
        }
        let (costs, name) = (sides.map { $0.profile.messageCount ?? 0 }, sides[0].overlay.title)
        let both =
            countsHops
            ? "Both need \(hops.grouped("hop")) at worst" : "Both are equally fast at worst"
        guard isAboutFlood, costs[0] < costs[1] else {
            return ["\(both).", "At worst, it is a tie."]
        }
        return [
            "\(both), but \(name) sends \(costs[0].grouped("message")), not \(costs[1].grouped).",
            "A tie at worst; \(name) is cheaper.",
        ]
    }

    /// The two farthest nodes if the user's edits have not been enough, which shows where the next
    /// link belongs.
    var remainingGap: [String] {
        let present = comparison.graphs.changed
        let isStillSlower = comparison.winningSide == .baseline || comparison.isTie
        guard isStillSlower, !present.overlay.edits.isEmpty, countsHops,
            let longest = present.profile.hops?.longest
        else { return [] }
        let (one, other) = (names[longest.origin], names[longest.farthest])
        return [
            "From \(one) to \(other) it is \(longest.hopCount.grouped("hop")).",
            "Farthest: \(one), \(other).",
        ]
    }

    /// The origins from which the loser is faster.
    private var exception: [String] {
        let floods = loser.profile.floods
        let exceptions = comparison.exceptions()
        guard let best = exceptions.min(by: { $0.own.length < $1.own.length }) else { return [] }
        let ownNames = loser.overlay.nodeNames
        let node = (ownNames.list.isEmpty ? names : ownNames)[best.own.origin]
        let margin =
            countsHops
            ? "\(best.own.hopCount.grouped("hop")) against \(best.other.hopCount.grouped)"
            : "\(best.own.time.wholeMilliseconds) ms against \(best.other.time.wholeMilliseconds)"
        let example = exceptions.count > 1 ? "such as \(node)" : node
        let radius = floods.map(\.length).min()
        guard countsHops, loser.profile.isExact, loser.overlay.edits.isEmpty,
            exceptions.allSatisfy({ $0.own.length == radius }),
            2 * floods.count(where: { $0.length == radius }) < floods.count
        else {
            let share =
                "\(second) wins from \(exceptions.count.grouped) of \(originCount(of: loser))"
            return ["\(share), \(example): \(margin).", "\(share)."]
        }
        let middle = "\(second) wins only from its middle"
        return [
            "\(middle), \(example): \(margin).", "\(middle), \(example).",
            exceptions.count > 1 ? "\(middle)." : "\(second) wins only from \(node).",
        ]
    }

    private func originCount(of side: TopologyTable.Row) -> String {
        side.profile.floods.count.grouped(side.profile.isExact ? "origin" : "sampled origin")
    }
}

extension ClosedRange<Int> {
    /// The range as `49-50`, or its only number.
    var grouped: String { lowerBound.grouped + (count > 1 ? "-\(upperBound.grouped)" : "") }
}
