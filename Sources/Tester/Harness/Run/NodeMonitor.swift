import Engine

/// The facts that a `ProcessRun` remembers in order to detect nodes that exit, hang or flood.
///
/// Most checks compare a node with its earlier state. For example, a node whose unfinished line has
/// had the same length for a second has probably forgotten the newline. The checks themselves are
/// in `ProcessRun.monitorNodes`.
///
/// Integer keys are the indices of nodes. Times are on the *run's clock*, unless stated otherwise.
/// Unlike the machine's clock, it leaves out *suspensions*, in which the tester itself could not
/// run, as after Ctrl-Z.
struct NodeMonitor {
    /// The number of lines that a node has printed since a moment on the machine's clock.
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

    /// A snapshot of the input that a node has not taken yet. It is kept for as long as at least as
    /// many bytes wait, to show that the node is not catching up.
    struct InputBacklog {
        let since: Instant
        /// The bytes that waited for the node at that time.
        let queuedByteCount: Int
        /// The bytes that the node had taken by that time.
        let writtenByteCount: Int
    }

    /// The number of messages between nodes that had arrived by some time.
    struct DeliverySample {
        let count: Int
        let time: Instant
    }

    /// The time between two checks of all nodes.
    static let interval = TimeSpan.milliseconds(100)

    /// The time of the next check; initially far in the past, so that a check is due at once.
    var nextCheckTime = Instant(microseconds: .min)
    /// The time at which the tester last resumed from a suspension of over a second; initially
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
    /// Each node's first line with more text after a message, as in `{…}{…}`. If an empty line
    /// follows later, two threads have printed at the same time.
    var firstMultiMessageLines: [Int: ArraySlice<UInt8>] = [:]
    /// The number of requests that each node has not answered in time.
    var timeoutCounts: [Int: Int] = [:]

    // MARK: Message storms (nodes that flood each other)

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
    /// The reported mistakes that may still prove false, as when an unfinished line ends later.
    var provisionalMistakes: [Mistake] = []

    /// Keeps what has been found out about the nodes, and clears all times and counts. The run's
    /// clock restarts at zero once all nodes are ready, so earlier times would be wrong.
    mutating func restart() {
        var fresh = NodeMonitor()
        fresh.exitsByNode = exitsByNode
        fresh.firstMultiMessageLines = firstMultiMessageLines
        fresh.reportedKinds = reportedKinds
        fresh.provisionalMistakes = provisionalMistakes
        self = fresh
    }
}
