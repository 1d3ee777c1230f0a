import Drawing
import Engine
import Formats
import Text

/// The reasons why a run fails its challenges. `OutcomeBar` shows the result itself.
///
/// The challenges are Fly.io's broadcast challenges, of which 3d and 3e limit the latency and the
/// messages per operation. A verdict on a run lists its *excesses*, the limits that it exceeds, and
/// its *gaps*, the reasons why it cannot be judged.
///
/// ```
///  3d: The farthest nodes are 8 hops of 100 ms apart. 3e: Each value crosses each of …
/// ```
struct ChallengePane: Pane {
    let snapshot: ClusterSnapshot
    let challenges: [BroadcastChallenge]

    let title = "challenge"

    private struct CauseKey: Equatable {
        let metric: Metric
        let scenario: Scenario
    }

    /// A cause needs the graph's distances, which are too slow to find for each frame.
    private static let causes = Cache<CauseKey, String>()

    func title(within columns: Int) -> String {
        guard challenges == BroadcastChallenge.withLimits else { return title }
        let descriptions = [
            "Fly.io's 3d asks for low latency, 3e for few messages",
            "3d: low latency, 3e: few messages",
        ]
        return descriptions.map { "\(title) ── \($0)" }.first { $0.columns <= columns } ?? title
    }

    func summary(within columns: Int) -> StyledText { .label(text.abridged(to: columns)) }

    func draw(on canvas: inout Canvas, in area: Rect) {
        canvas.write(text, wrappedIn: area, style: .label)
    }

    /// The explanation: of missing values if there are any, otherwise of the exceeded limits, and
    /// otherwise of the state of the verdict.
    private var text: String {
        let missing = snapshot.missingValues
        if !missing.isEmpty {
            let advice = snapshot.repairAdvice.map { " \($0)" } ?? ""
            return missing.map { "\($0.text)." }.joined(separator: " ") + advice
        }

        let verdicts = challenges.map { $0.result(of: [ChallengeEvidence(snapshot)]).verdict }
        var causes: [(challenge: String, text: String)] = []
        for (challenge, verdict) in zip(challenges, verdicts) {
            if let cause = causeOfFirstExcess(in: verdict) {
                causes.append((challenge.name, cause))
            }
        }
        guard let first = causes.first else { return verdicts.first.map(textWithoutExcess) ?? "" }

        let isCommonCause = causes.count { $0.text == first.text } == challenges.count
        return isCommonCause
            ? first.text : causes.map { "\($0.challenge): \($0.text)" }.joined(separator: " ")
    }

    /// Returns why the run exceeds a limit; nil if it exceeds none.
    private func causeOfFirstExcess(in verdict: ChallengeVerdict) -> String? {
        guard let excess = verdict.excesses.first else { return nil }
        let key = CauseKey(metric: excess.metric, scenario: snapshot.scenario)
        let causeInSettings = Self.causes.value(for: key) { excess.cause(in: snapshot.scenario) }

        // Unless the nodes flood, values that are waiting right now explain a high latency.
        let isAboutLatency = excess.metric != .messagesPerOperation
        guard isAboutLatency, !snapshot.scenario.broadcastProtocol.rule.floods else {
            return causeInSettings
        }
        let waiting = snapshot.valueStates.groups.first {
            $0.state.isUnderWay && !$0.state.isMoving
        }
        guard let waiting else { return causeInSettings }
        return "Values are held back: now \(waiting.text)."
    }

    /// Returns why a run that exceeds no limit is not judged, or else that all is well.
    private func textWithoutExcess(_ verdict: ChallengeVerdict) -> String {
        let gaps = verdict.gaps
        if gaps.contains(.unmeasured), let largestGroup = snapshot.valueStates.groups.first {
            return "No value has reached every node yet; \(largestGroup.text)."
        }
        if gaps.contains(.faults) { return "The limits are for runs without faults." }

        let hasLimits = challenges.contains { $0.limits != nil }
        let hasOtherLoad = hasLimits && !ChallengeLimits.areMeant(for: snapshot.scenario)
        if snapshot.phase == .finished || hasOtherLoad, let reason = verdict.reasons.first {
            return "The run is not judged: \(reason)."
        }
        guard hasLimits else {
            return "This challenge has no limits: every node must have every value in the end."
        }
        return gaps.contains(.unmeasured)
            ? "Client reads will show how fast values spread."
            : "Everything is below the limits of both challenges."
    }
}

extension ClusterSnapshot {
    /// A sentence that says what would deliver the values that have stopped; nil if there are none,
    /// or if nothing would.
    var repairAdvice: String? {
        if valueStates.incomplete.contains(where: { $0.state == .splitBrain }) {
            return "Only a rejoin repairs that: try :rejoin-interval 30s."
        }

        let isRepairable = valueStates.incomplete.contains {
            $0.state.hasStopped && !$0.holders.isEmpty
        }
        return isRepairable && !scenario.broadcastProtocol.repairsLosses
            ? "Nothing repairs that: try :gossip-mode push." : nil
    }
}
