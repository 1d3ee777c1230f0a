/// The surroundings of a `BroadcastNode`'s state machine. It stores the node's values, and records
/// the node's actions as outputs, which the program that embeds the node carries out.
///
/// The node identifies its timers by numbers: the raw values of `NodeTimer`, and higher numbers for
/// the protocol's own timers. The program knows only the two cases of `NodeTimer`, which is public
/// and cannot gain cases:
///
///     the node's timers               the program's timer
///     anti-entropy                ->  antiEntropy
///     batch, the protocol's own   ->  batch, at the earliest of their `deadlines`
///
/// This sharing of `batch` is called *multiplexing*. It begins when the protocol first uses a timer
/// of its own. Until then, each change of the node's batch timer is passed on as it is.
struct OutputHost: NodeHost, Sendable {
    var now = Instant.zero
    private(set) var values = ValueSet()
    var neighbors: ArraySlice<NodeID> {
        didSet { connectionVersion += 1 }
    }
    /// A counter by which a protocol notices that the neighbours may have changed.
    private(set) var connectionVersion = 0
    /// The actions since the current input began.
    var outputs: [NodeOutput] = []
    /// The deadlines by timer number; nil if a timer is not set, and for the anti-entropy timer.
    private var deadlines = [Instant?](repeating: nil, count: NodeTimer.allCases.count)
    /// The deadline that the program has for `NodeTimer.batch`; nil if it has none.
    private var reportedDeadline: Instant?
    /// True once the protocol has used a timer of its own.
    private(set) var isMultiplexing = false

    init(neighbors: ArraySlice<NodeID>) {
        self.neighbors = neighbors
    }

    func holds(_ value: ValueID) -> Bool { values.contains(value) }

    mutating func learn(_ value: ValueID, from source: NodeID?) -> Bool {
        guard values.insert(value) else { return false }
        outputs.append(.learned(value, from: source))
        return true
    }

    mutating func send(_ content: Message.Content, to destination: NodeID) {
        outputs.append(.send(content, to: destination))
    }

    mutating func acknowledge(_ request: RequestID) {
        outputs.append(.acknowledgeBroadcast(request))
    }

    mutating func answer(_ request: RequestID) {
        outputs.append(.answerRead(request, with: values))
    }

    // MARK: Timers

    mutating func set(_ timer: Int, at deadline: Instant?) {
        if timer == NodeTimer.antiEntropy.rawValue {
            report(.antiEntropy, at: deadline)
            return
        }

        if timer >= NodeTimer.allCases.count { isMultiplexing = true }
        while deadlines.count <= timer { deadlines.append(nil) }
        deadlines[timer] = deadline

        // With multiplexing, `updateMultiplexedTimer` reports the deadline at the end of the input.
        if !isMultiplexing { report(.batch, at: deadline) }
    }

    /// Moves `NodeTimer.batch` to the earliest deadline, if that has changed.
    mutating func updateMultiplexedTimer() {
        guard isMultiplexing else { return }
        let earliest = deadlines.lazy.compactMap { $0 }.min()
        if earliest != reportedDeadline { report(.batch, at: earliest) }
    }

    /// Notes that the program's `batch` timer has fired, and is thus no longer set. The next
    /// `updateMultiplexedTimer` then sets it even if the earliest deadline is the same as before.
    mutating func noteBatchTimerFired() { reportedDeadline = nil }

    var timerNumbers: Range<Int> { deadlines.indices }

    /// Clears a timer whose deadline is `now` or earlier; returns true if it did.
    mutating func clearTimer(_ timer: Int, ifDueAt now: Instant) -> Bool {
        guard let deadline = deadlines[timer], deadline <= now else { return false }
        deadlines[timer] = nil
        return true
    }

    /// Asks the program to set a timer, or to cancel it if `deadline` is nil.
    private mutating func report(_ timer: NodeTimer, at deadline: Instant?) {
        if timer == .batch { reportedDeadline = deadline }
        if let deadline {
            outputs.append(.setTimer(timer, at: deadline))
        } else {
            outputs.append(.cancelTimer(timer))
        }
    }
}
