import Engine
import Text

/// The messages that carried the value, and the nodes that forgot or lack it.
extension Explanation {
    private static let maxDrops = 4
    private static let maxForgettings = 2
    private static let maxReasons = 4

    // MARK: Messages

    var messageFacts: [Fact] {
        [Fact("messages", messagesText)] + dropFacts + repairFacts
    }

    private var messagesText: String {
        let counts = journey.carriers
        guard counts.sentCount > 0 else { return "none carried it" }
        let own = counts.protocolExchangeCounts.sorted { $0.key < $1.key }.map {
            ($0.value, $0.key)
        }
        let otherCount = own.reduce(counts.exchangeCount) { $0 - $1.0 }
        let exchanges = (own + [(otherCount, exchangeName)]).filter { $0.0 > 0 }
            .map { count, name in
                count == counts.sentCount ? ", all by \(name)" : ", \(count) of them by \(name)"
            }.joined()
        let fates = [
            (counts.usefulCount, "useful"),
            (counts.redundantCount - controlMessageCount, "redundant"),
            (controlMessageCount, "control"),
            (counts.cutCount, "cut"), (counts.lostCount, "lost"),
            (counts.downCount, "at nodes that were down"),
            (counts.underWayCount, "still in flight"),
        ].filter { $0.0 > 0 }.map { "\($0.0) \($0.1)" }
        let twice =
            counts.duplicateCount > 0 ? "; \(counts.duplicateCount) duplicated" : ""
        return
            "\(counts.sentCount) carried it\(exchanges): \(fates.joined(separator: ", "))\(twice)"
    }

    /// The dropped messages whose receivers learned the value later.
    private var dropFacts: [Fact] {
        let delaying = journey.mishaps.filter { mishap in
            journey.learnings.contains {
                $0.node == mishap.carrier.destination && $0.at >= mishap.at
            }
        }
        let reasons: [(DropReason, String, String)] = [
            (.cut, "cut", "got"), (.lost, "lost", "got"), (.down, "down", "were down and got"),
        ]
        return reasons.compactMap { reason, name, verb in
            let mishaps = delaying.filter { $0.reason == reason }
            guard !mishaps.isEmpty else { return nil }
            let texts = mishaps.lazy.map {
                "\($0.carrier.linkText) at \($0.at.text)".nonBreaking
            }
            let list = texts.listed(atMost: Self.maxDrops, separator: ", ")
            return Fact(
                name, "\(mishaps.count.withNoun("message")) to nodes that \(verb) it later: \(list)"
            )
        }
    }

    /// The nodes that dissemination missed, for each exchange that brought them the value.
    private var repairFacts: [Fact] {
        let rule = scenario.broadcastProtocol.rule
        guard rule.forwardsWithoutRetries || scenario.broadcastProtocol.partialRepair != nil else {
            return []
        }
        let groups = journey.learnings.grouped { $0.carrier.flatMap(exchangeName(of:)) ?? "" }
        return groups.compactMap { exchange, repaired in
            guard !exchange.isEmpty, let first = repaired.first, let source = first.carrier?.source
            else { return nil }
            let by = "from \(source) at \(first.at.text)"
            let nodeCount = NodeSet(repaired.map(\.node)).count
            let text =
                switch (nodeCount, repaired.count) {
                case (1, 1): "\(first.node), \(by)"
                case (1, let count): "\(first.node) \(count) times, first \(by)"
                default: "\(nodeCount) nodes, first to \(first.node), \(by)"
                }
            return Fact("repair", "\(exchange) brought it to \(text)")
        }
    }

    // MARK: Nodes that forgot the value

    var forgettingFacts: [Fact] {
        let learnings = journey.learnings
        let forgetting = learnings.indices.filter { learnings[$0].forgottenAt != nil }
        guard !forgetting.isEmpty else { return [] }
        var texts: [String]
        if forgetting.count <= Self.maxForgettings {
            texts = forgetting.map(forgettingText)
        } else {
            let nodes = Array(NodeSet(forgetting.map { learnings[$0].node }))
            let back = nodes.count(where: journey.isHeld)
            texts = ["\(nodes.count) nodes forgot it when they crashed: \(nodes.names())"]
            if back > 0 { texts.append("\(back) of them have it again") }
        }
        if journey.heldCount == 0 {
            texts.append("nobody has it any more: every node that held it has crashed since")
        }
        return [Fact("forgotten", texts.joined(separator: "; "))]
    }

    private func forgettingText(at index: Int) -> String {
        let learning = journey.learnings[index]
        let crash = learning.forgottenAt.map { " when it crashed at \($0.text)" } ?? ""
        let unsent = learning.sentCount == 0 ? ", before it had sent it to anyone" : ""
        let again = journey.learnings[(index + 1)...].first { $0.node == learning.node }
        let back = again.map { ", and learned it again \($0.text)" }
        return "\(learning.node) forgot it\(crash)\(unsent)\(back ?? "")"
    }

    // MARK: Nodes that lack the value

    /// The nodes that are down at the end of a run that is judged by its live nodes.
    var excusedNodes: NodeSet {
        scenario.convergesOnLiveNodes && lastReads == nil ? journey.outages.downNodes : NodeSet()
    }

    var downFacts: [Fact] {
        let nodes = Array(excusedNodes)
        guard !nodes.isEmpty else { return [] }
        let count = nodes.count.groupedWithNoun("node does", plural: "nodes do")
        return [Fact("down", "\(count) not count: \(nodes.names())")]
    }

    /// Returns a line for each reason, with the nodes to which it applies. If there are many
    /// reasons, only a few are given in full, preferably those with lost messages.
    func reasonFacts(for absences: [ValueJourney.Absence]) -> [Fact] {
        let causes = AbsenceCauses(scenario: scenario, journey: journey)
        var groups = absences.grouped { reason(for: $0, causes) }
        if groups.count > Self.maxReasons {
            let ranked =
                groups.filter { !$0.elements[0].mishaps.isEmpty }
                + groups.filter { $0.elements[0].mishaps.isEmpty }
            let told = Set(ranked.prefix(Self.maxReasons - 1).map(\.key))
            groups = ranked.flatMap(\.elements).grouped { absence in
                let reason = reason(for: absence, causes)
                return told.contains(reason) ? reason : briefReason(for: absence)
            }
        }
        return groups.map { reason, absences in
            let nodes = absences.map(\.node).sorted()
            if nodes.count == 1 { return Fact("\(nodes[0])", reason) }
            if groups.count == 1 { return Fact("each", reason) }
            return Fact("\(nodes.count) nodes", "\(nodes.names(limit: 4)): \(reason)")
        }
    }

    private func reason(for absence: ValueJourney.Absence, _ causes: AbsenceCauses) -> String {
        let brief = briefReason(for: absence)
        if absence.underWayCount > 0 { return brief }
        if absence.mishaps.isEmpty { return Self.joinedClauses(brief, causes.cause(of: absence)) }
        let shown = absence.mishaps.prefix(3).map { mishap in
            let fate = mishap.reason == .down ? "came while it was down" : mishap.reason.rawValue
            return "\(mishap.carrier.linkText) \(fate) at \(mishap.at.text)"
        }
        let more = absence.mishaps.count - shown.count
        return "\(brief): \(shown.joined(separator: ", "))" + (more > 0 ? " and \(more) more" : "")
    }

    /// Returns the reason without details that apply to only one node.
    private func briefReason(for absence: ValueJourney.Absence) -> String {
        if absence.underWayCount > 0 { return "a message with it is on its way there" }
        return (absence.forgottenAt == nil ? "" : "forgot it in a crash, after which ")
            + (absence.mishaps.isEmpty
                ? "nothing that carried it was sent there" : "no message that carried it arrived")
    }
}

/// The reasons why neighbours sent nothing to some nodes, as far as the journey and the topology
/// show them.
private struct AbsenceCauses {
    /// `linkSources[i]` contains the nodes with a link to node i. The array is empty if links
    /// cannot be the reason.
    private var linkSources: [[NodeID]] = []
    private let learningsOfNode: [NodeID: [ValueJourney.Learning]]
    private let floods: Bool
    private let journey: ValueJourney
    private let omission: String?
    private let silentNodes: NodeSet

    init(scenario: Scenario, journey: ValueJourney) {
        learningsOfNode = Dictionary(grouping: journey.learnings, by: \.node)
        let spreading = scenario.broadcastProtocol
        floods = spreading.rule.floods
        self.journey = journey
        omission = spreading.traits.wording.reasonForNotSending
        silentNodes = spreading.silentNodes(among: scenario.nodeCount)
        // If no node has the value, none could send it.
        guard floods || spreading.traits.recovery.partialRepair != nil, journey.heldCount > 0 else {
            return
        }
        let nodeCount = scenario.nodeCount
        linkSources = Array(repeating: [], count: nodeCount)
        for (index, neighbors) in scenario.overlay.neighbors(nodeCount: nodeCount).enumerated() {
            for neighbor in neighbors where neighbor.index != index {
                linkSources[neighbor.index].append(NodeID(index))
            }
        }
    }

    /// Returns the reason why nothing was sent to the node; nil if it is unknown.
    func cause(of absence: ValueJourney.Absence) -> String? {
        guard !linkSources.isEmpty else { return nil }
        if absence.forgottenAt != nil { return floods ? "a flood passes only once" : nil }
        if let first = journey.learnings.first, let last = journey.learnings.last,
            let fault = journey.faults.blockage(
                from: first.node, to: absence.node, during: first.at...last.at + .microseconds(1)),
            let node = fault.node, !floods, node == absence.node || fault.period.obstacle == .cut
        {
            return (node == absence.node ? "" : "\(node) was ") + fault.period.text
        }
        let sources = linkSources[absence.node.index]
        let learnings = sources.flatMap { learningsOfNode[$0] ?? [] }
        if learnings.isEmpty {
            if sources.isEmpty { return "no node has a link to it" }
            let verb = sources.count == 1 ? "has" : "have"
            return "\(sources.names()), which \(verb) a link to it, never had it"
        }
        let silentCount = learnings.count { $0.hop > 0 && silentNodes.contains($0.node) }
        if silentCount == learnings.count { return "only silent neighbours had it" }
        if 2 * silentCount > learnings.count { return "most neighbours that had it are silent" }
        let crashed = learnings.filter { $0.sentCount == 0 && $0.forgottenAt != nil }
        guard crashed.count == learnings.count, let first = crashed.first else {
            guard journey.state == .diedOut(isCutOff: false) else { return nil }
            let holders =
                learnings.count == 1 ? "\(learnings[0].node)" : "each neighbour with the value"
            return omission.map { "\(holders) \($0)" }
        }
        return "\(first.node) crashed before it had sent it to anyone"
    }
}

extension FaultLog.Period {
    /// The fault as a predicate: `cut off from 4.000 s to 6.000 s`.
    var text: String { "\(obstacle.adjective) \(times)" }

    /// Returns a cut as a clause about the `node` that it isolated, or else about the `link`.
    func clause(about node: NodeID?, or link: String) -> String {
        node.map { "\($0) was \(text)" } ?? "\(link) was cut \(times)"
    }

    private var times: String {
        "from \(start.text) " + (end == .distantFuture ? "on" : "to \(end.text)")
    }
}
