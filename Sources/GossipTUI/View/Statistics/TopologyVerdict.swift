import Drawing
import Engine
import Text

/// The reason why one topology beats another, from their graphs.
struct TopologyVerdict {
    private let winner: TopologyTable.Row
    private let loser: TopologyTable.Row
    private let names: NodeNames
    /// True if all links have the same latency, so that hops decide.
    private let countsHops: Bool
    private let present: Overlay

    init(_ one: TopologyTable.Row, _ other: TopologyTable.Row, in snapshot: ClusterSnapshot) {
        (names, countsHops) = (snapshot.names, snapshot.scenario.network.latencyMap == nil)
        present = snapshot.scenario.overlay
        let ranks: [(Int64, Int, Int)] = [one.profile, other.profile].map {
            ($0.worstLatency?.microseconds ?? .max, $0.diameter ?? .max, $0.messageCount ?? .max)
        }
        (winner, loser) = ranks[0] <= ranks[1] ? (one, other) : (other, one)
    }

    /// The verdict in several lengths, longest first.
    var texts: [String] {
        let (first, second) = (winner.overlay.title, loser.overlay.title)
        guard let hops = winner.profile.diameter, let time = winner.profile.worstLatency else {
            return ["Neither \(first) nor \(second) links all nodes.", "both are disconnected"]
        }
        guard let more = loser.profile.diameter, let longer = loser.profile.worstLatency else {
            return [
                "\(first) beats \(second), where some nodes cannot reach each other.",
                "\(second) is disconnected",
            ]
        }
        if !countsHops && time < longer {
            let times = "\(time.wholeMilliseconds) ms, not \(longer.wholeMilliseconds)"
            return [
                "\(first) beats \(second): its slowest path takes \(times).",
                "\(first) wins: \(times)",
            ]
        }
        guard hops < more else { return tie(hops: hops) }
        guard winner.profile.isExact else {
            return [
                "\(first) beats \(second): the longest path found has \(hops.grouped("hop")), "
                    + "not \(more.grouped).",
                "\(first): \(hops.grouped("hop")), not \(more.grouped)",
            ]
        }
        let reason =
            "\(first) beats \(second): no node is more than \(hops.grouped("hop")) from another, "
            + "against \(more.grouped)."
        let short = "\(first) wins: at most \(hops.grouped("hop")), not \(more.grouped)."
        let shortest = "\(first) wins: \(hops.grouped("hop")), not \(more.grouped)"
        guard let (long, brief) = remainingGap ?? exception else {
            return [reason, short, shortest]
        }
        return [
            "\(reason) \(long)", "\(short) \(long)", "\(short) \(brief)", reason, short, shortest,
        ]
    }

    /// Returns the texts for equally fast topologies, between which the cost decides.
    private func tie(hops: Int) -> [String] {
        let costs = [winner, loser].map { $0.profile.messageCount ?? 0 }
        let both =
            countsHops
            ? "Both need \(hops.grouped("hop")) at worst" : "Both are equally fast at worst"
        guard costs[0] < costs[1] else {
            return ["\(both).", "a tie"]
        }
        let counts = "\(costs[0].grouped("message")), not \(costs[1].grouped)"
        return [
            "\(both), but \(winner.overlay.title) sends \(counts).",
            "\(winner.overlay.title): as fast, and cheaper",
        ]
    }

    /// The two farthest nodes if the user's edits have not been enough, which shows where the next
    /// link belongs; otherwise nil.
    private var remainingGap: (long: String, brief: String)? {
        guard loser.overlay == present, !present.edits.isEmpty,
            let longest = loser.profile.hops?.longest
        else { return nil }
        let (one, other) = (names[longest.origin], names[longest.farthest])
        return (
            "From \(one) to \(other) it is \(longest.hopCount.grouped("hop")).",
            "Farthest: \(one), \(other)."
        )
    }

    /// The origins from which the loser needs fewer hops, in two lengths; nil if there are none.
    private var exception: (long: String, brief: String)? {
        let (own, other) = (loser.profile.eccentricities, winner.profile.eccentricities)
        guard countsHops, own.count == other.count else { return nil }
        let origins = own.indices.filter { own[$0] < other[$0] }
        guard let best = origins.min(by: { own[$0] < own[$1] }) else { return nil }
        let (name, node) = (loser.overlay.title, names[NodeID(best)])
        let hops = "\(own[best].grouped("hop")) against \(other[best])"
        let radius = own.min()
        guard origins.allSatisfy({ own[$0] == radius }),
            2 * own.count(where: { $0 == radius }) < own.count
        else {
            let share = "\(name) wins from \(origins.count.grouped) of \(own.count.grouped) nodes"
            return ("\(share), such as \(node): \(hops).", "\(share).")
        }
        return (
            "\(name) wins only from its middle, \(origins.count > 1 ? "such as " : "")\(node): \(hops).",
            "From its middle, \(name) wins: \(own[best].grouped("hop")), not \(other[best])."
        )
    }
}
