/// A claim that SWIM nodes gossip about the status of a node, such as "n3 suspects n7".
struct MembershipUpdate: Hashable, Sendable {
    let status: MemberStatus
    /// The node that the claim is about.
    let node: NodeID
    /// The version of `node` that the claim is about; see `MemberList`.
    let incarnation: Int
    /// The node that makes the claim.
    let source: NodeID

    /// The bytes that the update takes in a packet of memberlist, assuming node names of nine
    /// characters.
    var size: Int { status == .alive ? Self.aliveBytes : Self.suspectOrDeadBytes }

    private static let aliveBytes = 67
    private static let suspectOrDeadBytes = 47
    fileprivate static let fieldCount = 4
}

/// The encoding of updates in a `ControlMessage`. Each update is four numbers: its status, node,
/// incarnation and source.
extension [MembershipUpdate] {
    /// Decodes updates from the numbers of a control message; nil if they are malformed.
    init?(_ numbers: ArraySlice<Int>, nodeCount: Int) {
        let fieldCount = MembershipUpdate.fieldCount
        guard numbers.count.isMultiple(of: fieldCount) else { return nil }

        self = []
        reserveCapacity(numbers.count / fieldCount)
        for index in stride(from: numbers.startIndex, to: numbers.endIndex, by: fieldCount) {
            let node = numbers[index + 1]
            let incarnation = numbers[index + 2]
            let source = numbers[index + 3]

            // The incarnation must be below `Int.max`, because a refutation adds 1 to it.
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

    var numbers: [Int] {
        var numbers: [Int] = []
        numbers.reserveCapacity(MembershipUpdate.fieldCount * count)
        for update in self {
            numbers.append(update.status.rawValue)
            numbers.append(update.node.index)
            numbers.append(update.incarnation)
            numbers.append(update.source.index)
        }
        return numbers
    }

    var size: Int { reduce(0) { $0 + $1.size } }
}
