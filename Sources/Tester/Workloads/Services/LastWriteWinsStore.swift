import Checkers
import Engine
import Maelstrom

/// `lww-kv`: a last-write-wins store with two replicas that merge at random times. If both were
/// written, the value with the later clock wins, so acknowledged writes may be lost.
///
/// It serves `read`, `write` and `cas` (compare-and-set), each on a randomly chosen replica.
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
        // Before about half of the requests, one replica is merged into the other.
        let source = random.integer(below: replicas.count)
        let destination = random.integer(below: replicas.count)
        if source != destination { merge(source, into: destination) }

        // This service ignores `create_if_not_exists`, so remove it. `Optional.none` is spelled
        // out because the literal `nil` could also mean JSON's null.
        var request = request
        request["create_if_not_exists"] = Optional.none

        // Execute the request in a scratch store that has only a random replica's value of the key.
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
