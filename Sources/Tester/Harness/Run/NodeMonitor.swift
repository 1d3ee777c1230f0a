import Engine

/// The facts that a `ProcessRun` remembers in order to detect nodes that exit, hang or flood.
///
/// Most checks compare a node with its earlier state. For example, a node whose unfinished line has
/// had the same length for a second has probably forgotten the newline. The checks themselves are
/// in `ProcessRun.monitorNodes`.
///
/// Integer keys are the indices of nodes. Times are on the run's clock, unless stated otherwise.
struct NodeMonitor {
    /// The lines that a node has printed since a moment on the machine's clock.
    struct Lines {
        var count = 0
        let since: Instant
    }

    /// A line that a node has begun to print, but has not ended.
    struct UnfinishedLine {
        let byteCount: Int
        /// The time since which the line has not grown.
        let since: Instant
    }

    /// The start of a period in which a node's input queue has not fallen below its initial size.
    struct InputBacklog {
        let since: Instant
        /// The bytes that waited for the node at that time.
        let queuedByteCount: Int
        /// The bytes that the node had taken by that time.
        let writtenByteCount: Int
    }

    /// The value of `deliveredCount` at some time.
    struct DeliverySample {
        let count: Int
        let time: Instant
    }

    /// The time between two checks of all nodes.
    static let interval = TimeSpan.milliseconds(100)

    var nextCheckTime = Instant(microseconds: .min)
    /// The time at which this process last resumed from a suspension of over a second; initially
    /// far in the past.
    var lastSuspension = Instant(microseconds: -1_000_000_000)

    // MARK: Each node

    /// The programs that exited on their own, each with a text such as `ended with status 1`.
    var exitsByNode: [Int: String] = [:]
    /// The latest time at which each node was killed, restarted, paused or resumed.
    var latestFaultTimes: [Int: Instant] = [:]
    var unfinishedLines: [Int: UnfinishedLine] = [:]
    var inputBacklogs: [Int: InputBacklog] = [:]
    /// The lines that each node has printed since its output rate was last measured.
    var recentLineCounts: [Int: Lines] = [:]
    /// The first line of each node that had more than one message. A later empty line shows that
    /// two threads printed concurrently.
    var firstMultiMessageLines: [Int: ArraySlice<UInt8>] = [:]
    /// The number of requests that each node has not answered in time.
    var timeoutCounts: [Int: Int] = [:]

    // MARK: Message storms

    /// The number of messages between nodes that have arrived.
    var deliveredCount = 0
    /// The links that have carried messages, each as `source * nodeCount + destination`.
    var usedLinks: Set<Int> = []
    /// The sample from which the next message rate is measured.
    var latestDeliverySample = DeliverySample(count: 0, time: .zero)
    /// True if a message storm has ended the run.
    var hasMessageStorm = false

    // MARK: Reported mistakes

    /// The kinds of mistakes already reported, by the name of the node.
    var reportedKinds: [String: Set<Mistake.Kind>] = [:]
    /// The mistakes that may still be withdrawn.
    var provisionalMistakes: [Mistake] = []

    /// Clears all times and counts, because the run's clock restarts at zero after the setup. Keeps
    /// only what has been found out about the nodes.
    mutating func restart() {
        var fresh = NodeMonitor()
        fresh.exitsByNode = exitsByNode
        fresh.firstMultiMessageLines = firstMultiMessageLines
        fresh.reportedKinds = reportedKinds
        fresh.provisionalMistakes = provisionalMistakes
        self = fresh
    }
}
