import Engine

extension BroadcastNode {
    /// Returns node `id` of `nodeCount`, which disseminates to `neighbors`.
    static func example(
        id: Int = 0, of nodeCount: Int = 4, neighbors: [Int] = [1, 2],
        _ broadcastProtocol: BroadcastProtocol = BroadcastProtocol()
    ) -> BroadcastNode {
        BroadcastNode(
            id: NodeID(id), nodeCount: nodeCount, neighbors: neighbors.map(NodeID.init),
            protocol: broadcastProtocol, random: RandomStream(seed: 1, purpose: .node, index: id))
    }

    /// Returns all outputs of the node for `input`.
    mutating func outputs(of input: NodeInput, at now: Instant = .zero) -> [NodeOutput] {
        var outputs: [NodeOutput] = []
        handle(input, at: now, into: &outputs)
        return outputs
    }
}

extension NodeOutput {
    /// Returns the time to which `timer` is set; nil for any other output.
    func deadline(of timer: NodeTimer) -> Instant? {
        guard case .setTimer(timer, let deadline) = self else { return nil }
        return deadline
    }

    /// The receiver of a message; nil for any other output.
    var receiver: NodeID? {
        guard case .send(_, let receiver) = self else { return nil }
        return receiver
    }
}
