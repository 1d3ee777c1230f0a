/// A broadcast node without I/O, to embed in a program that has its own transport and clock.
///
/// A program passes it inputs with the current time and carries out its outputs. The same initial
/// state and the same sequence of inputs and times give the same outputs in any program. The
/// simulator runs the same node, but calls it directly.
///
///     NodeInput -> handle(_:at:into:) -> NodeOutput, NodeOutput, ...
///
/// The node supports every ``BroadcastProtocol``. The memberlist protocol runs without the probes
/// that detect failed nodes, because this node offers only messages, and no TCP streams.
///
/// Some protocols, such as Plumtree, need more timers than the two of ``NodeTimer``. The node then
/// *multiplexes* those timers: it sets ``NodeTimer/batch`` to the earliest of their deadlines. A
/// program must therefore serve that timer even without batching.
public struct BroadcastNode: Sendable {
    /// The protocol's state machine, which acts only through `host`.
    private var machine: HostedNode
    private var host: OutputHost

    /// Creates node `id` of `nodeCount`, which holds no values. `random` must be a stream that no
    /// other node uses.
    public init(
        id: NodeID, nodeCount: Int, neighbors: [NodeID], protocol: BroadcastProtocol,
        random: RandomStream
    ) {
        machine = HostedNode(
            id: id, nodeCount: nodeCount, protocol: `protocol`.withoutProbes, random: random)
        host = OutputHost(neighbors: neighbors[...])
    }

    /// The node's index in the cluster.
    public var id: NodeID { machine.id }
    /// The number of nodes in the cluster, including this one.
    public var nodeCount: Int { machine.nodeCount }
    /// The values that the node holds.
    public var values: ValueSet { host.values }
    /// The nodes to which it disseminates values; may contain the node itself.
    public var neighbors: [NodeID] { Array(host.neighbors) }
    /// The protocol by which it spreads values.
    public var protocolInUse: BroadcastProtocol { machine.protocolInUse }
    /// The node's estimate of the mean in push-sum; nil with any other protocol.
    public var estimate: Double? { machine.strategy(as: PushSumNode.self)?.mass.estimate }

    /// Processes an input at time `now` and appends the resulting actions to `outputs`.
    ///
    /// `now` never decreases. No input is rejected, since the types rule out malformed ones.
    public mutating func handle(
        _ input: NodeInput, at now: Instant, into outputs: inout some NodeOutputs
    ) {
        host.now = now
        switch input {
        case .started: machine.start(on: &host)
        case .received(let message, let source): machine.receive(message, from: source, on: &host)
        case .timerFired(let timer): fire(timer, at: now)
        case .broadcast(let value, let request): machine.broadcast(value, request, on: &host)
        case .read(let request): host.answer(request)
        case .topologyChanged(let neighbors): host.neighbors = neighbors[...]
        case .protocolChanged(let new): machine.change(to: new.withoutProbes, on: &host)
        }

        // The input may have changed the earliest of the multiplexed deadlines.
        host.updateMultiplexedTimer()

        for output in host.outputs { outputs.append(output) }
        host.outputs.removeAll(keepingCapacity: true)
    }

    private mutating func fire(_ timer: NodeTimer, at now: Instant) {
        if timer == .batch && host.isMultiplexing {
            fireMultiplexedTimers(dueAt: now)
        } else {
            machine.fire(timer.rawValue, on: &host)
        }
    }

    private mutating func fireMultiplexedTimers(dueAt now: Instant) {
        host.noteBatchTimerFired()
        for number in host.timerNumbers {
            if host.clearTimer(number, ifDueAt: now) { machine.fire(number, on: &host) }
        }
    }
}
