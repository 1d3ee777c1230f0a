/// The defaults for a simple `NodeHost`, which persists nothing, considers all nodes reachable, and
/// runs no protocol file.
///
/// Keep the defaults `mutating`, like the requirements. On a host that is a constant, Swift would
/// silently call a non-mutating default in place of the host's own implementation.
extension NodeHost {
    // MARK: Durable nodes

    package var storedValues: [ValueID] { mutating get { [] } }

    package mutating func store(_ value: ValueID, _ request: RequestID) -> Bool { true }

    package mutating func sequenceNumber(ofStored value: ValueID) -> Int? { nil }

    // MARK: Sizes and timing

    package var valueSize: Int { mutating get { 0 } }

    package var headStart: TimeSpan { mutating get { .zero } }

    /// Returns the bytes that `value` adds to a JSON list: its data, its number and a comma. With a
    /// `valueSize` of 100, the value 42 takes 100 + 2 + 1 bytes.
    package mutating func size(of value: ValueID) -> Int {
        valueSize + value.rawValue.decimalDigitCount + ",".utf8.count
    }

    // MARK: Connections

    package mutating func isConnected(to node: NodeID) -> Bool { true }

    package mutating func hasLostConnection(to node: NodeID, since version: Int) -> Bool { false }

    /// A simple host has no separate reliable streams.
    package mutating func stream(_ content: Message.Content, to destination: NodeID) {
        send(content, to: destination)
    }

    // MARK: The failure detector

    package var membership: MembershipSettings { mutating get { MembershipSettings() } }

    package var opensConnections: Bool { mutating get { false } }

    package mutating func canReach(_ node: NodeID) -> Bool { true }

    package mutating func losesHandshake(with node: NodeID) -> Bool { false }

    package mutating func note(_ status: MemberStatus, of node: NodeID) {}

    // MARK: Protocol files

    package var runSeed: UInt64 { mutating get { 0 } }

    package var isObserved: Bool { mutating get { false } }

    package var isLookingAhead: Bool { mutating get { false } }

    package var hasFailed: Bool { mutating get { false } }

    package mutating func expect(_ event: ExpectedEvent) {}

    package mutating func stop(after failure: ProtocolFailure) {}

    package mutating func log(_ line: NodeLogLine) {}
}
