import Engine
import Text

/// The facts about the messages that carried the value, and about the nodes that forgot or lack it:
///
///     messages     2 carried it: 1 useful, 1 cut
///     forgotten    n3 forgot it when it crashed at 2.000 s
///     n19          no message that carried it arrived: n24>n19 cut at 1.657 s
extension Explanation {
    /// The most dropped messages that a line lists for all nodes, and for one node.
    private static let maxListedDrops = 4
    private static let maxListedDropsOfNode = 3
    /// The most crashes that are described one by one.
    private static let maxForgettings = 2
    /// The most reasons for lacking the value that can all be given in full.
    private static let maxReasons = 4

    // MARK: Messages

    var messageFacts: [Fact] {
        [Fact("messages", messagesText)] + dropFacts + repairFacts
    }

    /// The number of messages and their fates: `56 carried it: 24 useful, 32 redundant`.
    private var messagesText: String {
        let counts = journey.carriers
        guard counts.sentCount > 0 else { return "none carried it" }

        // Control messages that list the value are among the redundant ones, but are shown apart.
        let controlMessageCount = realRun?.controlMessageCount ?? 0
        let fates: [(count: Int, name: String)] = [
            (counts.usefulCount, "useful"),
            (counts.redundantCount - controlMessageCount, "redundant"),
            (controlMessageCount, "control"),
            (counts.cutCount, "cut"),
            (counts.lostCount, "lost"),
            (counts.downCount, "at nodes that were down"),
            (counts.underWayCount, "still in flight"),
        ]
        let fateTexts = fates.filter { $0.count > 0 }.map { "\($0.count) \($0.name)" }

        var text = "\(counts.sentCount) carried it\(exchangesText): "
        text += fateTexts.joined(separator: ", ")
        if counts.duplicateCount > 0 { text += "; \(counts.duplicateCount) duplicated" }
        return text
    }

    /// The messages of each exchange: `, 5 of them by anti-entropy`; empty if there are none.
    private var exchangesText: String {
        let counts = journey.carriers
        func clause(count: Int, exchange: String) -> String {
            guard count > 0 else { return "" }
            let share = count == counts.sentCount ? "all" : "\(count) of them"
            return ", \(share) by \(exchange)"
        }

        // The protocol's own exchanges have names, such as `IHAVE and IWANT`. The other exchanges
        // share `exchangeName`, which is usually `anti-entropy`.
        var text = ""
        var remainingCount = counts.exchangeCount
        for (name, count) in counts.protocolExchangeCounts.sorted(by: { $0.key < $1.key }) {
            text += clause(count: count, exchange: name)
            remainingCount -= count
        }
        return text + clause(count: remainingCount, exchange: exchangeName)
    }

    /// The dropped messages whose receivers learned the value later, with a line for each reason:
    ///
    ///     cut          1 message to nodes that got it later: n1>n2 at 0.412 s
    private var dropFacts: [Fact] {
        let repairedMishaps = journey.mishaps.filter { mishap in
            journey.learnings.contains { learning in
                learning.node == mishap.carrier.destination && learning.at >= mishap.at
            }
        }

        func fact(_ name: String, on reason: DropReason, verb: String) -> Fact? {
            let mishaps = repairedMishaps.filter { $0.reason == reason }
            guard !mishaps.isEmpty else { return nil }

            let drops = mishaps.lazy.map { "\($0.carrier.linkText) at \($0.at.text)".nonBreaking }
            let list = drops.listed(atMost: Self.maxListedDrops, separator: ", ")
            let messages = mishaps.count.withNoun("message")
            return Fact(name, "\(messages) to nodes that \(verb) it later: \(list)")
        }

        return [
            fact("cut", on: .cut, verb: "got"),
            fact("lost", on: .lost, verb: "got"),
            fact("down", on: .down, verb: "were down and got"),
        ].compactMap(\.self)
    }

    /// The nodes that dissemination missed, for each exchange that brought them the value:
    ///
    ///     repair       anti-entropy brought it to n3, from n2 at 2.100 s
    private var repairFacts: [Fact] {
        // Only protocols that forward values once, or with a limited repair such as retries, get
        // these lines. If anti-entropy alone spreads the values, for example, it is not a repair.
        let broadcastProtocol = scenario.broadcastProtocol
        let hasDisseminationToRepair =
            broadcastProtocol.rule.forwardsWithoutRetries || broadcastProtocol.partialRepair != nil
        guard hasDisseminationToRepair else { return [] }

        // The learnings that no exchange has caused are in the group with the empty name.
        let groups = journey.learnings.grouped { $0.carrier.flatMap(exchangeName(of:)) ?? "" }
        return groups.compactMap { exchange, repairs in
            guard !exchange.isEmpty, let first = repairs.first, let sender = first.carrier?.source
            else { return nil }

            // A node that has crashed in between may have been repaired several times.
            let nodeCount = NodeSet(repairs.map(\.node)).count
            let arrival = "from \(sender) at \(first.at.text)"
            let receivers =
                if nodeCount > 1 {
                    "\(nodeCount) nodes, first to \(first.node), \(arrival)"
                } else if repairs.count > 1 {
                    "\(first.node) \(repairs.count) times, first \(arrival)"
                } else {
                    "\(first.node), \(arrival)"
                }
            return Fact("repair", "\(exchange) brought it to \(receivers)")
        }
    }

    // MARK: Nodes that forgot the value

    var forgettingFacts: [Fact] {
        let learnings = journey.learnings
        let forgottenIndices = learnings.indices.filter { learnings[$0].forgottenAt != nil }
        guard !forgottenIndices.isEmpty else { return [] }

        var clauses: [String]
        if forgottenIndices.count <= Self.maxForgettings {
            clauses = forgottenIndices.map(forgettingText)
        } else {
            let nodes = Array(NodeSet(forgottenIndices.map { learnings[$0].node }))
            clauses = ["\(nodes.count) nodes forgot it when they crashed: \(nodes.names())"]
            let holderCount = nodes.count(where: journey.isHeld)
            if holderCount > 0 { clauses.append("\(holderCount) of them have it again") }
        }

        if journey.heldCount == 0 {
            clauses.append("nobody has it any more: every node that held it has crashed since")
        }
        return [Fact("forgotten", clauses.joined(separator: "; "))]
    }

    /// Returns a clause about the learning at `index`: `n3 forgot it when it crashed at 2.000 s,
    /// and learned it again at 4.100 s from n2`.
    private func forgettingText(at index: Int) -> String {
        let learning = journey.learnings[index]
        var text = "\(learning.node) forgot it"
        if let crash = learning.forgottenAt { text += " when it crashed at \(crash.text)" }
        if learning.sentCount == 0 { text += ", before it had sent it to anyone" }

        let laterLearnings = journey.learnings[(index + 1)...]
        if let next = laterLearnings.first(where: { $0.node == learning.node }) {
            text += ", and learned it again \(next.text)"
        }
        return text
    }

    // MARK: Nodes that lack the value

    /// The nodes that need not have the value: those that are down at the end of a simulated run,
    /// if that run is judged only by its live nodes.
    var excusedNodes: NodeSet {
        scenario.endsAtConvergence && isSimulated ? journey.outages.downNodes : NodeSet()
    }

    /// The line that names the `excusedNodes`: `2 nodes do not count: n3 n7`.
    var downFacts: [Fact] {
        let nodes = Array(excusedNodes)
        guard !nodes.isEmpty else { return [] }
        let nodesDo = nodes.count.groupedWithNoun("node does", plural: "nodes do")
        return [Fact("down", "\(nodesDo) not count: \(nodes.names())")]
    }

    /// Returns a line for each reason why nodes lack the value, with the nodes to which it applies:
    ///
    ///     21 nodes     n1 n2 n3 n4 …: nothing that carried it was sent there
    func reasonFacts(for absences: [ValueJourney.Absence]) -> [Fact] {
        let causes = AbsenceCauses(scenario: scenario, journey: journey)
        var groups = absences.grouped { fullReason(for: $0, causes) }

        // Of many reasons, only a few are given in full, preferably those with dropped messages.
        // The other nodes are grouped by their brief reasons.
        if groups.count > Self.maxReasons {
            let withDrops = groups.filter { !$0.elements[0].mishaps.isEmpty }
            let withoutDrops = groups.filter { $0.elements[0].mishaps.isEmpty }
            let ranked = withDrops + withoutDrops
            let keptReasons = Set(ranked.prefix(Self.maxReasons - 1).map(\.key))
            groups = ranked.flatMap(\.elements).grouped { absence in
                let reason = fullReason(for: absence, causes)
                return keptReasons.contains(reason) ? reason : briefReason(for: absence)
            }
        }

        return groups.map { reason, absences in
            let nodes = absences.map(\.node).sorted()
            if nodes.count == 1 { return Fact("\(nodes[0])", reason) }
            if groups.count == 1 { return Fact("each", reason) }
            return Fact("\(nodes.count) nodes", "\(nodes.names(limit: 4)): \(reason)")
        }
    }

    private func fullReason(for absence: ValueJourney.Absence, _ causes: AbsenceCauses) -> String {
        let brief = briefReason(for: absence)
        let isValueInFlight = absence.underWayCount > 0
        if isValueInFlight { return brief }
        if absence.mishaps.isEmpty { return Self.joinedClauses(brief, causes.cause(of: absence)) }

        let drops = absence.mishaps.prefix(Self.maxListedDropsOfNode).map { mishap in
            let fate = mishap.reason == .down ? "came while it was down" : mishap.reason.rawValue
            return "\(mishap.carrier.linkText) \(fate) at \(mishap.at.text)"
        }
        let text = "\(brief): \(drops.joined(separator: ", "))"
        let unlistedCount = absence.mishaps.count - drops.count
        return unlistedCount > 0 ? "\(text) and \(unlistedCount) more" : text
    }

    /// Returns the reason without details that apply to only one node.
    private func briefReason(for absence: ValueJourney.Absence) -> String {
        if absence.underWayCount > 0 { return "a message with it is on its way there" }

        let reason =
            absence.mishaps.isEmpty
            ? "nothing that carried it was sent there" : "no message that carried it arrived"
        return absence.forgottenAt == nil ? reason : "forgot it in a crash, after which \(reason)"
    }
}

extension FaultLog.Period {
    /// The words that follow "n3 was": `cut off from 4.000 s to 6.000 s`.
    var text: String { "\(obstacle.adjective) \(times)" }

    /// Returns a cut as a clause about the `node` that it isolated, or else about the `link`:
    /// `n1>n2 was cut from 0.000 s to 3.000 s`.
    func clause(about node: NodeID?, or link: String) -> String {
        guard let node else { return "\(link) was cut \(times)" }
        return "\(node) was \(text)"
    }

    private var times: String {
        end == .distantFuture ? "from \(start.text) on" : "from \(start.text) to \(end.text)"
    }
}
