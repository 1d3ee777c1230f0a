public import Engine

/// A node of Maelstrom's broadcast workload that does no I/O itself: it is given lines and the
/// time, and produces lines.
///
/// It runs the same `HostedNode` as the simulator, and adds names, requests and replies. An
/// invalid request changes nothing: its sender gets an error if it asked for a reply; otherwise the
/// error goes to `ServiceOutput.report(_:)`.
///
/// The caller passes each line to `receive(_:at:)`, calls `fireTimers(at:)` when `nextDeadline` has
/// come, and calls `flush()` before it waits for more input. The service goes through three stages:
///
/// 1. It waits for `init`, which creates `node` (see `BroadcastService+Initialization.swift`).
/// 2. It sends nothing to other nodes until `start(at:)`, usually at the next request.
/// 3. It runs: it serves requests (see `BroadcastService+Lines.swift`) and fires timers.
public struct BroadcastService: Sendable {
    let settings: NodeSettings
    /// The protocol's node; nil before `init`.
    var node: HostedNode?
    private var hasStarted = false
    /// The time at which a node with stored values starts if no request arrives earlier; nil for
    /// other nodes, and once it has started.
    var startDeadline: Instant?
    /// The time at which the node concludes that it has restarted, unless a `topology` request
    /// arrives earlier. Maelstrom sends that request only at the start of a test.
    var restartDeadline: Instant?
    /// The fragments of each other node's unfinished lines.
    var fragments: [NodeID: ReassemblyBuffer] = [:]
    /// The node's values, timers and unwritten lines.
    var host: ServiceHost

    /// Creates a node that waits for its `init` request and writes to `output`.
    public init(settings: NodeSettings, output: any ServiceOutput) {
        self.init(settings: settings, output: output, storage: nil)
    }

    /// Creates a node that waits for its `init` request and writes to `output`. Unless `storage` is
    /// nil, it keeps the values of its clients there, and has them again after a restart.
    public init(
        settings: NodeSettings, output: any ServiceOutput, storage: (any ServiceStorage)?
    ) {
        self.settings = settings
        let valueStore = storage.map {
            ValueStore($0, numbersValues: settings.broadcastProtocol.usesVectors)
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
        let next = startDeadline ?? host.deadlines.earliest
        guard let restartDeadline else { return next }
        guard let next else { return restartDeadline }
        return min(restartDeadline, next)
    }

    /// Fires the timers that are due at `now`, the earliest deadline first. `now` must not decrease
    /// from call to call.
    public mutating func fireTimers(at now: Instant) {
        if let startDeadline, startDeadline <= now { start(at: now) }

        if let deadline = restartDeadline, deadline <= now {
            restartDeadline = nil
            start(at: now)
            node?.announceRestart(on: &host)
        }

        // The node's own timers. The loop avoids `nextDeadline`, which would copy the whole service
        // for every line.
        while let deadline = host.deadlines.earliest, deadline <= now,
            let timer = host.deadlines.firstIndex(of: deadline)
        {
            host.deadlines[timer] = nil
            start(at: now)
            node?.fire(timer, on: &host)
        }
    }

    /// Tells the node the time, and starts it and its timers unless they are running.
    ///
    /// The first request after `init` starts them, not `init` itself. Maelstrom starts all nodes at
    /// the same time, and stops reading from a node that sends to a peer too early. Requests arrive
    /// only when all nodes are up. A node with stored values does not wait forever, since it may
    /// have their only copy.
    mutating func start(at now: Instant) {
        host.now = now
        if hasStarted { return }

        hasStarted = true
        startDeadline = nil
        node?.start(on: &host)
    }

    // MARK: Requests

    /// Gives the node a value from `client`, which is nil if no reply is expected.
    mutating func broadcast(_ value: ValueID, for client: Packet.Sender?, at now: Instant) {
        start(at: now)
        node?.broadcast(value, host.register(client), on: &host)
    }

    /// Replies to `client` with all values that the node holds.
    mutating func read(for client: Packet.Sender?, at now: Instant) {
        start(at: now)
        if client == nil { host.output.report("read skipped: it needs a msg_id to get a reply") }
        host.answer(host.register(client))
    }

    /// Gives the node a message from another node.
    mutating func take(_ message: Message.Content, from source: NodeID, at now: Instant) {
        start(at: now)
        node?.receive(message, from: source, on: &host)
    }
}

extension [Instant?] {
    /// The earliest time; nil if there is none.
    fileprivate var earliest: Instant? { lazy.compactMap { $0 }.min() }
}
