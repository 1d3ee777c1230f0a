/// Judges one value by the clients' reads, as Maelstrom does, for a `ValueJourney`.
///
/// It wraps a `SetFullChecker`, and tells it only of the reads and of this value's broadcast. Other
/// events of clients are *skipped*: they take their place in the history, and have no other effect.
struct SingleValueChecker: Sendable {
    /// The value's number in `checker`, which sees no other value.
    private static let onlyValue = ValueID(0)

    /// The value, with its number in the run.
    private let value: ValueID
    private var checker: SetFullChecker

    init(of value: ValueID, nodeCount: Int) {
        self.value = value
        checker = SetFullChecker(nodeCount: nodeCount)
    }

    /// Returns the reads that decide the verdict; none before the broadcast. `holders` returns the
    /// nodes that hold the value now.
    func reads(holders: () -> NodeSet) -> ValueReads {
        checker.reads(holders: { _ in holders() }).first ?? ValueReads.none
    }

    // MARK: Nodes

    mutating func learn(at node: NodeID) { checker.learn(Self.onlyValue, at: node) }

    /// Records that `nodes` crashed. `holders` returns the nodes that held the value until then.
    mutating func crash(_ nodes: NodeSet, holders: () -> NodeSet) {
        checker.crash(nodes, holders: { _ in holders() })
    }

    // MARK: Clients

    mutating func recordRequest(_ operation: ClientOperation, at instant: Instant) {
        guard let translated = translate(operation) else { return checker.skipHistoryEvent() }
        checker.recordRequest(translated, at: instant)
    }

    mutating func recordReply(_ operation: ClientOperation, at instant: Instant) {
        guard let translated = translate(operation) else { return checker.skipHistoryEvent() }
        checker.recordReply(translated, at: instant)
    }

    /// Records that an operation has failed or timed out.
    mutating func recordFailure() { checker.skipHistoryEvent() }

    /// Returns `operation` as `checker` must see it; nil if it is to be skipped.
    private func translate(_ operation: ClientOperation) -> ClientOperation? {
        switch operation.action {
        case .read:
            return operation
        case .broadcast(let broadcastValue):
            guard broadcastValue == value else { return nil }
            return ClientOperation(
                number: operation.number, node: operation.node, action: .broadcast(Self.onlyValue))
        case .call:
            return nil
        }
    }
}
