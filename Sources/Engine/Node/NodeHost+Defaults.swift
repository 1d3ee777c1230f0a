/// The defaults for a simple `NodeHost`, the environment in which a node runs. Such a host persists
/// nothing, considers all nodes reachable, and runs no protocol file (a protocol written in
/// Python). `NodeHost.swift` explains each requirement.
///
/// Keep the defaults `mutating`, like the requirements, although they change nothing. Suppose that
/// `valueSize` had a non-mutating default. After `let host = …`, the expression `host.valueSize`
/// could not use the mutating requirement, so Swift would silently pick the default, and return 0
/// for every host. With a mutating default, that mistake does not compile.
extension NodeHost {
    // MARK: Durable nodes

    package var storedValues: [ValueID] { mutating get { [] } }

    /// Returns true, which lets the node accept the client's value: with nothing to write, nothing
    /// can fail.
    package mutating func store(_ value: ValueID, _ request: RequestID) -> Bool { true }

    package mutating func sequenceNumber(ofStored value: ValueID) -> Int? { nil }

    // MARK: Sizes and timing

    /// The bytes of data that each value is taken to have, besides the number that identifies it.
    package var valueSize: Int { mutating get { 0 } }

    /// The time by which a node sends an urgent message early, to make up for timers that fire
    /// late.
    package var headStart: TimeSpan { mutating get { .zero } }

    /// Returns the bytes that `value` adds to a JSON list: its data, its number and a comma. With a
    /// `valueSize` of 100, the value 42 takes 100 + 2 + 1 bytes.
    package mutating func size(of value: ValueID) -> Int {
        valueSize + value.rawValue.decimalDigitCount + ",".utf8.count
    }

    // MARK: Connections

    package mutating func isConnected(to node: NodeID) -> Bool { true }

    package mutating func hasLostConnection(to node: NodeID, since version: Int) -> Bool { false }

    /// Sends an ordinary message, because a simple host has no separate reliable streams.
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
