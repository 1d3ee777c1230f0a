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
    /// The challenges to judge by: none, one that the user has chosen, or both 3d and 3e.
    let challenges: [BroadcastChallenge]

    let title = "challenge"

    /// The metric that exceeds its limit, and the settings of the run.
    private struct CauseKey: Equatable {
        let metric: Metric
        let scenario: Scenario
    }

    /// The sentences that explain an excess by the settings. They need the distances between the
    /// nodes of the topology, which are too slow to compute for each frame.
    private static let causesInSettings = Cache<CauseKey, String>()

    func title(within columns: Int) -> String {
        let shows3dAnd3e = challenges == BroadcastChallenge.withLimits
        guard shows3dAnd3e else { return title }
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

    /// The explanation: of missing values, of excesses, of gaps, or else that all is well.
    private var text: String {
        if let textOnMissingValues { return textOnMissingValues }

        let verdicts = challenges.map {
            $0.result(of: [ChallengeEvidence(snapshot)]).overallVerdict
        }
        if let text = textOnExcesses(in: verdicts) { return text }

        // 3d and 3e prescribe the same cluster and load, so the first verdict speaks for both.
        guard let verdict = verdicts.first else { return "" }
        return textOnGaps(in: verdict) ?? textWhileAllIsWell(verdict)
    }

    /// A sentence for each group of missing values, and advice; nil if none are missing.
    private var textOnMissingValues: String? {
        let missing = snapshot.missingValues
        if missing.isEmpty { return nil }
        let advice = snapshot.repairAdvice.map { " \($0)" } ?? ""
        return missing.map { "\($0.text)." }.joined(separator: " ") + advice
    }

    /// Returns a cause for each challenge whose limits the run exceeds; nil if there is none.
    /// `verdicts` are in the order of `challenges`.
    private func textOnExcesses(in verdicts: [ChallengeVerdict]) -> String? {
        var causes: [(challenge: String, text: String)] = []
        for (challenge, verdict) in zip(challenges, verdicts) {
            if let cause = causeOfFirstExcess(in: verdict) {
                causes.append((challenge.name, cause))
            }
        }
        guard let first = causes.first else { return nil }

        // If every challenge fails for the same cause, the cause is given once, without names.
        let isCommonCause = causes.count { $0.text == first.text } == challenges.count
        return isCommonCause
            ? first.text : causes.map { "\($0.challenge): \($0.text)" }.joined(separator: " ")
    }

    /// Returns why the run exceeds a limit; nil if it exceeds none.
    private func causeOfFirstExcess(in verdict: ChallengeVerdict) -> String? {
        guard let excess = verdict.excesses.first else { return nil }
        let key = CauseKey(metric: excess.metric, scenario: snapshot.scenario)
        let causeInSettings = Self.causesInSettings.value(for: key) {
            excess.cause(in: snapshot.scenario)
        }

        // For flooding (sending each value to all neighbours), that sentence already names the hops
        // and the waits. For other protocols it is vague, and held-back values say more.
        let isAboutLatency = excess.metric != .messagesPerOperation
        let isFlooding = snapshot.scenario.broadcastProtocol.rule.floods
        guard isAboutLatency, !isFlooding, let heldBackValues else { return causeInSettings }
        return "Values are held back: now \(heldBackValues.text)."
    }

    /// The largest group of values that are waiting at nodes to be sent later; nil if there are
    /// none. Values in flight, or in validation, count as moving.
    private var heldBackValues: ValueStates.StateCount? {
        // The counts are ordered highest first.
        snapshot.valueStates.incompleteCountsByState.first {
            $0.state.isUnderWay && !$0.state.isMoving
        }
    }

    // MARK: Runs that exceed no limit

    /// Returns why the run cannot be judged; nil if no gap is worth naming at present.
    private func textOnGaps(in verdict: ChallengeVerdict) -> String? {
        if let text = textOnFirstValues(verdict) { return text }
        if verdict.gaps.contains(.faults) { return "The limits are for runs without faults." }

        // The remaining gaps are named once the run has ended, or at once if the run lacks the
        // cluster and the load for which the limits are meant.
        let hasOtherSetup = hasLimits && !ChallengeLimits.areMeant(for: snapshot.scenario)
        guard snapshot.phase == .finished || hasOtherSetup else { return nil }
        guard let firstGapText = verdict.reasons.first else { return nil }
        return "The run is not judged: \(firstGapText)."
    }

    /// Returns where most values are while the run waits for its first measurement; nil once all
    /// metrics are measured, or if no value is *incomplete*, that is, still lacking at some node.
    private func textOnFirstValues(_ verdict: ChallengeVerdict) -> String? {
        guard verdict.gaps.contains(.unmeasured),
            let largestGroup = snapshot.valueStates.incompleteCountsByState.first
        else { return nil }
        return "No value has reached every node yet; \(largestGroup.text)."
    }

    /// Returns the text for a run against which nothing speaks so far.
    private func textWhileAllIsWell(_ verdict: ChallengeVerdict) -> String {
        guard hasLimits else {
            return "This challenge has no limits: every node must have every value in the end."
        }
        // The challenges measure latency by the clients' reads.
        let awaitsReads = verdict.gaps.contains(.unmeasured)
        if awaitsReads { return "Client reads will show how fast values spread." }

        // A run with the cluster and the load for these limits is judged by both 3d and 3e.
        return "Everything is below the limits of both challenges."
    }

    private var hasLimits: Bool { challenges.contains { $0.limits != nil } }
}

extension ClusterSnapshot {
    /// A sentence that says what would deliver the values that have stopped; nil if there are none,
    /// or if nothing would.
    var repairAdvice: String? {
        if needsRejoin { return "Only a rejoin repairs that: try :rejoin-interval 30s." }
        return needsGossip ? "Nothing repairs that: try :gossip-mode push." : nil
    }

    /// True if a split brain stops values: groups of nodes have declared each other dead, and make
    /// no contact.
    var needsRejoin: Bool { valueStates.incomplete.contains { $0.state == .splitBrain } }

    /// True if values have stopped, and switching on gossip may deliver them.
    var needsGossip: Bool {
        if needsRejoin || scenario.broadcastProtocol.hasFullLossRepair { return false }

        // A value that has stopped can be sent again only if some node still holds it.
        return valueStates.incomplete.contains { $0.state.hasStopped && !$0.holders.isEmpty }
    }
}
