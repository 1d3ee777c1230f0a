import Drawing
import Engine
import Formats
import Text

/// The reasons why a run fails its challenges. `OutcomeBar` shows the result itself.
///
/// The text explains the excesses and the gaps of a `ChallengeVerdict`:
///
/// ```
///  3d: The farthest nodes are 8 hops of 100 ms apart. 3e: Each value crosses each of …
/// ```
struct ChallengePane: Pane {
    let snapshot: ClusterSnapshot
    /// The challenges to judge by. A run with the cluster and load that 3d and 3e prescribe gets
    /// both, unless the user has chosen a challenge without limits. Any other run gets the user's
    /// choice, if there is one.
    let challenges: [BroadcastChallenge]
    /// The advice for values that have stopped; nil for none.
    var repairAdvice: String?

    let title = "challenge"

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
        return descriptions.map { "\(title) ── \($0)" }.first { $0.displayWidth <= columns }
            ?? title
    }

    func summary(within columns: Int) -> StyledText { .label(text.abridged(to: columns)) }

    func draw(on canvas: inout Canvas, in area: Rect) {
        canvas.write(text, wrappedIn: area, style: .label)
    }

    private var text: String {
        if let textOnMissingValues { return textOnMissingValues }

        let verdicts = challenges.map {
            $0.result(of: [ChallengeEvidence(snapshot)]).overallVerdict
        }
        if let text = textOnExcesses(in: verdicts) { return text }

        // 3d and 3e prescribe the same cluster and load, so the first verdict speaks for both.
        guard let verdict = verdicts.first else { return "" }
        if verdict.gaps.contains(.unmeasured) { return textBeforeFirstMeasurement(verdict) }
        return textOnGaps(in: verdict) ?? textWhileAllIsWell
    }

    /// A sentence for each group of missing values, and advice; nil if none are missing.
    private var textOnMissingValues: String? {
        let missing = snapshot.missingValues
        if missing.isEmpty { return nil }
        let advice = repairAdvice.map { " \($0)" } ?? ""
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

        // The settings explain the number of messages. They also explain the latency of a flood:
        // "The farthest nodes are 8 hops of 100 ms apart."
        let isExplainedBySettings =
            excess.metric == .messagesPerOperation
            || snapshot.scenario.broadcastProtocol.rule.floods

        // For the latency of other protocols, it says more to show where values are waiting.
        if !isExplainedBySettings, let heldBackValues {
            return "Values are held back: now \(heldBackValues.text)."
        }

        let key = CauseKey(metric: excess.metric, scenario: snapshot.scenario)
        return Self.causesInSettings.value(for: key) { excess.cause(in: snapshot.scenario) }
    }

    /// The largest group of values that are waiting at nodes to be sent later; nil if there are
    /// none. Values in flight, or in validation, count as moving.
    private var heldBackValues: ValueStates.StateCount? {
        // The largest group comes first.
        snapshot.valueStates.incompleteCountsByState.first {
            $0.state.isUnderWay && !$0.state.isMoving
        }
    }

    // MARK: Runs that exceed no limit

    /// Returns the text while a metric that has a limit is still unmeasured.
    private func textBeforeFirstMeasurement(_ verdict: ChallengeVerdict) -> String {
        if let largestGroup = snapshot.valueStates.incompleteCountsByState.first {

            // Values from before a change of settings may be complete, but are not measured.
            let fact =
                snapshot.disturbances.hasChanges
                ? "Nothing is measured since the change" : "No value has reached every node yet"
            return "\(fact); \(largestGroup.text)."
        }
        // No value is on its way, but a latency is measured only when clients read the values.
        return textOnGaps(in: verdict) ?? "Client reads will show how fast values spread."
    }

    /// Returns why the run cannot be judged; nil if no gap is worth naming at present.
    private func textOnGaps(in verdict: ChallengeVerdict) -> String? {
        if verdict.gaps.contains(.faults) { return "The limits are for runs without faults." }

        // The remaining gaps are named once the run has ended, or at once if the run lacks the
        // cluster and the load for which the limits are meant.
        let hasOtherSetup = hasLimits && !ChallengeLimits.areMeant(for: snapshot.scenario)
        guard snapshot.phase == .finished || hasOtherSetup else { return nil }
        guard let firstGapText = verdict.reasons.first else { return nil }
        return "The run is not judged: \(firstGapText)."
    }

    private var textWhileAllIsWell: String {
        guard hasLimits else {
            return "This challenge has no limits: every node must have every value in the end."
        }
        // `textOnGaps` has dealt with any other setup, so `challenges` holds both 3d and 3e here.
        return "Everything is below the limits of both challenges."
    }

    private var hasLimits: Bool { challenges.contains { $0.limits != nil } }
}
