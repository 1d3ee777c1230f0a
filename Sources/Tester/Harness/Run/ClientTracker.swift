import Checkers
import Engine
import Maelstrom
import Workloads

/// The names of a run's clients, and their *calls*: the requests that wait for a reply.
///
/// Clients are called `c0`, `c1` …. Each waits for one reply at a time, and numbers its requests
/// from 1. A request belongs either to an operation or to the setup of a node (`init` and
/// `topology`).
///
/// A *slot* is a place that successive clients fill. The workload has a fixed number of slots. When
/// a request of `c3` ends, as by a time-out, the caller may have `c3` *replaced*: a new client, say
/// `c9`, then makes the slot's next request. As in Maelstrom, `c3` is *leaving* until that request
/// begins, and can still get messages. Afterwards it is *retired*, and can get none.
///
///     idle ──begin──▶ waiting ──end──▶ idle
///                        └─end(isReplaced: true)─▶ leaving ──its slot's next begin──▶ retired
struct ClientTracker {
    struct Job {
        let operation: ClientOperation
        /// The type of the operation, such as `read`.
        let type: String
        /// The workload's slot for the operation; nil for an extra broadcast that the user has
        /// ordered with a command such as `broadcast n4`.
        let clientIndex: Int?
    }

    struct PendingCall {
        /// The client's name, such as `c3`.
        let clientName: String
        let messageID: Int
        /// The request's type and fields, without its `msg_id`.
        let request: ClientRequest
        let node: NodeID
        /// The request's operation; nil for setup requests such as `init`.
        let job: Job?

        /// The client's slot. Setup requests and extra broadcasts use the node's index.
        var slot: Int { job?.clientIndex ?? node.index }

        /// The body of the message.
        var body: JSONObject {
            var body = request.body
            body.append("msg_id", JSONValue(messageID))
            return body
        }
    }

    private struct Client {
        var lastMessageID = 0
        var pending: PendingCall?
        var timedOutIDs: Set<Int> = []
        var isLeaving = false
    }

    private struct Deadline {
        let instant: Instant
        let call: PendingCall
    }

    enum Disposition {
        case reply(PendingCall)
        case late
        /// Any other message. `pending` is the client's pending request, if it has one.
        case unexpected(pending: PendingCall?)
        /// The client is retired. `hasTimedOut` is true for a reply to a request that timed out.
        case retired(hasTimedOut: Bool)
        /// No client has ever had this name.
        case unknown
    }

    private var clients: [String: Client] = [:]
    /// The retired clients, each with the IDs of its requests that timed out.
    private var retiredClients: [String: Set<Int>] = [:]
    /// The idle and the leaving clients of each slot, in the order of their turns. A slot gets a
    /// further client if a request begins while all its clients wait, as when a setup request is
    /// sent during a read.
    private var idleClients: [Int: [String]] = [:]
    /// The number of clients so far, including retired clients.
    private var clientCount = 0
    /// The deadlines of the operations' requests, ascending. An entry stays until it expires, even
    /// if its request has been answered.
    private var deadlines: ArraySlice<Deadline> = []

    // MARK: Requests

    /// Begins a request of an idle client, or of a new one.
    mutating func begin(_ request: ClientRequest, at node: NodeID, for job: Job? = nil)
        -> PendingCall
    {
        let slot = job?.clientIndex ?? node.index
        let name = takeIdleClient(in: slot) ?? makeClientName()
        return begin(request, by: name, at: node, for: job)
    }

    /// Begins the next request of an operation that needs several, after `call` has received its
    /// reply. The same client makes it.
    mutating func beginFollowUp(_ call: PendingCall, with next: ClientRequest) -> PendingCall {
        begin(next, by: call.clientName, at: call.node, for: call.job)
    }

    private mutating func begin(
        _ request: ClientRequest, by name: String, at node: NodeID, for job: Job?
    ) -> PendingCall {
        var client = clients[name] ?? Client()
        client.lastMessageID += 1
        let call = PendingCall(
            clientName: name, messageID: client.lastMessageID, request: request, node: node,
            job: job)
        client.pending = call
        clients[name] = client
        return call
    }

    /// Ends a request. If `isReplaced` is true, a new client makes the slot's next request.
    mutating func end(_ call: PendingCall, isReplaced: Bool = false, hasTimedOut: Bool = false) {
        clients[call.clientName]?.pending = nil
        if hasTimedOut { clients[call.clientName]?.timedOutIDs.insert(call.messageID) }
        clients[call.clientName]?.isLeaving = isReplaced

        // The client joins its slot's queue even if it is leaving, and is then retired at its turn.
        // After a setup request it goes to the front. So the client that has sent `init`, which the
        // caller replaces, is retired by the slot's very next request, even if others are idle.
        let isSetupRequest = call.job == nil
        if isSetupRequest {
            idleClients[call.slot, default: []].insert(call.clientName, at: 0)
        } else {
            idleClients[call.slot, default: []].append(call.clientName)
        }
    }

    var pendingSetupCalls: [PendingCall] {
        clients.values.compactMap(\.pending).filter { $0.job == nil }
    }

    // MARK: Clients

    /// Returns the client for a slot's next request; nil if a new client is needed, because the
    /// slot has no idle client, or its next client is leaving. A leaving client is retired here.
    private mutating func takeIdleClient(in slot: Int) -> String? {
        guard let name = idleClients[slot]?.first else { return nil }
        idleClients[slot]?.removeFirst()

        if let client = clients[name], client.isLeaving {
            clients[name] = nil
            retiredClients[name] = client.timedOutIDs
            return nil
        }
        return name
    }

    private mutating func makeClientName() -> String {
        defer { clientCount += 1 }
        return "c\(clientCount)"
    }

    /// True if `name` belongs to a client, past or present.
    func isKnownClient(_ name: String) -> Bool {
        clients[name] != nil || retiredClients[name] != nil
    }

    func isActiveClient(_ name: String) -> Bool { clients[name] != nil }

    /// Classifies a message to the client called `name`, such as
    /// `{"type":"echo_ok","in_reply_to":2}`.
    func disposition(of body: JSONObject, sentTo name: String) -> Disposition {
        let requestID = body["in_reply_to"]?.integer
        guard let client = clients[name] else {
            guard let timedOutIDs = retiredClients[name] else { return .unknown }
            return .retired(hasTimedOut: requestID.map(timedOutIDs.contains) ?? false)
        }

        if let requestID, client.timedOutIDs.contains(requestID) { return .late }
        if let call = client.pending, call.messageID == requestID { return .reply(call) }
        return .unexpected(pending: client.pending)
    }

    // MARK: Deadlines

    /// The earliest deadline, whose request may already be answered; nil if there is none.
    var nextDeadline: Instant? { deadlines.first?.instant }

    mutating func setDeadline(for call: PendingCall, to instant: Instant) {
        // All clients have the same time-out, so this nearly always appends.
        let predecessor = deadlines.lastIndex { $0.instant <= instant }
        let index = predecessor.map { $0 + 1 } ?? deadlines.startIndex
        deadlines.insert(Deadline(instant: instant, call: call), at: index)
    }

    /// Removes and returns the next pending request whose deadline is at `instant` or before.
    mutating func takeExpired(at instant: Instant) -> PendingCall? {
        while let deadline = deadlines.first, deadline.instant <= instant {
            deadlines.removeFirst()
            let call = deadline.call
            let isStillPending = clients[call.clientName]?.pending?.messageID == call.messageID
            if isStillPending { return call }
        }
        return nil
    }
}
