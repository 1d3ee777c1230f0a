import Engine
import Formats
import Text

/// The first lines of an explanation: what became of a value that a node has accepted, and why.
/// The value has either arrived or is missing:
///
///     arrived      value 0 reached every node in 300 ms and 3 hops
///
///     missing      2 nodes (n2 n3) lack value 0 in the end. A message was lost, and no
///                  node sends the value again.
extension Explanation {
    var answerFacts: [Fact] {
        let excused = excusedNodes
        let absences = journey.absences.filter { !excused.contains($0.node) }

        // A real node may fail to show a value although a message has brought it there.
        let readFailures = realRun?.lastReads.failureFacts(in: journey) ?? []
        if absences.isEmpty && readFailures.isEmpty { return arrivalFacts }
        if absences.isEmpty { return readFailures }

        var facts = readFailures
        facts.append(missingFact(for: absences))
        facts += adviceFacts
        if !isValueHidden { facts += reasonFacts(for: absences) }
        return facts
    }

    // MARK: A value that has arrived

    private var arrivalFacts: [Fact] {
        guard let completion = journey.completion, let propagation = journey.propagation else {
            return []
        }
        let nodes = completion.downNodes.isEmpty ? "every node" : "every live node"
        var text = "value \(journey.value) reached \(nodes)"
        guard !isValueHidden else { return [Fact("arrived", text)] }

        // The completion has no learning, and so no hops, if the last nodes without the value
        // crashed.
        let hops = completion.learning.map { self.hops(along: journey.path(to: $0)) } ?? []
        text += " in \(propagation.adaptiveUnitText)"
        if !hops.isEmpty { text += " and \(hops.count.withNoun("hop"))" }
        if let delay = mainDelay(among: hops, of: propagation) { text += ". \(delay)" }
        return [Fact("arrived", text)]
    }

    /// Returns a sentence about the hop that took more than half of the `total` time; nil if there
    /// is none, or if no cause is known.
    ///
    ///     The hop n1>n2 took 800 ms: the link was clogged by 700 ms.
    private func mainDelay(among hops: [Hop], of total: TimeSpan) -> String? {
        guard let hop = hops.first(where: { $0.totalTime * 2 > total }) else { return nil }

        var causes = delayNotes(on: hop)
        if hop.waitAtSender > hop.transitTime, let exchange = exchangeName(of: hop.carrier) {
            causes.append("the value waited for \(exchange)")
        }
        guard !causes.isEmpty else { return nil }

        return "The hop \(hop.carrier.linkText) took \(hop.totalTime.adaptiveUnitText): "
            + "\(causes.joined(separator: "; "))."
    }

    // MARK: A value that is missing

    private func missingFact(for absences: [ValueJourney.Absence]) -> Fact {
        let live = excusedNodes.isEmpty ? "" : "live "
        let names = absences.map(\.node).names()
        let nodesLack =
            switch absences.count {
            case 1: "\(names) lacks"
            case journey.nodeCount: "all \(journey.nodeCount) nodes lack"
            default: "\(absences.count) \(live)nodes (\(names)) lack"
            }
        let when = isPartial ? "so far" : "in the end"

        let sentences = ["\(nodesLack) value \(journey.value) \(when)"] + causes(of: absences)
        return Fact("missing", sentences.map { "\($0)." }.joined(separator: " "))
    }

    /// The advice on mistakes in the user's own protocol file, if the run has used one.
    private var adviceFacts: [Fact] {
        guard !isPartial else { return [] }
        let sendsOnlyMessagesWithoutValues = journey.deliveryCount > 0 && !journey.hasSentValues
        return Fact.adviceOnFile(
            in: scenario, sendsNoValues: sendsOnlyMessagesWithoutValues,
            lateTimer: journey.timerDueAfterEnd)
    }

    /// Returns the causes as sentences without a full stop. If the topology is not connected, that
    /// explains the nodes to which no path leads. The value's state explains all others.
    private func causes(of absences: [ValueJourney.Absence]) -> [String] {
        // Commands may have changed the topology between the start of the run and the broadcast.
        let scenario = journey.scenarioAtBroadcast ?? scenario

        // The topology is blamed only if the value spreads no further, and the protocol sends along
        // links that do not connect all nodes. The warning is like "… has 2 parts that are not
        // connected".
        guard journey.state.hasStopped, let disconnection = scenario.unreachableNodesWarning,
            let origin = journey.learnings.first?.node
        else { return causesInState(of: absences) }

        var search = BreadthFirstSearch(scenario.topology.neighbors(nodeCount: scenario.nodeCount))
        search.run(from: origin)
        let reachable = absences.filter { search.hopCount(to: $0.node) != nil }
        let unreachableCount = absences.count - reachable.count

        if unreachableCount == 0 { return causesInState(of: absences) }
        if reachable.isEmpty { return ["No path leads there from \(origin): \(disconnection)"] }
        let noPath = "No path leads to \(unreachableCount) of them from \(origin): \(disconnection)"
        return [noPath] + causesInState(of: reachable)
    }

    /// Returns the sentence for the value's state, such as `Every node that had it has crashed`.
    private func causesInState(of absences: [ValueJourney.Absence]) -> [String] {
        let generalSentence = "It \(journey.state.verbPhrase())"
        switch journey.state {
        case .complete: return []
        case .unknown: return observedDrops(before: absences)
        // The payload of `.lost` is the fault to blame.
        case .lost where journey.heldCount == 0: return ["Every node that had it has crashed"]
        case .lost(.cut):
            return ["A cut stopped it\(cutText(for: absences))\(lackOfRepair)"]
        case .lost(.lost): return ["A message was lost\(lackOfRepair)"]
        case .lost(.down): return ["A crash erased or stopped it\(lackOfRepair)"]
        case .diedOut: return [generalSentence + lackOfRepair]
        case .splitBrain: return ["\(generalSentence); '--rejoin-interval' would reunite them"]
        case .inFlight where scenario.network.hasBandwidthLimit:
            return ["\(generalSentence), because the uplinks had not sent all copies"]
        case .inFlight, .waiting, .blocked, .unreachable: return [generalSentence]
        }
    }

    /// Returns a sentence about the first dropped message. That is all that can be said if it is
    /// unknown whether the nodes will send the value again, as with real programs.
    private func observedDrops(before absences: [ValueJourney.Absence]) -> [String] {
        guard let drop = absences.flatMap(\.mishaps).earliest else { return [] }
        return switch drop.reason {
        case .cut: ["A cut stopped a message with it\(cutText(for: absences))"]
        case .lost: ["A message with it was lost"]
        case .down: ["A message with it came while \(drop.carrier.destination) was down"]
        }
    }

    /// Returns the first cut that kept the value from one of the nodes, after a space:
    /// `(n24 was cut off from 1.000 s to 3.000 s)`. It is empty if no cut is known.
    private func cutText(for absences: [ValueJourney.Absence]) -> String {
        let drops = absences.flatMap(\.mishaps).filter { $0.reason == .cut }
        guard let drop = drops.earliest else { return "" }

        // If one end of the link was cut off from all other nodes, the text is about that node:
        // "n24 was cut off …". Otherwise `cut.node` is nil, and the text is "n1>n2 was cut …".
        let cutsOfLink = journey.faults.blockedPeriods(
            from: drop.carrier.source, to: drop.carrier.destination, isolation: .fromAll)
        guard let cut = cutsOfLink.last(where: { $0.period.start <= drop.at }) else { return "" }
        return " (\(cut.period.clause(about: cut.node, or: drop.carrier.linkText)))"
    }

    /// The end of a sentence about a value that has stopped spreading: `, and no node sends the
    /// value again`. If the protocol repairs some losses, it says instead what that cannot recover.
    private var lackOfRepair: String {
        let finalScenario = PlannedRun(scenario).successiveScenarios.last ?? scenario
        let limit = finalScenario.broadcastProtocol.repairLimitClause
        return ", and \(limit ?? "no node sends the value again")"
    }
}

extension [ValueJourney.Mishap] {
    fileprivate var earliest: ValueJourney.Mishap? { self.min { $0.at < $1.at } }
}
