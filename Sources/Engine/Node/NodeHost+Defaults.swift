/// The defaults for a simple host, in the groups of `NodeHost`. Such a host persists nothing,
/// considers all nodes reachable, and runs no protocol file.
///
/// The defaults change nothing, but must be `mutating` like the requirements. Code that holds a
/// host as a constant cannot call a mutating requirement. If the default were not mutating, Swift
/// would silently call the default there, and ignore the host's own answer. As it is, such a call
/// does not compile.
extension NodeHost {
    // MARK: Durable nodes

    package var storedValues: [ValueID] { mutating get { [] } }

    package mutating func store(_ value: ValueID, _ request: RequestID) -> Bool { true }

    package mutating func sequenceNumber(ofStored value: ValueID) -> Int? { nil }

    // MARK: Bytes and deadlines

    package var valueSize: Int { mutating get { 0 } }

    package var headStart: TimeSpan { mutating get { .zero } }

    package mutating func size(of value: ValueID) -> Int {
        valueSize + value.rawValue.decimalDigitCount + ",".utf8.count
    }

    // MARK: Connections

    package mutating func isConnected(to node: NodeID) -> Bool { true }

    package mutating func hasLostConnection(to node: NodeID, since version: Int) -> Bool { false }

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
