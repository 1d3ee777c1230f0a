import Drawing
package import Engine
import Formats
import Text

/// The result of a run in a few words, the largest on the screen: `3d NOT PASSED  median 449 ms,
/// limit 400`.
package struct Outcome: Hashable, Sendable {
    /// The verdict in capitals, after the name of the challenge if there is one: `3d NOT PASSED`.
    package let word: String
    /// The explanation after the verdict; empty if the verdict says everything.
    let reason: String
    let status: LimitStatus

    package init(_ word: String, _ reason: String = "", _ status: LimitStatus) {
        self.word = word
        self.reason = reason
        self.status = status
    }

    /// Creates the result for a challenge, with the first reason.
    package init(_ result: ChallengeResult) {
        let verdict = result.verdict
        var reason = verdict.reasons.first ?? result.proviso ?? ""
        if case .excess(let excess)? = verdict.failures.first { reason = excess.text }

        // A gap is a reason why the run cannot be judged, such as that it is unfinished.
        let status: LimitStatus =
            if verdict == .passed {
                .kept
            } else if verdict.gaps.isEmpty {
                .broken
            } else {
                .unmeasured
            }
        self.init("\(result.name) \(verdict.word.uppercased())", reason, status)
    }

    /// Creates the result so far of a simulated run. An unfinished run reports its progress rather
    /// than a verdict, unless its faults or its load already rule the challenge out.
    init(of snapshot: ClusterSnapshot, in challenge: BroadcastChallenge) {
        let result = challenge.result(of: [ChallengeEvidence(snapshot)])
        let gaps = result.verdict.gaps
        let isRunning = gaps.contains(.unfinished) && snapshot.phase != .finished
        let hasOtherLoad =
            challenge.limits != nil && !ChallengeLimits.areMeant(for: snapshot.scenario)

        if !isRunning || gaps.contains(.faults) || hasOtherLoad {
            self.init(result)
        } else if challenge.limits == nil {
            self.init("\(challenge.name) RUNNING", "the final reads decide", .unmeasured)
        } else if gaps.contains(.unmeasured) {
            self.init(challenge.name, "not measured yet", .unmeasured)
        } else {
            self.init("\(challenge.name) OK SO FAR", "within the limits", .kept)
        }
    }
}

extension ChallengeLimits.Excess {
    /// The measurement and its limit: `77.6 msgs/op, limit 30`, `median 441 ms, limit 400`.
    var text: String {
        let measurement =
            switch metric {
            case .messagesPerOperation: "\(value.withOneDecimal) msgs/op"
            // The quantile 1 is the maximum.
            case .stable(1): "max \(value.whole) ms"
            default: "median \(value.whole) ms"
            }
        return "\(measurement), limit \(limit.whole)"
    }
}

/// The result of comparing a measurement with a limit.
package enum LimitStatus: Hashable, Sendable {
    case unmeasured
    case kept
    case broken

    var glyph: String {
        switch self {
        case .unmeasured: "—"
        case .kept: "✓"
        case .broken: "✗"
        }
    }

    var style: Style {
        switch self {
        case .unmeasured: .faint
        case .kept: .pass
        case .broken: .fail
        }
    }
}
