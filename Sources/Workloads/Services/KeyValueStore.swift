import Engine
import Histories
import Maelstrom

/// `lin-kv`: a store of keys and values, with one state for all.
struct KeyValueStore: Service, Equatable {
    static let requests = ["read", "write", "cas"]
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

/// `seq-kv`: a store whose clients may see old states, each its own way.
///
/// It keeps the latest 32 states. A request that changes nothing is answered by a random state that
/// the client has not left behind yet. A request that changes something is carried out in the
/// newest state, which the client then knows.
struct SequentialStore: Service {
    static let requests = KeyValueStore.requests
    private static let stateLimit = 32

    private var random: RandomStream
    /// True if a client that is far behind goes on at the oldest state. In Maelstrom, its place
    /// wraps around, so it may go back.
    private let isMonotonic: Bool
    /// The latest states, newest last.
    private var states = [KeyValueStore()]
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
        if isMonotonic { first = max(first, changeCount + 1 - states.count) }
        let place = first + random.integer(below: changeCount - first + 1)
        var state = values(after: place)
        let reply = state.reply(to: request, from: client)
        if state == values(after: place) {
            seen[client] = place
            return reply
        }
        var newest = values(after: changeCount)
        let newestReply = newest.reply(to: request, from: client)
        changeCount += 1
        seen[client] = changeCount
        states.append(newest)
        if states.count > Self.stateLimit { states.removeFirst() }
        return newestReply
    }

    /// Returns the state after this number of changes. For a state that is no longer kept, the
    /// place wraps around.
    private func values(after place: Int) -> KeyValueStore {
        let age = (changeCount - place) % states.count
        return states[states.count - 1 - age]
    }
}

/// `lww-kv`: two replicas that exchange their values now and then. If both were written, the value
/// with the later clock remains, so acknowledged writes may vanish.
struct LastWriteStore: Service {
    static let requests = KeyValueStore.requests

    private struct Replica: Sendable {
        var clock = 0
        var values: [JSONValue: (clock: Int, value: JSONValue)] = [:]

        /// Takes the newer values of `other`, and also those that are equally new.
        mutating func merge(_ other: Replica) {
            clock = max(clock, other.clock)
            values.merge(other.values) { own, new in own.clock > new.clock ? own : new }
        }

        mutating func write(_ value: JSONValue, to key: JSONValue) {
            values[key] = (clock, value)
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
        replicas[destination].merge(replicas[source])
        let place = random.integer(below: replicas.count)
        let key = request["key"] ?? .null
        var (store, request) = (KeyValueStore(), request)
        store.values[key] = replicas[place].values[key]?.value
        // This service does not know that option.
        request["create_if_not_exists"] = Optional.none
        let reply = store.reply(to: request, from: client)
        if request.type != "read", reply.type != "error", let value = store.values[key] {
            replicas[place].write(value, to: key)
        }
        return reply
    }
}
