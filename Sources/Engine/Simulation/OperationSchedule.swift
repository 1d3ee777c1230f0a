/// The schedule of the clients' operations: when the next is due, and what waits for a reply.
struct OperationSchedule: Sendable {
    /// The time of the next operation; nil if there is none. A queued `.operation` with any other
    /// time is outdated.
    private(set) var nextTime: Instant?
    /// The pacer of values that are sent one at a time; nil if requests come at random times.
    private(set) var pacer: ValuePacer?
    /// True if an operation is due, but no client is idle.
    private(set) var isWaitingForClient = false
    /// True if the time limit has passed, but the recovery cannot begin, because clients still wait
    /// for the replies of real nodes.
    private(set) var isRecoveryPostponed = false
    /// True if clients begin no further operations, and the run finishes once they are all done.
    /// It never becomes false again.
    private(set) var awaitsLastReplies = false

    init(pacer: ValuePacer?) {
        self.pacer = pacer
    }

    // MARK: The next operation

    /// Schedules the next operation of the pacer or of `clients`, if it comes before `limit`.
    @inline(__always)
    mutating func scheduleNext(
        of clients: inout Clients, before limit: TimeSpan?, in queue: inout EventQueue
    ) {
        if let next = pacer?.nextValueTime {
            let isBeforeLimit = if let limit { next.sinceStart < limit } else { true }
            schedule(at: isBeforeLimit ? next : nil, in: &queue)
        } else {
            schedule(at: clients.drawNextOperationTime(before: limit), in: &queue)
        }
    }

    /// Replaces the next operation with one at `time`, or with none, and queues its event.
    mutating func schedule(at time: Instant?, in queue: inout EventQueue) {
        nextTime = time
        if let time { queue.insert(.operation, at: time) }
    }

    /// Holds the operation that is due until `resume` is called.
    mutating func waitForClient() { isWaitingForClient = true }

    mutating func resume(at now: Instant, in queue: inout EventQueue) {
        isWaitingForClient = false
        schedule(at: now, in: &queue)
    }

    // MARK: The end

    /// Cancels the next operation, also one that waits for a client, and removes the pacer.
    mutating func stop() {
        pacer = nil
        nextTime = nil
        isWaitingForClient = false
    }

    /// Postpones the recovery if a regular client waits for a reply, and otherwise lets it begin.
    mutating func postponeRecovery(whileBusy clients: Clients) {
        isRecoveryPostponed = clients.openRegularOperationCount > 0
    }

    mutating func awaitLastReplies() { awaitsLastReplies = true }

    // MARK: Paced values

    /// Paces values as `scenario` does, if at all. The wait for the next value begins now.
    mutating func adoptPace(
        of scenario: Scenario, _ states: [NodeState], _ holdings: Holdings, at now: Instant
    ) {
        // A new pacer assumes the start of a run, so give it the present time and nodes.
        pacer = ValuePacer(scenario)
        pacer?.restartWait(at: now)
        pacer?.recountNodes(states, holdings)
    }

    /// Returns the origin of the paced value that is due; nil if no node is `running`.
    mutating func takePacedTurn(
        among running: [Int], of clients: inout Clients, losesMessages: Bool, at now: Instant
    ) -> NodeID? {
        pacer?.recordTurn(at: now, losesMessages: losesMessages)
        guard !running.isEmpty else {
            pacer?.restartWait(at: now)
            return nil
        }
        return pacer?.nextNode ?? NodeID(clients.drawNode(among: running))
    }

    /// Decides, after a value was sent to `node`, whether more follow there in a burst. Bursts are
    /// sent only if nodes batch their values.
    mutating func updateBurst(at node: NodeID, batching: Batching, now: Instant) {
        if batching == .eager {
            pacer?.endBurst()
        } else {
            pacer?.continueBurst(at: node, now: now)
        }
    }

    /// Continues from the user's value at `node`, which ends any burst and may begin a new one.
    mutating func restartBurst(at node: NodeID, batching: Batching, now: Instant) {
        pacer?.endBurst()
        updateBurst(at: node, batching: batching, now: now)
    }

    // The pacer may be waiting for the latest value to reach all live nodes, so it must hear of
    // every value, every delivery and every crash or restart.

    mutating func recordBroadcast(_ value: ValueID, at now: Instant) {
        pacer?.recordBroadcast(value, at: now)
    }

    /// Returns true if that wait is now over.
    @inline(__always)
    mutating func recordLearning(of value: ValueID, at now: Instant) -> Bool {
        pacer?.learn(value, at: now) ?? false
    }

    mutating func recountNodes(_ states: [NodeState], _ holdings: Holdings) {
        pacer?.recountNodes(states, holdings)
    }
}
