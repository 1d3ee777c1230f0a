import Checkers
import Engine
import Maelstrom

/// The clients of `kafka`. Each polls its assigned keys, and remembers its position in each.
///
/// A client's operations are:
///
///     send      appends a message to a log
///     poll      reads from the client's positions on, and then commits the offsets that it read
///     assign    chooses the keys that the client polls
///     crash     restarts the client, without keys or positions
///
/// In the final phase, each client tries to read every log to its end.
struct KafkaClients: WorkloadClients {
    private struct Client {
        /// The next offset to poll of each assigned key.
        var positions: [String: Int] = [:]
        /// The positions that apply once the pending assignment completes.
        var pendingPositions: [String: Int] = [:]
        /// The key of the client's latest send.
        var sendKey = ""
        /// The poll whose offsets are being committed.
        var uncommittedPoll = Poll()
    }

    private struct Poll {
        var reply: JSONObject = [:]
        /// The highest offset of each key in the reply.
        var highestOffsets: [String: Int] = [:]
    }

    private struct DrawnOperation {
        /// The slot of its key in `keys`.
        let slot: Int
        let isSend: Bool
    }

    /// On average, one in this many operations is an assignment.
    private static let assignmentPeriod = 64

    private var clients: [Client]
    private var keys: KeyPool
    private var progress = KafkaProgress()
    private var random: RandomStream
    /// A send or a poll that comes after the assignment of its key.
    private var postponed: DrawnOperation?
    /// The time from which the next operation, of any client, is a crash.
    private var nextCrash = Instant.zero
    /// The upper bound of the uniformly distributed time between client crashes.
    private let maxCrashInterval: TimeSpan
    /// The latest step of each client that has begun the final phase.
    private var finalSteps: [Int: FinalStep] = [:]
    /// The deadline of the final phase; nil until that phase begins.
    private var finalPhaseEnd: Instant?

    init(_ setup: WorkloadSetup) {
        clients = Array(repeating: Client(), count: setup.clientCount)
        keys = KeyPool(setup.options)
        random = setup.random
        let microsecondsPerMinute: Int64 = 60_000_000
        maxCrashInterval = .microseconds(microsecondsPerMinute / Int64(setup.clientCount))
    }

    // MARK: Requests

    mutating func begin(_ turn: ClientTurn) -> OperationStart {
        if turn.isFinal { return beginFinalPhase(turn) }

        if turn.startTime >= nextCrash {
            nextCrash = turn.startTime + random.span(below: maxCrashInterval)
            return Self.crash
        }

        let operation = postponed.take() ?? drawOperation()
        let assignsFirst = random.integer(below: Self.assignmentPeriod) == 0
        if assignsFirst {
            postponed = operation
            return assign(keys[operation.slot], to: turn.client)
        }
        return operation.isSend ? send(to: operation.slot, by: turn.client) : poll(by: turn.client)
    }

    private mutating func drawOperation() -> DrawnOperation {
        let slot = keys.drawSlot(&random)
        return DrawnOperation(slot: slot, isSend: random.coin())
    }

    /// A client crash: the client takes a new identity, and sends nothing.
    private static let crash: OperationStart = (request: ["type": "crash"], step: .endIndeterminate)

    private mutating func send(to slot: Int, by client: Int) -> OperationStart {
        let key = String(keys[slot])
        clients[client].sendKey = key
        let message = JSONValue(keys.takeNextValue(at: slot))
        let call = ClientRequest("send", [("key", .string(key)), ("msg", message)])
        return (request: call.body, step: .send(call))
    }

    private func poll(by client: Int) -> OperationStart {
        let call = ClientRequest(
            "poll", [("offsets", Self.json(offsets: clients[client].positions))])
        // `request` is for the test's log. It leaves out the positions, which follow from earlier
        // replies, and would make that log several times as long.
        return (request: ["type": "poll"], step: .send(call))
    }

    /// Assigns `key` and, one time in three, also the keys that have unpolled messages.
    private mutating func assign(_ key: Int, to client: Int) -> OperationStart {
        var assigned = Set([String(key)])
        if random.integer(below: 3) == 0 { assigned.formUnion(progress.keysWithUnpolledMessages) }

        // A key that stays assigned keeps its position, and a new key is read from its start.
        let previous = clients[client].positions
        clients[client].pendingPositions = Dictionary(
            uniqueKeysWithValues: assigned.map { ($0, previous[$0] ?? 0) })

        // An assignment asks the node for the committed offsets. As in Maelstrom, the client then
        // ignores the offsets in the reply.
        let names = Self.json(keys: assigned)
        let call = ClientRequest("list_committed_offsets", [("keys", names)])
        return (request: ["type": "assign", "keys": names], step: .send(call))
    }

    /// Returns a sorted list such as `["8", "9"]`.
    private static func json(keys: Set<String>) -> JSONValue {
        .array(keys.sorted().map { .string($0) })
    }

    /// Returns an object such as `{"8": 0, "9": 2}`, sorted by key.
    private static func json(offsets: [String: Int]) -> JSONValue {
        let sorted = offsets.sorted { $0.key < $1.key }
        return JSONValue(members: sorted.map { ($0.key, JSONValue($0.value)) })
    }

    // MARK: Replies

    mutating func receive(_ reply: JSONObject, to call: ClientRequest, by client: Int) -> ClientStep
    {
        switch call.type {
        case "send":
            let offset = reply["offset"]?.integer ?? KafkaProgress.noOffset
            progress.note(clients[client].sendKey, sent: offset)
            return .succeed(reply)
        case "poll":
            return receivePoll(reply, by: client)
        case "commit_offsets":
            return completePoll(by: client)
        default:
            // The reply to `list_committed_offsets` completes an assignment.
            clients[client].positions = clients[client].pendingPositions
            return .succeed(reply)
        }
    }

    /// Moves the client past the polled messages, and commits their offsets if there are any.
    private mutating func receivePoll(_ reply: JSONObject, by client: Int) -> ClientStep {
        let highest = reply["msgs"].flatMap(PolledMessages.init)?.highestOffsets ?? [:]
        guard !highest.isEmpty else { return .succeed(reply) }

        for (key, offset) in highest {
            // A node may reply with any offset, and `Int.max + 1` would overflow.
            let next = offset == .max ? offset : offset + 1
            clients[client].positions[key] = max(clients[client].positions[key] ?? 0, next)
        }

        clients[client].uncommittedPoll = Poll(reply: reply, highestOffsets: highest)
        return .send(ClientRequest("commit_offsets", [("offsets", Self.json(offsets: highest))]))
    }

    /// Ends a poll whose offsets have been committed. Its result is the reply to the poll itself.
    private mutating func completePoll(by client: Int) -> ClientStep {
        let poll = clients[client].uncommittedPoll
        clients[client].uncommittedPoll = Poll()
        for (key, offset) in poll.highestOffsets { progress.note(key, polled: offset) }
        return .succeed(poll.reply)
    }

    /// Restarts a client after a crash, or another operation with an unknown outcome.
    mutating func replaceProcess(_ client: Int) { clients[client] = Client() }

    // MARK: The final phase

    /// The last step that a client has begun. Each client crashes, assigns itself all keys, and
    /// polls until it has read everything.
    private enum FinalStep {
        case crash
        case assignment
        case poll
    }

    /// The time after which clients stop trying to read everything.
    private static let finalPhaseTimeout = TimeSpan.seconds(10)
    /// The upper bound of the uniformly distributed time between polls.
    private static let maxPollInterval = TimeSpan.milliseconds(400)

    private mutating func beginFinalPhase(_ turn: ClientTurn) -> OperationStart {
        if finalPhaseEnd == nil { finalPhaseEnd = turn.startTime + Self.finalPhaseTimeout }

        let previousStep = finalSteps[turn.client]
        switch previousStep {
        case nil:
            finalSteps[turn.client] = .crash
            return Self.crash
        case .crash:
            finalSteps[turn.client] = .assignment
            let keys = progress.allKeys
            clients[turn.client].positions = Dictionary(uniqueKeysWithValues: keys.map { ($0, 0) })
            // This assignment succeeds at once, without a request to the node.
            let request: JSONObject = ["type": "assign", "keys": Self.json(keys: keys)]
            return (request: request, step: .succeed(JSONObject()))
        case .assignment, .poll:
            finalSteps[turn.client] = .poll
            return poll(by: turn.client)
        }
    }

    /// Returns the delay before the client's next step; nil if it has read everything, or if the
    /// time is up.
    mutating func delay(afterFinalOperationOf client: Int, at now: Instant) -> TimeSpan? {
        // Only polls are followed by a pause.
        guard finalSteps[client] == .poll else { return .zero }

        let delay = random.span(below: Self.maxPollInterval)
        if progress.isRead(by: clients[client].positions) { return nil }

        let isOutOfTime = now + delay >= (finalPhaseEnd ?? now)
        return isOutOfTime ? nil : delay
    }
}

/// The offsets that all clients together have sent and polled.
private struct KafkaProgress: Sendable {
    private struct Offsets: Sendable {
        var sent = KafkaProgress.noOffset
        var polled = KafkaProgress.noOffset
    }

    /// A placeholder that is lower than the first offset, 0.
    static var noOffset: Int { -1 }

    private var offsetsByKey: [String: Offsets] = [:]
    private(set) var keysWithUnpolledMessages: Set<String> = []

    /// All keys with messages.
    var allKeys: Set<String> { Set(offsetsByKey.keys) }

    /// Records the offset of a sent message, or the highest offset that a poll returned.
    mutating func note(_ key: String, sent: Int = noOffset, polled: Int = noOffset) {
        let previous = offsetsByKey[key] ?? Offsets()
        let offsets = Offsets(sent: max(previous.sent, sent), polled: max(previous.polled, polled))
        offsetsByKey[key] = offsets

        if offsets.sent > offsets.polled {
            keysWithUnpolledMessages.insert(key)
        } else {
            keysWithUnpolledMessages.remove(key)
        }
    }

    /// Returns true if a client at `positions` has read every known message.
    func isRead(by positions: [String: Int]) -> Bool {
        offsetsByKey.allSatisfy { key, offsets in
            max(offsets.sent, offsets.polled) < (positions[key] ?? 0)
        }
    }
}
