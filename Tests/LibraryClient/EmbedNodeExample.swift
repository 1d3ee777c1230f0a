import Engine

/// Broadcasts one value among five embedded nodes for a minute, and returns the values of each.
func embedNodes(protocol broadcastProtocol: BroadcastProtocol = .plumtree()) -> [[ValueID]] {
    let ids = (0..<5).map { NodeID($0) }
    var nodes = ids.map { id in
        BroadcastNode(
            id: id, nodeCount: ids.count,
            neighbors: ClusterTopology.ring.neighbors(of: id, nodeCount: ids.count),
            protocol: broadcastProtocol,
            random: RandomStream(seed: 1, purpose: .node, index: id.index))
    }

    // This queue stands in for the sockets and timers of a real program.
    var queue: [(due: Instant, node: NodeID, input: NodeInput)] = ids.map { (.zero, $0, .started) }
    queue.append((.zero, ids[2], .broadcast(ValueID(0), RequestID(1))))

    while let now = queue.map(\.due).min(), now.sinceStart < .seconds(60),
        let next = queue.firstIndex(where: { $0.due == now })
    {
        let (_, id, input) = queue.remove(at: next)
        var outputs: [NodeOutput] = []
        nodes[id.index].handle(input, at: now, into: &outputs)
        for output in outputs {
            switch output {
            case .send(let content, let receiver):
                queue.append((now + .milliseconds(10), receiver, .received(content, from: id)))
            case .setTimer(let timer, let deadline):
                queue.removeAll { $0.node == id && $0.input == .timerFired(timer) }
                queue.append((max(now, deadline), id, .timerFired(timer)))
            case .cancelTimer(let timer):
                queue.removeAll { $0.node == id && $0.input == .timerFired(timer) }
            case .acknowledgeBroadcast, .answerRead, .learned:
                break  // A real program replies to its client, or uses the new value.
            }
        }
    }
    return nodes.map { Array($0.values) }
}
