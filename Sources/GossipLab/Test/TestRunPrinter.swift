import Engine
import Files
import Formats
import Harness
import Maelstrom
import Workloads

/// Prints to standard error what happens during a single run of `gossip-lab test`.
///
/// It prints the nodes' mistakes and the checker's counterexamples. The `--log-…` options add the
/// nodes' own standard error, and messages as they are sent (`>`) and as they arrive (`<`):
///
///     n0 > n1: {"type":"gossip"}
///     n1 < n0: {"type":"gossip"}
struct TestRunPrinter {
    private let plan: TestPlan
    private let progress: ProgressLine
    private let showsStderr: Bool
    private let showsSends: Bool
    private let showsDeliveries: Bool
    private var stderrTail: StderrTail
    private var mistakes = DelayedMistakes()

    /// The printer clears `progress` before it prints.
    init(for command: TestCommand, plan: TestPlan, folder: String, progress: ProgressLine) {
        self.plan = plan
        self.progress = progress
        showsStderr = command.logStderr
        showsSends = command.logNetSend
        showsDeliveries = command.logNetRecv
        stderrTail = StderrTail(of: plan.nodeNames, in: folder)
    }

    /// Prints `notifications`, the nodes' new lines of standard error, and the mistakes that have
    /// waited for `delay`. If `delay` is nil, no mistakes are printed.
    mutating func show(
        _ notifications: [ProcessRun.Notification], mistakesOlderThan delay: Duration?
    ) {
        var texts = notifications.compactMap { take($0) }
        if showsStderr { texts += stderrTail.readNewLines() }
        if let delay { texts += mistakes.takeTexts(olderThan: delay) }

        if !texts.isEmpty { progress.clear() }
        for text in texts { StandardError.writeLine(text) }
    }

    /// Takes note of a notification, and returns the text to print now; nil for most events.
    private mutating func take(_ notification: ProcessRun.Notification) -> String? {
        switch notification {
        case .mistake(let mistake):
            mistakes.add(mistake)
            return nil
        case .withdrawn(let mistake):
            return mistakes.withdraw(mistake)
        case .counterexample(let counterexample):
            return counterexample.text
        case .clientMessage(let source, let destination, let body):
            // No flag is checked, because these notifications come only with `--log-net-send`.
            return "\(source) > \(destination): \(String(decoding: body, as: UTF8.self))"
        case .forwarded(let message):
            // A node has sent a message in a client's name. Print it only if it goes to a built-in
            // service, such as `lin-kv`: if it goes to a node, it also comes as a client message.
            guard showsSends, Services.addresses.contains(message.receiver) else { return nil }
            return "\(message.client) > \(message.receiver): \(JSONValue.object(message.body))"
        case .event(let entry, let bytes, _):
            let body = String(decoding: bytes ?? [], as: UTF8.self)
            switch entry.event {
            case .sent(let message) where showsSends:
                return "\(name(of: message.source)) > \(name(of: message.destination)): \(body)"
            case .delivered(let message) where showsDeliveries:
                return "\(name(of: message.destination)) < \(name(of: message.source)): \(body)"
            default:
                return nil
            }
        }
    }

    /// Returns the name of a node or service, such as `n0` or `lin-kv`.
    private func name(of node: NodeID) -> String { plan.addresses[node.index] }
}

/// The mistakes that are printed during a run.
///
/// Each is delayed briefly, because most runs end sooner and the report includes it. Repeats of a
/// kind are limited, so that many nodes with the same mistake do not fill the screen.
private struct DelayedMistakes {
    private static let maxPrintedPerKind = 4

    /// The mistakes that are not due yet, the oldest first.
    private var waiting: [(mistake: Mistake, since: ContinuousClock.Instant)] = []
    /// The number of mistakes of each kind that have become due, whether printed or not.
    private var dueCounts: [Mistake.Kind: Int] = [:]

    mutating func add(_ mistake: Mistake) { waiting.append((mistake, .now)) }

    /// Returns the sentence that withdraws a mistake which has proved false; nil if the mistake was
    /// still waiting, or if more than `maxPrintedPerKind` of its kind have become due.
    mutating func withdraw(_ mistake: Mistake) -> String? {
        if let index = waiting.firstIndex(where: { $0.mistake == mistake }) {
            waiting.remove(at: index)
            return nil
        }
        guard dueCounts[mistake.kind, default: 0] <= Self.maxPrintedPerKind else { return nil }
        return "\(mistake.withdrawalSentence)\n"
    }

    mutating func takeTexts(olderThan delay: Duration) -> [String] {
        let due = waiting.prefix { ContinuousClock.now - $0.since >= delay }
        waiting.removeFirst(due.count)
        return due.compactMap { countAndDescribe($0.mistake) }
    }

    /// Returns the text of a mistake: in full for the first of its kind, in one line for the next
    /// three, and nil after that.
    private mutating func countAndDescribe(_ mistake: Mistake) -> String? {
        dueCounts[mistake.kind, default: 0] += 1
        return switch dueCounts[mistake.kind, default: 0] {
        case 1: "\(mistake)\n"
        case 2...Self.maxPrintedPerKind: "\(mistake.sentence)\n"
        default: nil
        }
    }
}
