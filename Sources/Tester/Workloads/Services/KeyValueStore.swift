import Checkers
import Engine
import Maelstrom

/// `lin-kv`: a linearizable key-value store.
struct KeyValueStore: Service {
    static let supportedRequestTypes = ["read", "write", "cas"]
    var values: [JSONValue: JSONValue] = [:]

    mutating func reply(to request: JSONObject, from client: String) -> JSONObject {
        let key = request["key"] ?? .null
        let missing: JSONObject = ["type": "error", "code": 20, "text": "key does not exist"]
        switch request.type {
        case "read":
            return values[key].map { ["type": "read_ok", "value": $0] } ?? missing
        case "write":
            values[key] = request["value"] ?? .null
            return ["type": "write_ok"]
        default:
            let expected = request["from"] ?? .null
            if let value = values[key], value != expected {
                let text = "current value \(value) is not \(expected)"
                return ["type": "error", "code": 22, "text": .string(text)]
            }
            // As in Clojure, everything but null and false is true.
            let creates = request["create_if_not_exists"] ?? .null
            if !values.keys.contains(key), creates == .null || creates == false { return missing }
            values[key] = request["to"] ?? .null
            return ["type": "cas_ok"]
        }
    }
}

/// `seq-kv`: a sequentially consistent store, whose clients may read stale states.
///
/// It keeps the latest 32 states. A request that changes nothing is served from a random state no
/// older than the client's last. A request that changes something is applied to the newest state,
/// and brings the client up to date.
struct SequentialStore: Service {
    static let supportedRequestTypes = KeyValueStore.supportedRequestTypes
    private static let stateLimit = 32

    private var random: RandomStream
    /// True if a client that is far behind continues at the oldest state. In Maelstrom, its index
    /// wraps around, so the client may go back in time.
    private let isMonotonic: Bool
    private var newest = KeyValueStore()
    /// The changes between the kept states, newest last: each key with its previous value.
    private var changes: [(key: JSONValue, previous: JSONValue?)] = []
    /// The number of changes so far.
    private var changeCount = 0
    /// The number of changes that each client has seen.
    private var seen: [String: Int] = [:]

    init(random: RandomStream, isMonotonic: Bool) {
        self.random = random
        self.isMonotonic = isMonotonic
    }

    mutating func reply(to request: JSONObject, from client: String) -> JSONObject {
        var first = seen[client] ?? 0
        if isMonotonic { first = max(first, changeCount - changes.count) }
        let index = first + random.integer(below: changeCount - first + 1)
        let key = request["key"] ?? .null
        let old = value(of: key, after: index)
        var state = KeyValueStore()
        state.values[key] = old
        let reply = state.reply(to: request, from: client)
        if state.values[key] == old {
            seen[client] = index
            return reply
        }
        changes.append((key, newest.values[key]))
        if changes.count == Self.stateLimit { changes.removeFirst() }
        changeCount += 1
        seen[client] = changeCount
        return newest.reply(to: request, from: client)
    }

    /// Returns the value of a key after `index` changes. The index of a state that is no longer
    /// kept wraps around.
    private func value(of key: JSONValue, after index: Int) -> JSONValue? {
        let age = (changeCount - index) % (changes.count + 1)
        guard let change = changes.suffix(age).first(where: { $0.key == key }) else {
            return newest.values[key]
        }
        return change.previous
    }
}

/// `lww-kv`: a last-write-wins store with two replicas that merge at random times. If both were
/// written, the value with the later clock wins, so acknowledged writes may be lost.
struct LastWriteWinsStore: Service {
    static let supportedRequestTypes = KeyValueStore.supportedRequestTypes

    private struct Replica: Sendable {
        var clock = 0
        var values: [JSONValue: (clock: Int, value: JSONValue)] = [:]
        /// The keys written here since the last merge into the other replica.
        var unsentKeys: Set<JSONValue> = []

        mutating func write(_ value: JSONValue, to key: JSONValue) {
            values[key] = (clock, value)
            unsentKeys.insert(key)
            clock += 1
        }
    }

    private var random: RandomStream
    private var replicas = [Replica(), Replica()]

    init(random: RandomStream) {
        self.random = random
    }

    /// Copies the values of `source` that are at least as new as those of `destination`.
    private mutating func merge(_ source: Int, into destination: Int) {
        replicas[destination].clock = max(replicas[destination].clock, replicas[source].clock)
        for key in replicas[source].unsentKeys {
            guard let new = replicas[source].values[key],
                new.clock >= replicas[destination].values[key]?.clock ?? 0
            else { continue }
            replicas[destination].values[key] = new
        }
        replicas[source].unsentKeys = []
    }

    mutating func reply(to request: JSONObject, from client: String) -> JSONObject {
        let source = random.integer(below: replicas.count)
        let destination = random.integer(below: replicas.count)
        if source != destination { merge(source, into: destination) }
        let index = random.integer(below: replicas.count)
        let key = request["key"] ?? .null
        var (store, request) = (KeyValueStore(), request)
        store.values[key] = replicas[index].values[key]?.value
        // This service does not support the option.
        request["create_if_not_exists"] = Optional.none
        let reply = store.reply(to: request, from: client)
        if request.type != "read", reply.type != "error", let value = store.values[key] {
            replicas[index].write(value, to: key)
        }
        return reply
    }
}
