public import Engine

/// A node for the broadcast test of Maelstrom, a test harness that talks to nodes in lines of JSON.
/// The service does no I/O itself: it is given lines and the time, and produces lines.
///
/// It runs the same `HostedNode` as the simulator, and adds the names of nodes, requests and
/// replies. An invalid request changes nothing: its sender gets an error if the line is a valid
/// `Packet` that asks for a reply; otherwise the error goes to `ServiceOutput.report(_:)`.
///
/// The caller passes each line to `receive(_:at:)`, calls `fireTimers(at:)` when `nextDeadline` has
/// come, and calls `flush()` before it waits for more input. The service goes through three stages:
///
/// 1. It waits for `init`, which creates `node` (see `BroadcastService+Initialization.swift`).
/// 2. It sends nothing to other nodes until it is started, usually by the next request.
/// 3. It runs: it serves requests (see `BroadcastService+Lines.swift`) and fires timers.
public struct BroadcastService: Sendable {
    let settings: NodeSettings
    /// The protocol's node; nil before `init`.
    var node: HostedNode?
    private var hasStarted = false
    /// The time at which a node that has found stored values starts without a request; nil for
    /// other nodes, and once it has started.
    var startDeadline: Instant?
    /// The time at which the node tells the others that it has restarted; nil if no announcement is
    /// pending. Maelstrom sends a `topology` request only at the start of a test, so a node that
    /// gets none by this time concludes that it was restarted.
    var restartAnnouncementTime: Instant?
    /// For each other node, the pieces received so far of the lines that were too long to be sent
    /// whole.
    var fragments: [NodeID: ReassemblyBuffer] = [:]
    /// The surroundings through which `node` acts: its clock, values, timers and unwritten lines.
    var host: ServiceHost

    /// Creates a node that waits for its `init` request and writes to `output`.
    public init(settings: NodeSettings, output: any ServiceOutput) {
        self.init(settings: settings, output: output, storage: nil)
    }

    /// Creates a node that waits for its `init` request and writes to `output`. Unless `storage` is
    /// nil, it stores the values of its clients there, and loads them after a restart.
    public init(
        settings: NodeSettings, output: any ServiceOutput, storage: (any ServiceStorage)?
    ) {
        self.settings = settings
        // A protocol with version vectors needs each stored value's sequence number as well.
        let valueStore = storage.map {
            ValueStore($0, needsSequenceNumbers: settings.broadcastProtocol.keepsVersionVectors)
        }
        host = ServiceHost(output: output, valueStore: valueStore)
    }

    /// The receiver of the node's lines. Lines may be buffered until `flush`.
    public var output: any ServiceOutput {
        get { host.output }
        set { host.output = newValue }
    }

    /// Writes the buffered lines.
    ///
    /// Throws if these or earlier lines could not be written, or if their values could not be
    /// synced to disk. All later lines are then dropped.
    public mutating func flush() throws {
        host.writeLines()
        if let failure = host.failure { throw failure }
    }

    /// Tells a running node that its input has ended.
    package mutating func stop(at now: Instant) {
        host.now = now
        node?.stop(on: &host)
    }

    // MARK: Time

    /// The time at which `fireTimers` must be called; nil if no timer is set.
    public var nextDeadline: Instant? {
        // `startDeadline` is set only before the start, when the node has no timers yet.
        let startOrTimer = startDeadline ?? host.deadlines.earliest
        guard let restartAnnouncementTime else { return startOrTimer }
        guard let startOrTimer else { return restartAnnouncementTime }
        return min(restartAnnouncementTime, startOrTimer)
    }

    /// Fires the timers that are due at `now`, the earliest deadline first. `now` must not decrease
    /// from call to call.
    public mutating func fireTimers(at now: Instant) {
        if let startDeadline, startDeadline <= now { advanceAndStartIfNeeded(to: now) }

        if let deadline = restartAnnouncementTime, deadline <= now {
            restartAnnouncementTime = nil
            advanceAndStartIfNeeded(to: now)
            node?.announceRestart(on: &host)
        }

        // The node's own timers. The loop reads `host.deadlines` directly: this method runs for
        // every batch of input, and a call of `nextDeadline` would copy the whole service.
        while let deadline = host.deadlines.earliest, deadline <= now,
            let timer = host.deadlines.firstIndex(of: deadline)
        {
            host.deadlines[timer] = nil
            advanceAndStartIfNeeded(to: now)
            node?.fire(timer, on: &host)
        }
    }

    /// Sets the node's clock to `now`, and starts the node unless it is running already.
    ///
    /// The node starts at the first request after `init`, and not at `init` itself. Maelstrom
    /// launches all nodes at the same time, and stops reading from a node that sends to a peer too
    /// early. Requests arrive only when all nodes are up.
    ///
    /// A node with stored values also starts at `startDeadline`, without a request. It may hold the
    /// only copy of those values, and a request may never come.
    mutating func advanceAndStartIfNeeded(to now: Instant) {
        host.now = now
        if hasStarted { return }

        hasStarted = true
        startDeadline = nil
        node?.start(on: &host)
    }

    // MARK: Requests

    // In these methods, `client` is nil if no reply is due, as for a request without a `msg_id`.

    /// Gives the node a value from `client`. The node sends the reply.
    mutating func broadcast(_ value: ValueID, for client: Packet.Sender?, at now: Instant) {
        advanceAndStartIfNeeded(to: now)
        node?.broadcast(value, host.register(client), on: &host)
    }

    /// Replies to `client` with all values that the node holds.
    mutating func read(for client: Packet.Sender?, at now: Instant) {
        advanceAndStartIfNeeded(to: now)
        if client == nil { host.output.report("read skipped: it needs a msg_id to get a reply") }
        host.answer(host.register(client))
    }

    /// Gives the node a message from another node.
    mutating func deliver(_ message: Message.Content, from source: NodeID, at now: Instant) {
        advanceAndStartIfNeeded(to: now)
        node?.receive(message, from: source, on: &host)
    }
}

extension [Instant?] {
    /// The earliest time; nil if there is none.
    fileprivate var earliest: Instant? { lazy.compactMap { $0 }.min() }
}
