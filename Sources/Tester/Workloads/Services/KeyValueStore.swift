import Checkers
import Engine
import Maelstrom

/// `lin-kv`: a linearizable key-value store that nodes may call. The two weaker stores below use it
/// to execute a request on one of their states.
///
/// It serves reads, writes, and compare-and-set (cas):
///
///     {"type": "read", "key": "sum"}
///     {"type": "write", "key": "sum", "value": 3}
///     {"type": "cas", "key": "sum", "from": 3, "to": 5, "create_if_not_exists": true}
struct KeyValueStore: Service {
    static let supportedRequestTypes = ["read", "write", "cas"]
    private static let missingKeyError: JSONObject = [
        "type": "error", "code": 20, "text": "key does not exist",
    ]

    var values: [JSONValue: JSONValue] = [:]

    mutating func reply(to request: JSONObject, from client: String) -> JSONObject {
        let key = request["key"] ?? .null
        switch request.type {
        case "read":
            guard let value = values[key] else { return Self.missingKeyError }
            return ["type": "read_ok", "value": value]
        case "write":
            values[key] = request["value"] ?? .null
            return ["type": "write_ok"]
        default:
            return compareAndSet(key, request)
        }
    }

    private mutating func compareAndSet(_ key: JSONValue, _ request: JSONObject) -> JSONObject {
        if let value = values[key] {
            let expected = request["from"] ?? .null
            guard value == expected else {
                let text = "current value \(value) is not \(expected)"
                return ["type": "error", "code": 22, "text": .string(text)]
            }
        } else {
            // As in Clojure, everything but null and false is true.
            let option = request["create_if_not_exists"] ?? .null
            let mayCreate = option != .null && option != .bool(false)
            guard mayCreate else { return Self.missingKeyError }
        }

        values[key] = request["to"] ?? .null
        return ["type": "cas_ok"]
    }
}

/// `seq-kv`: a sequentially consistent store, whose clients may read stale states.
///
/// It keeps the latest 32 states. A request that changes nothing is served from a random state no
/// older than the client's last. A request that changes something is applied to the newest state,
/// and brings the client up to date.
///
/// States are numbered: *version* n is the state after n changes. Only the newest state is stored;
/// older states are found by undoing changes.
struct SequentialStore: Service {
    static let supportedRequestTypes = KeyValueStore.supportedRequestTypes
    private static let maxStateCount = 32

    private struct Change: Sendable {
        let key: JSONValue
        /// The value before the change; nil if the key did not exist.
        let previous: JSONValue?
    }

    private var random: RandomStream
    /// True if a client that is far behind continues at the oldest state. In Maelstrom, its
    /// version wraps around, so the client may go back in time.
    private let isMonotonic: Bool
    private var newest = KeyValueStore()
    private var newestVersion = 0
    /// The changes between the kept states, newest last.
    private var changes: [Change] = []
    /// The version that each client saw last.
    private var versionsByClient: [String: Int] = [:]

    init(random: RandomStream, isMonotonic: Bool) {
        self.random = random
        self.isMonotonic = isMonotonic
    }

    mutating func reply(to request: JSONObject, from client: String) -> JSONObject {
        let key = request["key"] ?? .null
        let version = drawVersion(for: client)

        // Try the request on that version, to see whether it changes anything.
        let oldValue = value(of: key, inVersion: version)
        var trial = KeyValueStore()
        trial.values[key] = oldValue
        let trialReply = trial.reply(to: request, from: client)
        if trial.values[key] == oldValue {
            versionsByClient[client] = version
            return trialReply
        }

        // It does, so execute it on the newest state instead.
        changes.append(Change(key: key, previous: newest.values[key]))
        if changes.count == Self.maxStateCount { changes.removeFirst() }
        newestVersion += 1
        versionsByClient[client] = newestVersion
        return newest.reply(to: request, from: client)
    }

    /// Returns a random version from the client's last up to the newest.
    private mutating func drawVersion(for client: String) -> Int {
        var earliest = versionsByClient[client] ?? 0
        if isMonotonic {
            let oldestKept = newestVersion - changes.count
            earliest = max(earliest, oldestKept)
        }
        return earliest + random.integer(below: newestVersion - earliest + 1)
    }

    /// Returns the value of a key in a version. A version that is no longer kept wraps around.
    private func value(of key: JSONValue, inVersion version: Int) -> JSONValue? {
        let keptCount = changes.count + 1
        let age = (newestVersion - version) % keptCount

        let laterChanges = changes.suffix(age)
        if let change = laterChanges.first(where: { $0.key == key }) { return change.previous }
        return newest.values[key]
    }
}

/// `lww-kv`: a last-write-wins store with two replicas that merge at random times. If both were
/// written, the value with the later clock wins, so acknowledged writes may be lost.
struct LastWriteWinsStore: Service {
    static let supportedRequestTypes = KeyValueStore.supportedRequestTypes

    /// A value, with the clock of the replica at the time when it was written.
    private struct Write: Sendable {
        let clock: Int
        let value: JSONValue
    }

    private struct Replica: Sendable {
        /// A logical clock, which advances with each write and catches up in a merge.
        var clock = 0
        var latestWrites: [JSONValue: Write] = [:]
        /// The keys written here since the last merge into the other replica.
        var unsentKeys: Set<JSONValue> = []

        mutating func write(_ value: JSONValue, to key: JSONValue) {
            latestWrites[key] = Write(clock: clock, value: value)
            unsentKeys.insert(key)
            clock += 1
        }
    }

    private var random: RandomStream
    private var replicas = [Replica(), Replica()]

    init(random: RandomStream) {
        self.random = random
    }

    mutating func reply(to request: JSONObject, from client: String) -> JSONObject {
        let source = random.integer(below: replicas.count)
        let destination = random.integer(below: replicas.count)
        if source != destination { merge(source, into: destination) }

        // This service does not support the option. A plain nil could also mean JSON's null.
        var request = request
        request["create_if_not_exists"] = Optional.none

        // Execute the request on the value that a random replica has.
        let replica = random.integer(below: replicas.count)
        let key = request["key"] ?? .null
        var store = KeyValueStore()
        store.values[key] = replicas[replica].latestWrites[key]?.value
        let reply = store.reply(to: request, from: client)

        let hasWritten = request.type != "read" && reply.type != "error"
        if hasWritten, let value = store.values[key] { replicas[replica].write(value, to: key) }
        return reply
    }

    /// Copies the values of `source` that are at least as new as those of `destination`.
    private mutating func merge(_ source: Int, into destination: Int) {
        replicas[destination].clock = max(replicas[destination].clock, replicas[source].clock)
        for key in replicas[source].unsentKeys {
            guard let write = replicas[source].latestWrites[key] else { continue }
            let rivalClock = replicas[destination].latestWrites[key]?.clock ?? 0
            if write.clock >= rivalClock { replicas[destination].latestWrites[key] = write }
        }
        replicas[source].unsentKeys = []
    }
}
