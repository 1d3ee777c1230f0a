import Drawing
package import Engine
import Formats
import Text

/// The result of a run in a few words, which the screen shows prominently:
///
///     3d NOT PASSED  median 449 ms, limit 400
///     └─── word ──┘  └─────── reason ───────┘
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

    /// Creates the outcome of a challenge. Of several reasons for its verdict, it gives the first.
    package init(_ result: ChallengeResult) {
        let verdict = result.overallVerdict
        let reason: String
        if case .excess(let excess)? = verdict.failures.first {
            reason = excess.text
        } else {
            // A proviso qualifies a pass: "without partitions".
            reason = verdict.reasons.first ?? result.passQualifier ?? ""
        }

        let status: LimitStatus =
            if verdict == .passed {
                .kept
            } else if verdict.gaps.isEmpty {
                .broken
            } else {
                .unmeasured
            }
        self.init("\(result.name) \(verdict.label.uppercased())", reason, status)
    }

    /// Creates the result so far of a simulated run. An unfinished run reports its progress rather
    /// than a verdict, unless it has already failed, or its cluster, load or faults rule the
    /// challenge out.
    init(of snapshot: ClusterSnapshot, in challenge: BroadcastChallenge) {
        let result = challenge.result(of: [ChallengeEvidence(snapshot)])
        let verdict = result.overallVerdict

        let hasFailed = !verdict.failures.isEmpty
        let awaitsEnd = verdict.gaps.contains(.unfinished) && snapshot.phase != .finished
        let hasLimits = challenge.limits != nil
        let hasWrongLoad = hasLimits && !ChallengeLimits.areMeant(for: snapshot.scenario)
        let isRuledOut = verdict.gaps.contains(.faults) || hasWrongLoad

        let isStillOpen = awaitsEnd && !hasFailed && !isRuledOut
        guard isStillOpen else {
            self.init(result)
            return
        }

        if !hasLimits {
            self.init("\(challenge.name) RUNNING", "the final reads decide", .unmeasured)
        } else if verdict.gaps.contains(.unmeasured) {
            self.init(challenge.name, "not measured yet", .unmeasured)
        } else {
            // The run has not failed, so the verdict has found no missed limit.
            self.init("\(challenge.name) OK SO FAR", "within the limits", .kept)
        }
    }
}

extension ChallengeLimits.Excess {
    /// The measurement and its limit: `77.6 msgs/op, limit 30`, `median 441 ms, limit 400`.
    var text: String {
        // The challenges limit three metrics: the messages, and the maximum and the median of the
        // stable latency. The argument of `.stableLatency` is a quantile.
        let maximumLatency = Metric.stableLatency(1)
        let measurement =
            switch metric {
            case .messagesPerOperation: "\(value.withOneDecimal) msgs/op"
            case maximumLatency: "max \(value.withNoDecimals) ms"
            default: "median \(value.withNoDecimals) ms"
            }
        return "\(measurement), limit \(limit.withNoDecimals)"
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
