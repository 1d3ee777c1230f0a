/// The environment of a node. It stores the node's values, knows its neighbours, and performs its
/// effects immediately. Because the node calls its host directly, no event needs an array of
/// outputs.
///
/// `Simulation` is the host in the simulator, and `ServiceHost` in a process. Flooding, batching
/// and anti-entropy need only the first group of requirements. The later groups serve particular
/// options and protocols, and most of their requirements have defaults.
///
/// Even the queries are `mutating`, so that they get the host by reference. In unspecialized
/// generic code, a non-mutating query may copy the host, which is the whole simulation.
package protocol NodeHost {
    // MARK: Flooding, batching and anti-entropy

    /// The current time.
    var now: Instant { mutating get }
    /// The values that the node holds. O(values / 64) at worst.
    var values: ValueSet { mutating get }
    /// The nodes to which it disseminates values; may contain the node itself.
    var neighbors: ArraySlice<NodeID> { mutating get }

    /// Adds a value to `values`. It is from another node or, if `source` is nil, from a client.
    /// Returns false if the node already held it.
    mutating func learn(_ value: ValueID, from source: NodeID?) -> Bool
    /// Sends a message to a node, which may be the sender itself.
    mutating func send(_ content: Message.Content, to destination: NodeID)
    /// Sends a new value to all neighbours but `source`: one step of a flood.
    mutating func relay(_ value: ValueID, excluding source: NodeID?)
    /// Sets a timer to fire at the deadline, or as soon after it as possible; nil cancels the
    /// timer.
    ///
    /// The timers 0 and 1 are the raw values of `NodeTimer`. A protocol with timers of its own
    /// numbers them from 2 on, and should leave no gaps.
    mutating func set(_ timer: Int, at deadline: Instant?)
    /// Tells the client that its value was accepted.
    mutating func acknowledge(_ request: RequestID)
    /// Replies to the client's read with the values that the node holds.
    mutating func answer(_ request: RequestID)

    // MARK: Durable nodes, which keep their clients' values through a crash

    /// The clients' values that the node has persisted with `store`; none unless it is durable.
    var storedValues: [ValueID] { mutating get }

    /// Persists a client's value if the node is durable. On failure, it replies to the client with
    /// an error and returns false.
    mutating func store(_ value: ValueID, _ request: RequestID) -> Bool
    /// Returns the sequence number of a value that the node persisted before its latest restart;
    /// nil for any other value. Protocols with version vectors identify each of a node's broadcasts
    /// by such a number. It stays the same after later restarts.
    mutating func sequenceNumber(ofStored value: ValueID) -> Int?

    // MARK: Protocols that announce values, limit their bytes or meet deadlines

    /// The bytes of data that each value is taken to have, in addition to the number that
    /// identifies it.
    var valueSize: Int { mutating get }
    /// The margin by which a time-critical message is sent early, because the timers of real
    /// processes fire late. It is zero in the simulation.
    var headStart: TimeSpan { mutating get }

    /// Returns true if the node holds `value`.
    mutating func holds(_ value: ValueID) -> Bool
    /// Returns the bytes that `value` adds to a list in a message.
    mutating func size(of value: ValueID) -> Int

    // MARK: Protocols that use connections, such as GossipSub

    /// A number that changes whenever `neighbors` or `isConnected` may have changed.
    var connectionVersion: Int { mutating get }

    /// Returns false if the host knows that a connection to `node` has closed or cannot be opened.
    /// A paused node stays connected.
    mutating func isConnected(to node: NodeID) -> Bool
    /// Returns true if the host knows that a connection to `node` has closed since
    /// `connectionVersion` had the value `version`, even if the connection is open again.
    mutating func hasLostConnection(to node: NodeID, since version: Int) -> Bool
    /// Sends a message over an open stream, where it is neither lost nor duplicated.
    mutating func stream(_ content: Message.Content, to destination: NodeID)

    // MARK: The failure detector of HashiCorp's memberlist

    /// The settings of the failure detector.
    var membership: MembershipSettings { mutating get }
    /// True if each packet has a TCP connection of its own.
    var opensConnections: Bool { mutating get }

    /// Returns true if `node` is running and the links to and from it are open.
    mutating func canReach(_ node: NodeID) -> Bool
    /// Decides at random whether an attempt to open a stream to `node` is lost, in either
    /// direction.
    mutating func losesHandshake(with node: NodeID) -> Bool
    /// Records that this node now believes `node` to have `status`.
    mutating func note(_ status: MemberStatus, of node: NodeID)

    // MARK: Protocol files, whose handlers run in Python

    /// A seed that all nodes of the cluster share.
    var runSeed: UInt64 { mutating get }
    /// True if the run keeps detailed logs, as it does for the dashboard.
    var isObserved: Bool { mutating get }
    /// True if the host is a copy of the run that only collects the coming events, so that Python
    /// can compute many at once. The node then passes each event to `expect`, and runs no handler.
    var isLookingAhead: Bool { mutating get }
    /// True once `stop(after:)` has been called.
    var hasFailed: Bool { mutating get }

    /// Collects an event while the host is looking ahead.
    mutating func expect(_ event: ExpectedEvent)
    /// Ends the run, or the process, because of a mistake in a protocol file.
    mutating func stop(after failure: ProtocolFailure)
    /// Records a line that a protocol file has printed.
    mutating func log(_ line: NodeLogLine)
}

/// The number by which a host matches a reply to its request.
public struct RequestID: Hashable, Sendable {
    /// The number that the host assigned.
    public let rawValue: Int

    /// Creates the identifier of the request with this number.
    public init(_ rawValue: Int) {
        self.rawValue = rawValue
    }
}

/// The two timers that all protocols share. Setting a timer again replaces its deadline.
public enum NodeTimer: Int, CaseIterable, Hashable, Sendable {
    /// The next batch is due.
    case batch
    /// The next exchange with random peers is due.
    case antiEntropy
}
