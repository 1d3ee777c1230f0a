import Formats

@testable import Engine

/// The values of a session, counted from its trace. It reads only the events, and so shares no
/// bookkeeping with the dashboard.
struct TraceCount {
    /// One arrival of a value at a node.
    struct Delivery {
        let value: ValueID
        let node: NodeID
        let instant: Instant
    }

    /// The holders of each value at one instant.
    struct State {
        var holders: [ValueID: Set<NodeID>] = [:]
        var liveNodes: Set<NodeID>

        func lackingNodes(of value: ValueID) -> Set<NodeID> {
            liveNodes.subtracting(holders[value] ?? [])
        }
    }

    let events: [TimedEvent]
    private let nodeCount: Int
    private(set) var starts: [ValueID: (origin: NodeID, instant: Instant)] = [:]
    private(set) var deliveries: [Delivery] = []

    init(of session: Session, until end: Instant) {
        var cluster = SimulatedCluster(session.scenario, isTraceMeasured: false)
        var events: [TimedEvent] = []
        func advance(to instant: Instant) {
            cluster.run(until: instant) { event, time in
                switch event {
                case .learned, .nodes, .cut, .impaired, .changed:
                    events.append(TimedEvent(instant: time, event: event))
                default: break
                }
            }
        }
        for entry in session.entries {
            advance(to: entry.moment.instant)
            cluster.apply(entry.command)
        }
        advance(to: end)

        self.events = events
        nodeCount = session.scenario.nodeCount
        for timed in events {
            guard case .learned(let node, let value, _) = timed.event else { continue }
            if starts[value] == nil {
                starts[value] = (node, timed.instant)
            } else {
                deliveries.append(Delivery(value: value, node: node, instant: timed.instant))
            }
        }
    }

    /// Calls `visit` with the state at each of the ascending `instants`.
    func forEachState(at instants: [Instant], _ visit: (Int, State) -> Void) {
        var state = State(liveNodes: Set((0..<nodeCount).map(NodeID.init)))
        var remaining = events[...]
        for (index, instant) in instants.enumerated() {
            while let next = remaining.first, next.instant <= instant {
                remaining.removeFirst()
                switch next.event {
                case .learned(let node, let value, _):
                    state.holders[value, default: []].insert(node)
                case .nodes(let nodes, .restarted): state.liveNodes.formUnion(nodes)
                case .nodes(let nodes, .killed):
                    state.liveNodes.subtract(nodes)
                    state.holders = state.holders.mapValues { $0.subtracting(nodes) }
                default: break
                }
            }
            visit(index, state)
        }
    }
}
