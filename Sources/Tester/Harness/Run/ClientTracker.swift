import Checkers
import Engine
import Maelstrom
import Workloads

/// The clients of a run, and their pending requests.
///
/// A client waits for one reply at a time. After a time-out it is replaced, unless the workload
/// keeps its clients. As in Maelstrom, it is retired when the next request to its node begins;
/// later messages to it have no receiver.
struct ClientTracker {
    /// An operation that a client carries out.
    struct Job {
        let operation: ClientOperation
        /// The type of the operation, such as `read`.
        let type: String
        /// The client's index; nil for an additional client.
        let client: Int?
    }

    /// A pending request.
    struct PendingCall {
        let client: String
        let messageID: Int
        let call: ClientRequest
        let node: NodeID
        /// The request's operation; nil for setup requests such as `init`.
        let job: Job?

        /// The client's slot. Setup requests use the slot with the node's index.
        var slot: Int { job?.client ?? node.index }

        /// The body of the message.
        var body: JSONObject {
            var body = call.body
            body.append("msg_id", JSONValue(messageID))
            return body
        }
    }

    private struct Client {
        var lastMessageID = 0
        var open: PendingCall?
        /// The message IDs of requests that timed out.
        var timedOutIDs: Set<Int> = []
        /// True if a new client will make this slot's next request.
        var isLeaving = false
    }

    /// The classification of a message to a client.
    enum Disposition {
        /// A reply to the pending request.
        case reply(PendingCall)
        /// A reply to a request that timed out.
        case late
        /// A reply to no known request. `open` is the client's pending request.
        case unexpected(open: PendingCall?)
        /// The client is retired. `hasTimedOut` is true if the request had timed out.
        case retired(hasTimedOut: Bool)
        case unknown
    }

    private var clients: [String: Client] = [:]
    /// The retired clients, each with the IDs of its requests that timed out.
    private var retiredClients: [String: Set<Int>] = [:]
    /// The idle clients of each slot, in the order in which they will be used.
    private var idle: [Int: [String]] = [:]
    private var clientCount = 0
    /// The pending requests of operations, sorted by deadline.
    private var deadlines: ArraySlice<(at: Instant, call: PendingCall)> = []

    /// Begins a request of an idle client, or of a new one.
    mutating func begin(_ call: ClientRequest, at node: NodeID, for job: Job? = nil) -> PendingCall
    {
        let name = idleClient(at: job?.client ?? node.index) ?? newName()
        return open(call, by: name, at: node, for: job)
    }

    /// Begins the operation's next request, after `call` has received its reply.
    mutating func beginFollowUp(_ call: PendingCall, with next: ClientRequest) -> PendingCall {
        open(next, by: call.client, at: call.node, for: call.job)
    }

    private mutating func open(
        _ call: ClientRequest, by name: String, at node: NodeID, for job: Job?
    ) -> PendingCall {
        var client = clients[name] ?? Client()
        client.lastMessageID += 1
        let open = PendingCall(
            client: name, messageID: client.lastMessageID, call: call, node: node, job: job)
        client.open = open
        clients[name] = client
        return open
    }

    /// Returns the client for a slot's next request; nil if a new client is needed.
    private mutating func idleClient(at slot: Int) -> String? {
        guard let name = idle[slot]?.first else { return nil }
        idle[slot]?.removeFirst()
        guard let client = clients[name], client.isLeaving else { return name }
        clients[name] = nil
        retiredClients[name] = client.timedOutIDs
        return nil
    }

    private mutating func newName() -> String {
        defer { clientCount += 1 }
        return "c\(clientCount)"
    }

    /// Classifies a message to the client called `name`.
    func disposition(of body: JSONObject, by name: String) -> Disposition {
        let id = body["in_reply_to"]?.integer
        guard let client = clients[name] else {
            guard let timedOutIDs = retiredClients[name] else { return .unknown }
            return .retired(hasTimedOut: id.map(timedOutIDs.contains) ?? false)
        }
        if let id, client.timedOutIDs.contains(id) { return .late }
        guard let open = client.open, id == open.messageID else {
            return .unexpected(open: client.open)
        }
        return .reply(open)
    }

    /// Ends a request. If `isReplaced` is true, a new client makes the next request.
    mutating func end(_ call: PendingCall, isReplaced: Bool = false, hasTimedOut: Bool = false) {
        clients[call.client]?.open = nil
        if hasTimedOut { clients[call.client]?.timedOutIDs.insert(call.messageID) }
        clients[call.client]?.isLeaving = isReplaced
        // The client that sent `init` is retired before any other request begins.
        let index = call.job == nil ? 0 : idle[call.slot, default: []].count
        idle[call.slot, default: []].insert(call.client, at: index)
    }

    /// True if `name` belongs to a client, past or present.
    func isKnownClient(_ name: String) -> Bool {
        clients[name] != nil || retiredClients[name] != nil
    }

    /// True if `name` belongs to a client that is not retired.
    func isActiveClient(_ name: String) -> Bool { clients[name] != nil }

    /// The earliest deadline; nil if there is none.
    var nextDeadline: Instant? { deadlines.first?.at }

    /// Sets the deadline for the reply to `call`.
    mutating func setDeadline(for call: PendingCall, to deadline: Instant) {
        // All clients have the same time-out, so this nearly always appends.
        let previous = deadlines.lastIndex { $0.at <= deadline }
        deadlines.insert((deadline, call), at: previous.map { $0 + 1 } ?? deadlines.startIndex)
    }

    /// Removes and returns the next open request whose deadline is at `instant` or before.
    mutating func takeExpired(at instant: Instant) -> PendingCall? {
        while let (deadline, call) = deadlines.first, deadline <= instant {
            deadlines.removeFirst()
            if clients[call.client]?.open?.messageID == call.messageID { return call }
        }
        return nil
    }

    /// The pending setup requests, such as `init` and `topology`.
    var pendingSetupCalls: [PendingCall] {
        clients.values.compactMap(\.open).filter { $0.job == nil }
    }
}
