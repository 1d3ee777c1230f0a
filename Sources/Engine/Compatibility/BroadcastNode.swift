/// A broadcast node without I/O, to embed in a program that has its own transport and clock.
///
/// A program passes it inputs with the current time and carries out its outputs. The same initial
/// state and the same sequence of inputs and times give the same outputs in any program. The
/// simulator runs the same node, but calls it directly.
///
///     NodeInput -> handle(_:at:into:) -> NodeOutput, NodeOutput, ...
///
/// The node supports every ``BroadcastProtocol``. The memberlist protocol runs without its failure
/// detection, because this node offers only messages, and no TCP streams.
///
/// Some protocols, such as Plumtree, need more timers than the two of ``NodeTimer``. The node then
/// *multiplexes* those timers: it sets ``NodeTimer/batch`` to the earliest of their deadlines. A
/// program must therefore serve that timer even without batching.
public struct BroadcastNode: Sendable {
    /// The protocol's state machine, which acts only through `host`.
    private var node: HostedNode
    private var host: OutputHost

    /// Creates node `id` of `nodeCount`, which holds no values. `random` must be a stream that no
    /// other node uses.
    public init(
        id: NodeID, nodeCount: Int, neighbors: [NodeID], protocol: BroadcastProtocol,
        random: RandomStream
    ) {
        node = HostedNode(
            id: id, nodeCount: nodeCount, protocol: `protocol`.withoutProbes, random: random)
        host = OutputHost(neighbors: neighbors[...])
    }

    /// The node's index in the cluster.
    public var id: NodeID { node.id }
    /// The number of nodes in the cluster, including this one.
    public var nodeCount: Int { node.nodeCount }
    /// The values that the node holds.
    public var values: ValueSet { host.values }
    /// The nodes to which it disseminates values; may contain the node itself.
    public var neighbors: [NodeID] { Array(host.neighbors) }
    /// The protocol by which it spreads values.
    public var protocolInUse: BroadcastProtocol { node.protocolInUse }
    /// The node's estimate of the mean in push-sum; nil with any other protocol.
    public var estimate: Double? { node.strategy(as: PushSumNode.self)?.mass.estimate }

    /// Processes an input at time `now` and appends the resulting actions to `outputs`.
    ///
    /// `now` never decreases. No input is rejected, since the types rule out malformed ones.
    public mutating func handle(
        _ input: NodeInput, at now: Instant, into outputs: inout some NodeOutputs
    ) {
        host.now = now
        switch input {
        case .started: node.start(on: &host)
        case .received(let message, let source): node.receive(message, from: source, on: &host)
        case .timerFired(.batch) where host.isMultiplexing: fireMultiplexedTimers(at: now)
        case .timerFired(let timer): node.fire(timer.rawValue, on: &host)
        case .broadcast(let value, let request): node.broadcast(value, request, on: &host)
        case .read(let request): host.answer(request)
        case .topologyChanged(let neighbors): host.neighbors = neighbors[...]
        case .protocolChanged(let new): node.change(to: new.withoutProbes, on: &host)
        }

        host.updateMultiplexedTimer()

        for output in host.outputs { outputs.append(output) }
        host.outputs.removeAll(keepingCapacity: true)
    }

    /// Fires the timers behind `NodeTimer.batch` that are due at `now`.
    private mutating func fireMultiplexedTimers(at now: Instant) {
        // The program's timer has expired. Forget its deadline, so that `updateMultiplexedTimer`
        // sets the timer again even if the earliest deadline is the same as before.
        host.reportedDeadline = nil

        for timer in host.deadlines.indices {
            guard let deadline = host.deadlines[timer], deadline <= now else { continue }
            host.deadlines[timer] = nil
            node.fire(timer, on: &host)
        }
    }
}

/// The surroundings of a `BroadcastNode`'s state machine. It stores the node's values, and records
/// the node's actions as outputs instead of performing them.
///
/// The node identifies its timers by numbers: the raw values of `NodeTimer`, and higher numbers for
/// the protocol's own timers. The program knows only the two cases of `NodeTimer`:
///
///     the node's timers               the program's timer
///     anti-entropy                ->  antiEntropy
///     batch, the protocol's own   ->  batch, at the earliest of their `deadlines`
private struct OutputHost: NodeHost, Sendable {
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
    var deadlines = [Instant?](repeating: nil, count: NodeTimer.allCases.count)
    /// The deadline that the program has for `NodeTimer.batch`; nil if it has none.
    var reportedDeadline: Instant?

    /// True once the protocol has used a timer of its own, for which `set` has extended
    /// `deadlines`. From then on, `batch` stands for the earliest of `deadlines`.
    var isMultiplexing: Bool { deadlines.count > NodeTimer.allCases.count }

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

    mutating func set(_ timer: Int, at deadline: Instant?) {
        if timer == NodeTimer.antiEntropy.rawValue {
            report(.antiEntropy, at: deadline)
            return
        }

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

    /// Asks the program to set a timer, or to cancel it if `deadline` is nil.
    private mutating func report(_ timer: NodeTimer, at deadline: Instant?) {
        if timer == .batch { reportedDeadline = deadline }
        if let deadline {
            outputs.append(.setTimer(timer, at: deadline))
        } else {
            outputs.append(.cancelTimer(timer))
        }
    }

    mutating func acknowledge(_ request: RequestID) {
        outputs.append(.acknowledgeBroadcast(request))
    }

    mutating func answer(_ request: RequestID) {
        outputs.append(.answerRead(request, with: values))
    }
}

/// An event that a program reports to a `BroadcastNode`.
public enum NodeInput: Hashable, Sendable {
    /// The node started; always its first input, and only once.
    case started
    /// A message arrived from another node, or from the node itself.
    case received(Message.Content, from: NodeID)
    /// A timer reached its deadline.
    case timerFired(NodeTimer)
    /// A client broadcasts a value.
    case broadcast(ValueID, RequestID)
    /// A client asks for all values held.
    case read(RequestID)
    /// The node's neighbours are these from now on.
    case topologyChanged([NodeID])
    /// The node uses this protocol from now on.
    case protocolChanged(BroadcastProtocol)
}

/// An action that a `BroadcastNode` requests. Carry out the actions in order.
public enum NodeOutput: Hashable, Sendable {
    /// Send the message to a node, which may be the sender itself.
    case send(Message.Content, to: NodeID)
    /// Report `timerFired` at the deadline, or as soon after it as possible.
    case setTimer(NodeTimer, at: Instant)
    /// Cancel the timer.
    case cancelTimer(NodeTimer)
    /// Tell the client that its value was accepted.
    case acknowledgeBroadcast(RequestID)
    /// Answer the client's read with these values.
    case answerRead(RequestID, with: ValueSet)
    /// No action: the node has learned a value that it did not hold, from another node or, if nil,
    /// from a client.
    case learned(ValueID, from: NodeID?)
}

/// A receiver of the outputs of a `BroadcastNode`, in order, such as an array.
public protocol NodeOutputs {
    /// Adds an output.
    mutating func append(_ output: NodeOutput)
}

extension [NodeOutput]: NodeOutputs {}
