package import Engine
package import Maelstrom

/// The clients of a run: their requests, their state and their time-out.
///
/// The simulation decides when a client begins an operation. Client i sends to node i modulo the
/// number of nodes, one request at a time.
///
/// An operation is a series of `ClientStep`s. `begin` returns the first, and `receive` the next
/// after each reply. Most operations are one request: `.send(request)`, then `.succeed(reply)`.
///
/// The *final phase* of a run is that of its final reads.
package protocol WorkloadClients: Sendable {
    /// The time that a client waits for each reply.
    var timeout: TimeSpan { get }
    /// True if a random idle client runs the next operation; false for round robin.
    var picksClientsAtRandom: Bool { get }
    /// True if a client keeps its name, such as `c3`, after an indeterminate operation.
    /// Otherwise, its next request comes from a new name.
    var keepsClientNames: Bool { get }

    mutating func begin(_ turn: ClientTurn) -> OperationStart

    /// Returns the next step of an operation after a well-formed reply to its request `call`.
    mutating func receive(_ reply: JSONObject, to call: ClientRequest, by client: Int) -> ClientStep

    /// Resets a client after an indeterminate operation. As in Jepsen, the client continues as if
    /// it were a newly started process.
    mutating func replaceProcess(_ client: Int)

    /// Returns the delay before the client's next operation of the final phase; nil if it is done.
    mutating func delay(afterFinalOperationOf client: Int, at now: Instant) -> TimeSpan?
}

extension WorkloadClients {
    package var timeout: TimeSpan { .seconds(5) }
    package var picksClientsAtRandom: Bool { false }
    package var keepsClientNames: Bool { false }

    package mutating func receive(
        _ reply: JSONObject, to call: ClientRequest, by client: Int
    ) -> ClientStep { .succeed(reply) }

    package mutating func replaceProcess(_ client: Int) {}

    package mutating func delay(
        afterFinalOperationOf client: Int, at now: Instant
    ) -> TimeSpan? { nil }
}

/// Clients without state: each request depends only on the action that the simulation drew.
struct StatelessClients: WorkloadClients {
    var keepsClientNames = false
    let makeRequest: @Sendable (ClientOperation.Action) -> ClientRequest

    mutating func begin(_ turn: ClientTurn) -> OperationStart {
        makeRequest(turn.action).invocation
    }
}

/// The moment at which a client begins an operation.
package struct ClientTurn: Sendable {
    package let client: Int
    /// The operation that the simulation drew from `MaelstromWorkload.requestKinds`, such as a read
    /// or the broadcast of value 2.
    package let action: ClientOperation.Action
    package let isFinal: Bool
    package let startTime: Instant

    package init(
        client: Int, action: ClientOperation.Action, isFinal: Bool = false, at instant: Instant
    ) {
        self.client = client
        self.action = action
        self.isFinal = isFinal
        startTime = instant
    }
}

/// The beginning of an operation. `request` describes the whole operation for the log, such as
/// `{"type": "add", "element": 2}`, and `step` is the first thing that the client does.
package typealias OperationStart = (request: JSONObject, step: ClientStep)

package enum ClientStep: Sendable {
    case send(ClientRequest)
    /// The operation succeeds with this result, which is usually the reply.
    case succeed(JSONObject)
    case endIndeterminate
}

/// The settings from which a workload creates the clients of a run.
package struct WorkloadSetup: Sendable {
    package let nodeCount: Int
    package let clientCount: Int
    /// The mean latency between nodes.
    package let latency: TimeSpan
    package let random: RandomStream
    package let options: WorkloadOptions

    /// By default, there is one client for each node.
    package init(_ scenario: Scenario, _ options: WorkloadOptions = WorkloadOptions()) {
        self.options = options
        nodeCount = scenario.nodeCount
        clientCount = scenario.workload.clientCount ?? scenario.nodeCount
        latency = scenario.network.latency.mean
        // The clients get a stream of their own: the simulation draws the times of their operations
        // from the stream with index 0.
        random = RandomStream(seed: scenario.seed, purpose: .workload, index: 1)
    }
}

/// A request of a client to a node, such as `ClientRequest("add", [("element", 2)])`.
package struct ClientRequest: Sendable {
    /// The type of the request. The reply's type appends `_ok`.
    package let type: String
    /// The fields of the request besides `type` and `msg_id`.
    package let fields: [(String, JSONValue)]

    package init(_ type: String, _ fields: [(String, JSONValue)] = []) {
        self.type = type
        self.fields = fields
    }

    package var replyType: String { type + "_ok" }

    /// The body of the request without `msg_id`.
    package var body: JSONObject { JSONObject([("type", .string(type))] + fields) }

    /// The beginning of an operation that consists of this request alone.
    var invocation: OperationStart { (body, .send(self)) }
}
