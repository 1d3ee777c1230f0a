import Engine
import Text

/// Detects a *message storm*, in which the nodes send each other far more messages than any
/// protocol needs. Such a run would take minutes and gigabytes, so it ends without a verdict.
final class StormDetector {
    /// A storm has more messages between nodes than this in total.
    private static let stormMessageCount = 100_000
    /// A storm also has more messages than this per second.
    private static let stormMessagesPerSecond = 2_000

    private let nodeCount: Int
    /// The number of messages between nodes that have arrived.
    private var deliveredCount = 0
    /// The links that have carried messages, each as `source * nodeCount + destination`.
    private var usedLinks: Set<Int> = []
    /// An earlier `deliveredCount`, from which the next message rate is measured.
    private var latestSample = (count: 0, time: Instant.zero)
    private(set) var hasEndedRun = false

    init(nodeCount: Int) { self.nodeCount = nodeCount }

    func recordDelivery(from source: NodeID, to destination: NodeID) {
        deliveredCount += 1
        usedLinks.insert(source.index * nodeCount + destination.index)
    }

    /// Forgets the messages of the setup. Must be called before the first `check`.
    func restart() {
        deliveredCount = 0
        usedLinks = []
    }

    /// Returns the reason to end the run; nil if there is no storm. Measures at most once per
    /// second.
    func check(
        at now: Instant, operationCount: Int, areNodesOverloaded: Bool, isTesterSaturated: Bool
    ) -> String? {
        let earlier = latestSample
        let elapsed: TimeSpan = now - earlier.time
        guard elapsed >= .seconds(1) else { return nil }
        let count = deliveredCount
        latestSample = (count: count, time: now)

        let perSecond = Int(Double(count - earlier.count) / elapsed.inSeconds)
        let perOperation = count / max(1, operationCount)
        let isHeavyTraffic =
            count > Self.stormMessageCount && perSecond > Self.stormMessagesPerSecond
        let limit = maxMessagesPerOperation(areNodesOverloaded: areNodesOverloaded)
        let isStorm = isHeavyTraffic && perOperation > limit
        // An unoptimized tester gives up sooner, and the diagnosis decides whose fault that is.
        guard isStorm || isTesterSaturated else { return nil }

        hasEndedRun = true
        return "a message storm ended the run at \(now.secondsText): the nodes sent each other "
            + "\(perSecond.grouped) messages a second, \(perOperation.grouped) per operation so far"
    }

    /// Returns the most messages per operation that are not a storm.
    ///
    /// Flooding needs two messages per link and value, including acknowledgements. The limit is
    /// twice that, plus a margin, which is small if the nodes cannot keep up.
    private func maxMessagesPerOperation(areNodesOverloaded: Bool) -> Int {
        let margin = areNodesOverloaded ? 100 : 2_000
        let floodingMessageCount = 2 * usedLinks.count
        return 2 * floodingMessageCount + margin
    }
}
