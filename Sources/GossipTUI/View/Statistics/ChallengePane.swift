import Drawing
import Engine
import Formats
import Text

/// The reasons why a run fails challenges 3d and 3e. `OutcomeBar` shows the result itself.
///
/// ```
///  3d: The farthest nodes are 8 hops of 100 ms apart. 3e: 40 links, each used up to twice …
/// ```
struct ChallengePane: Pane {
    let snapshot: ClusterSnapshot

    let title = "challenge"

    func summary(within columns: Int) -> StyledText { .label(text.abridged(to: columns)) }

    func draw(on canvas: inout Canvas, in area: Rect) {
        canvas.write(text, wrappedIn: area, style: .label)
    }

    private var text: String {
        if case let groups = snapshot.missingValues, !groups.isEmpty {
            let advice = snapshot.repairAdvice.map { " \($0)" } ?? ""
            return groups.map { "\($0.text)." }.joined(separator: " ") + advice
        }
        let verdicts = ChallengeLimits.all.map { $0.rules.verdict(on: ChallengeEvidence(snapshot)) }
        let cost = snapshot.settled(.messagesPerValue)
        let causes: [(challenge: String, text: String)] = zip(ChallengeLimits.all, verdicts)
            .compactMap { limits, verdict in
                guard let excess = verdict.excesses.first else { return nil }
                let cause = excess.cause(in: snapshot.scenario, messagesPerBroadcast: cost)
                guard excess.metric != .messagesPerOperation,
                    !snapshot.scenario.broadcastProtocol.rule.floods,
                    let most = snapshot.valueStates.groups.first(where: {
                        $0.state.isUnderWay && !$0.state.isMoving
                    })
                else { return (limits.shortName, cause) }
                return (limits.shortName, "Values are held back: now \(most.text).")
            }
        guard let first = causes.first else {
            if verdicts[0].gaps.contains(.unmeasured), let most = snapshot.valueStates.groups.first
            {
                return "No value has reached every node yet; \(most.text)."
            }
            if verdicts[0].gaps.contains(.faults) {
                return "The limits are for runs without faults."
            }
            if snapshot.phase == .finished, let reason = verdicts[0].reasons.first {
                return "The run is not judged: \(reason)."
            }
            return verdicts[0].gaps.contains(.unmeasured)
                ? "Client reads will show how fast values spread."
                : "Everything is below the limits of both challenges."
        }
        return causes.allSatisfy { $0.text == first.text }
            ? first.text : causes.map { "\($0.challenge): \($0.text)" }.joined(separator: " ")
    }

}

extension ClusterSnapshot {
    /// A sentence that says what would deliver the values that have stopped; nil if there are none,
    /// or if nothing would.
    var repairAdvice: String? {
        let isRepairable = valueStates.incomplete.contains {
            $0.state.hasStopped && !$0.holders.isEmpty
        }
        return isRepairable && !scenario.broadcastProtocol.repairsLosses
            ? "Nothing repairs that: try :gossip-mode push." : nil
    }
}
