import Engine
import Text

/// The changes with which real nodes would meet all limits of a challenge, as a report shows them:
///
///     To pass 3d with about 23.5 msgs/op, make these 2 changes:
///     1. Use a star: link n0 to every other node, and use no other links. Forward each new …
///     2. Do not send a value back to the node that it came from.
struct Recommendation {
    enum Step {
        case answerFirst
        case forwardOnlyNew
        /// Forward values over a star around `hub`. The flags tell nodes to keep a habit: not
        /// sending values back, and sending in batches.
        case star(hub: String, skipsSender: Bool, keepsBatches: Bool)
        /// Use a star for nodes that gossip periodically instead of forwarding each value.
        case starForRounds(hub: String)
        case skipSender
        case acknowledge
        case waitBeforeRetry
        case batches(every: TimeSpan, areAcknowledged: Bool)
        /// Send the whole set periodically, besides forwarding new values.
        case antiEntropy(every: TimeSpan)
        case rounds(every: TimeSpan)
        /// Send the whole set periodically, and nothing else.
        case onlyWholeSets(every: TimeSpan)
    }

    var steps: [Step]
    /// The number of messages that the run would need with these changes, at the full load.
    let messageCount: Double
    /// True if only retries would repair losses. A run without faults cannot show that the nodes
    /// have them.
    var reliesOnRetries = false

    func adviceLines(for limits: ChallengeLimits, predictedCost cost: Double) -> [String] {
        let changes = steps.count == 1 ? "this change" : "these \(steps.count) changes"
        var lines = [
            "To pass \(limits.shortName) with about \(cost.fixed(1)) msgs/op, make \(changes):"
        ]
        for (index, step) in steps.enumerated() { lines.append("\(index + 1). \(step.text)") }

        if reliesOnRetries && !steps.contains(where: \.prescribesRetries) {
            // A run ends with a recovery period, in which values must arrive after a partition.
            // Exponential back-off can outlast that period, and a star has no second path.
            lines.append(
                "This survives partitions if you resend a value until it is acknowledged, and back "
                    + "off to 2 s at most.")
        }
        return lines
    }
}

extension Recommendation.Step {
    /// The end of each instruction to resend. Its wait of one second is five round trips in the
    /// challenges, and a tenth of their recovery period.
    private static let retryRule = "if 1 s passes without an acknowledgement, as often as needed"

    private static func starSentence(around hub: String) -> String {
        "Use a star: link \(hub) to every other node, and use no other links."
    }

    /// The instruction for the user.
    ///
    /// Users follow it literally, so it must state everything that the predicted cost assumes. Only
    /// the steps that prescribe a star say "neighbours": otherwise the word is ambiguous, because a
    /// node may ignore the topology that it was given.
    fileprivate var text: String {
        switch self {
        case .answerFirst:
            "Answer each request first, before any neighbour has replied. Send to all receivers in "
                + "parallel."
        case .forwardOnlyNew:
            "Forward a value only when it is new to the node, and never when another copy arrives."
        case .star(let hub, let skipsSender, let keepsBatches):
            "\(Self.starSentence(around: hub)) Forward each new value to all neighbours in parallel"
                + (skipsSender ? ", except its sender." : ".")
                + (keepsBatches ? " Keep sending in batches, as often as now." : "")
        case .starForRounds(let hub):
            "\(Self.starSentence(around: hub)) Gossip with all neighbours in parallel, also about the "
                + "values of other nodes."
        case .skipSender:
            "Do not send a value back to the node that it came from."
        case .acknowledge:
            "Acknowledge each message with values, and resend it \(Self.retryRule)."
        case .waitBeforeRetry:
            "Resend a value only \(Self.retryRule)."
        case .batches(let interval, let areAcknowledged):
            "Never send a value immediately. For each node that you send values to, collect the "
                + "new ones, and send them in one batch every \(interval.spaced), unless it is "
                + "empty."
                + (areAcknowledged
                    ? " Acknowledge each batch, and resend it only \(Self.retryRule)." : "")
        case .antiEntropy(let interval):
            "Send the whole set every \(interval.spaced), to each node that you push values to. "
                + "Forward the new values in such a set like any others."
        case .rounds(let interval):
            "Contact all your peers once every \(interval.spaced), without waiting for replies."
        case .onlyWholeSets(let interval):
            "Send all values over each link of the star every \(interval.spaced), even if none is "
                + "new. Send nothing else between nodes, not even replies."
        }
    }

    /// True if the step settles the retries, so that the advice needs no reminder of them.
    fileprivate var prescribesRetries: Bool {
        switch self {
        case .acknowledge, .waitBeforeRetry, .batches: true
        default: false
        }
    }
}
