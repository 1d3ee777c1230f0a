/// A claim that SWIM nodes gossip about the status of a node, such as "n3 suspects n7".
struct MembershipUpdate: Hashable, Sendable {
    let status: MemberStatus
    let node: NodeID
    /// The incarnation number, which orders claims about the node. Only the node itself increases
    /// it, to refute a suspicion.
    let incarnation: Int
    /// The node that makes the claim.
    let source: NodeID

    /// The size in a memberlist packet in bytes, assuming node names of nine characters.
    var size: Int { status == .alive ? 67 : 47 }
}

/// The encoding in a control message. Each update is four numbers: its status, node, incarnation
/// and source.
extension [MembershipUpdate] {
    /// Decodes updates from the numbers of a control message; nil if they are malformed.
    init?(_ numbers: ArraySlice<Int>, nodeCount: Int) {
        guard numbers.count.isMultiple(of: 4) else { return nil }
        self = []
        reserveCapacity(numbers.count / 4)
        for index in stride(from: numbers.startIndex, to: numbers.endIndex, by: 4) {
            let node = numbers[index + 1]
            let incarnation = numbers[index + 2]
            let source = numbers[index + 3]
            guard let status = MemberStatus(rawValue: numbers[index]),
                (0..<nodeCount).contains(node),
                (0..<Int.max).contains(incarnation),
                (0..<nodeCount).contains(source)
            else { return nil }

            append(
                MembershipUpdate(
                    status: status, node: NodeID(node), incarnation: incarnation,
                    source: NodeID(source)))
        }
    }

    /// The updates, encoded as the numbers of a control message.
    var numbers: [Int] {
        var numbers: [Int] = []
        numbers.reserveCapacity(4 * count)
        for update in self {
            numbers.append(update.status.rawValue)
            numbers.append(update.node.index)
            numbers.append(update.incarnation)
            numbers.append(update.source.index)
        }
        return numbers
    }

    /// The bytes in a packet.
    var size: Int { reduce(0) { $0 + $1.size } }
}
