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
        if let file = snapshot.scenario.protocolFile, isMissingValues {
            let traffic = snapshot.statistics.traffic
            return "Some nodes lack old values. "
                + (traffic.cutCount + traffic.lostCount + traffic.downCount > 0
                    ? "Messages were lost, and \(file.name) has not repaired that so far."
                    : "No message was lost: \(file.name) has not sent them there so far.")
        }
        let spreading = snapshot.scenario.broadcastProtocol
        if isMissingValues, !spreading.repairsLosses, let repair = spreading.lazyRepair {
            return "Some nodes lack old values. \(repair) repair only recent ones: try "
                + ":gossip-mode push."
        }
        if isMissingValues {
            return "Some nodes lack old values. Messages were lost"
                + (spreading.repairsLosses
                    ? ". Anti-entropy will deliver the values later."
                    : ", and nothing repairs that: try :gossip-mode push.")
        }
        let verdicts = ChallengeLimits.all.map { $0.rules.verdict(on: ChallengeEvidence(snapshot)) }
        if verdicts.contains(where: { $0.failures.contains(.missingValues) }) {
            return "Some values are still spreading, and have already taken too long."
        }
        let cost = snapshot.settledMessagesPerValue
        let causes: [(challenge: String, text: String)] = zip(ChallengeLimits.all, verdicts)
            .compactMap { limits, verdict in
                guard let excess = verdict.excesses.first else { return nil }
                // Nothing is known of the paths and the timers of a protocol file.
                let cause =
                    snapshot.runsProtocolFile && excess.metric != .messagesPerOperation
                    ? "Values take too many hops, or wait too long at each."
                    : excess.cause(in: snapshot.scenario, messagesPerBroadcast: cost)
                return (limits.shortName, cause)
            }
        guard let first = causes.first else {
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

    /// True if nodes lack old values, which fails both challenges regardless of other metrics.
    private var isMissingValues: Bool {
        !snapshot.outdatedNodes.isEmpty || OverdueValues(snapshot) != nil
    }
}
