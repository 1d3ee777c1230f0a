import Checkers
import Engine
import Maelstrom

/// The clients of `kafka`. Each polls its assigned keys, and remembers its position in each.
struct KafkaClients: WorkloadClients {
    private struct Client {
        /// The next offset to poll of each assigned key.
        var positions: [String: Int] = [:]
        /// The positions that apply once the pending assignment completes.
        var newPositions: [String: Int] = [:]
        /// The key to which the client sends.
        var target = ""
        /// The reply to a poll whose offsets are being committed, and those offsets.
        var polled: (reply: JSONObject, offsets: [String: Int]) = ([:], [:])
    }

    /// On average, one in this many operations is an assignment.
    private static let assignmentPeriod = 64

    private var clients: [Client]
    private var keys: KeyPool
    private var progress = KafkaProgress()
    private var random: RandomStream
    /// A send or a poll that comes after the assignment of its key.
    private var postponed: (slot: Int, isSend: Bool)?
    private var nextCrash = Instant.zero
    /// The upper bound of the uniformly distributed time between client crashes.
    private let maxCrashInterval: TimeSpan
    /// The steps of clients that have begun the final phase.
    private var finalSteps: [Int: FinalStep] = [:]
    /// The end of the final phase; nil before it.
    private var end: Instant?

    init(_ setup: WorkloadSetup) {
        clients = Array(repeating: Client(), count: setup.clientCount)
        keys = KeyPool(setup.options)
        random = setup.random
        maxCrashInterval = .microseconds(60_000_000 / Int64(setup.clientCount))
    }

    // MARK: Requests

    mutating func begin(_ turn: ClientTurn) -> Invocation {
        if turn.isFinal { return beginFinalPhase(turn) }
        if turn.startTime >= nextCrash {
            nextCrash = turn.startTime + random.span(below: maxCrashInterval)
            return Self.crash
        }
        let (slot, isSend) = postponed ?? (keys.drawSlot(&random), random.coin())
        postponed = nil
        if random.integer(below: Self.assignmentPeriod) == 0 {
            postponed = (slot, isSend)
            return assign(keys[slot], to: turn.client)
        }
        return isSend ? send(to: slot, by: turn.client) : poll(by: turn.client)
    }

    /// A client crash: the client takes a new identity, and sends nothing.
    private static let crash: Invocation = (["type": "crash"], .endIndeterminate)

    private mutating func send(to slot: Int, by client: Int) -> Invocation {
        let key = String(keys[slot])
        clients[client].target = key
        let message = JSONValue(keys.takeNextValue(at: slot))
        return ClientRequest("send", [("key", .string(key)), ("msg", message)]).invocation
    }

    private func poll(by client: Int) -> Invocation {
        let call = ClientRequest("poll", [("offsets", Self.offsets(clients[client].positions))])
        // The positions follow from earlier replies, and would make the log several times as long.
        return (["type": "poll"], .send(call))
    }

    /// Assigns `key` and, one time in three, also the keys that have unpolled messages.
    private mutating func assign(_ key: Int, to client: Int) -> Invocation {
        var keys = Set([String(key)])
        if random.integer(below: 3) == 0 { keys.formUnion(progress.unseenKeys) }
        let previous = clients[client].positions
        clients[client].newPositions = Dictionary(
            uniqueKeysWithValues: keys.map { ($0, previous[$0] ?? 0) })
        let names = Self.names(keys)
        // As in Maelstrom, the offsets in the reply are ignored.
        let call = ClientRequest("list_committed_offsets", [("keys", names)])
        return (["type": "assign", "keys": names], .send(call))
    }

    private static func names(_ keys: Set<String>) -> JSONValue {
        .array(keys.sorted().map { .string($0) })
    }

    private static func offsets(_ offsets: [String: Int]) -> JSONValue {
        JSONValue(members: offsets.sorted { $0.key < $1.key }.map { ($0.key, JSONValue($0.value)) })
    }

    // MARK: Replies

    mutating func receive(_ reply: JSONObject, to call: ClientRequest, by client: Int) -> ClientStep
    {
        switch call.type {
        case "send":
            progress.note(clients[client].target, sent: reply["offset"]?.integer ?? -1)
        case "poll":
            let highest = reply["msgs"].flatMap(PolledMessages.init)?.highestOffsets ?? [:]
            for (key, offset) in highest {
                // Avoids an overflow at the highest offset.
                let next = offset == .max ? offset : offset + 1
                clients[client].positions[key] = max(clients[client].positions[key] ?? 0, next)
            }
            if highest.isEmpty { break }
            clients[client].polled = (reply, highest)
            return .send(ClientRequest("commit_offsets", [("offsets", Self.offsets(highest))]))
        case "commit_offsets":
            let (polled, offsets) = clients[client].polled
            clients[client].polled = ([:], [:])
            for (key, offset) in offsets { progress.note(key, polled: offset) }
            return .succeed(polled)
        default:
            clients[client].positions = clients[client].newPositions
        }
        return .succeed(reply)
    }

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

    private mutating func beginFinalPhase(_ turn: ClientTurn) -> Invocation {
        end = end ?? turn.startTime + Self.finalPhaseTimeout
        switch finalSteps[turn.client] {
        case nil:
            finalSteps[turn.client] = .crash
            return Self.crash
        case .crash:
            finalSteps[turn.client] = .assignment
            let keys = progress.allKeys
            clients[turn.client].positions = Dictionary(uniqueKeysWithValues: keys.map { ($0, 0) })
            return (["type": "assign", "keys": Self.names(keys)], .succeed(JSONObject()))
        case .assignment, .poll:
            finalSteps[turn.client] = .poll
            return poll(by: turn.client)
        }
    }

    mutating func delay(afterFinalOperationOf client: Int, at now: Instant) -> TimeSpan? {
        guard finalSteps[client] == .poll else { return .zero }
        let gap = random.span(below: Self.maxPollInterval)
        let isDone = progress.isRead(by: clients[client].positions)
        return isDone || now + gap >= end ?? now ? nil : gap
    }
}

/// The offsets that all clients together have sent and polled.
private struct KafkaProgress: Sendable {
    /// The highest offsets of a key; -1 for none.
    private struct Offsets: Sendable {
        var sent = -1
        var polled = -1
    }

    private var keys: [String: Offsets] = [:]
    /// The keys with messages that no client has polled yet.
    private(set) var unseenKeys: Set<String> = []

    /// All keys with messages.
    var allKeys: Set<String> { Set(keys.keys) }

    /// Records the offset of a sent message, or the highest offset that a poll returned.
    mutating func note(_ key: String, sent: Int = -1, polled: Int = -1) {
        let previous = keys[key] ?? Offsets()
        let offsets = Offsets(sent: max(previous.sent, sent), polled: max(previous.polled, polled))
        keys[key] = offsets
        if offsets.sent > offsets.polled { unseenKeys.insert(key) } else { unseenKeys.remove(key) }
    }

    /// Returns true if a client at `positions` has read every known message.
    func isRead(by positions: [String: Int]) -> Bool {
        keys.allSatisfy { key, offsets in
            max(offsets.sent, offsets.polled) < positions[key] ?? 0
        }
    }
}
