import Engine
import Formats
import Text

/// The first lines of an explanation: what became of an accepted value, and why.
extension Explanation {
    var answerFacts: [Fact] {
        let excused = excusedNodes
        let absences = journey.absences.filter { !excused.contains($0.node) }
        let failures = lastReads?.failureFacts(in: journey) ?? []
        guard absences.isEmpty else {
            let answer = [missingFact(for: absences)] + adviceFacts
            let reasons: [Fact] = isValueHidden ? [] : reasonFacts(for: absences)
            return failures + answer + reasons
        }
        return failures.isEmpty ? arrivalFacts : failures
    }

    // MARK: A value that has arrived

    private var arrivalFacts: [Fact] {
        guard let completion = journey.completion, let propagation = journey.propagation else {
            return []
        }
        let hops = completion.learning.map { self.hops(along: journey.path(to: $0)) } ?? []
        let nodes = completion.downNodes.isEmpty ? "every node" : "every live node"
        var text = "value \(journey.value) reached \(nodes)"
        guard !isValueHidden else { return [Fact("arrived", text)] }

        text += " in \(propagation.adaptiveUnitText)"
        if !hops.isEmpty { text += " and \(hops.count.withNoun("hop"))" }
        if let delay = mainDelay(among: hops, of: propagation) { text += ". \(delay)" }
        return [Fact("arrived", text)]
    }

    /// Returns a sentence about the hop that took most of the `total` time; nil if there is none,
    /// or if no cause is known.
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
        let nodes =
            switch absences.count {
            case 1: "\(names) lacks"
            case journey.nodeCount: "all \(journey.nodeCount) nodes lack"
            case let count: "\(count) \(live)nodes (\(names)) lack"
            }
        let state = "\(nodes) value \(journey.value) \(isPartial ? "so far" : "in the end")"
        let sentences = [state] + causes(of: absences)
        return Fact("missing", sentences.map { "\($0)." }.joined(separator: " "))
    }

    private var adviceFacts: [Fact] {
        guard !isPartial else { return [] }
        return Fact.adviceOnFile(
            in: scenario, sendsNoValues: journey.deliveryCount > 0 && !journey.hasSentValues,
            lateTimer: journey.timerDueAfterEnd)
    }

    /// Returns the causes as sentences without a full stop.
    private func causes(of absences: [ValueJourney.Absence]) -> [String] {
        let setting = journey.scenarioAtBroadcast ?? scenario
        guard journey.state.hasStopped, let disconnection = setting.unreachableNodesWarning,
            let origin = journey.learnings.first?.node
        else { return causesInState(of: absences) }

        var search = BreadthFirstSearch(setting.overlay.neighbors(nodeCount: setting.nodeCount))
        search.run(from: origin)
        let reachable = absences.filter { search.hopCount(to: $0.node) != nil }
        let count = absences.count - reachable.count
        guard count > 0 else { return causesInState(of: absences) }

        let target = reachable.isEmpty ? "there" : "to \(count) of them"
        return ["No path leads \(target) from \(origin): \(disconnection)"]
            + (reachable.isEmpty ? [] : causesInState(of: reachable))
    }

    private func causesInState(of absences: [ValueJourney.Absence]) -> [String] {
        let sentence = "It \(journey.state.verbPhrase())"
        switch journey.state {
        case .complete: return []
        case .unknown: return observedDrops(before: absences)
        case .lost where journey.heldCount == 0: return ["Every node that had it has crashed"]
        case .lost(.cut):
            return ["A cut stopped it\(cutText(for: absences))\(lackOfRepair)"]
        case .lost(.lost): return ["A message was lost\(lackOfRepair)"]
        case .lost(.down): return ["A crash erased or stopped it\(lackOfRepair)"]
        case .diedOut: return [sentence + lackOfRepair]
        case .splitBrain: return ["\(sentence); '--rejoin-interval' would reunite them"]
        case .inFlight where scenario.network.hasBandwidthLimit:
            return ["\(sentence), because the uplinks had not sent all copies"]
        case .inFlight, .waiting, .blocked, .unreachable: return [sentence]
        }
    }

    /// Returns a sentence about the first dropped message, for nodes whose plans are not known.
    private func observedDrops(before absences: [ValueJourney.Absence]) -> [String] {
        guard let drop = absences.flatMap(\.mishaps).min(by: { $0.at < $1.at }) else { return [] }
        return switch drop.reason {
        case .cut: ["A cut stopped a message with it\(cutText(for: absences))"]
        case .lost: ["A message with it was lost"]
        case .down: ["A message with it came while \(drop.carrier.destination) was down"]
        }
    }

    /// Returns the first cut that kept the value from one of the nodes, in parentheses; empty if
    /// none is known.
    private func cutText(for absences: [ValueJourney.Absence]) -> String {
        let drops = absences.flatMap(\.mishaps).filter { $0.reason == .cut }
        guard let drop = drops.min(by: { $0.at < $1.at }),
            let cut = journey.faults.blockedPeriods(
                from: drop.carrier.source, to: drop.carrier.destination, isolation: .fromAll
            ).last(where: { $0.period.start <= drop.at })
        else { return "" }
        return " (\(cut.period.clause(about: cut.node, or: drop.carrier.linkText)))"
    }

    /// The end of a sentence about a value that has stopped spreading.
    private var lackOfRepair: String {
        let spreading = (PlannedRun(scenario).successiveScenarios.last ?? scenario)
            .broadcastProtocol
        return ", and \(spreading.repairLimit ?? "no node sends the value again")"
    }
}
