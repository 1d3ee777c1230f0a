import Checkers
import Engine
import Maelstrom

/// `seq-kv`: a sequentially consistent store, whose clients may read stale states.
///
/// It keeps the latest 32 states. A request that changes nothing is served from a random state no
/// older than the last one that its client saw. A request that changes something is applied to the
/// newest state, and brings the client up to date.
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
    /// True if clients are served only from versions that are still kept. If false, as in
    /// Maelstrom, a client that is far behind may draw a dropped version. An arbitrary kept state
    /// then stands in for it, so the client's reads may go back in time.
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

        // The request changes something, so execute it on the newest state instead.
        changes.append(Change(key: key, previous: newest.values[key]))
        // 32 states have 31 changes between them.
        if changes.count == Self.maxStateCount { changes.removeFirst() }
        newestVersion += 1
        versionsByClient[client] = newestVersion
        return newest.reply(to: request, from: client)
    }

    /// Returns a random version from the last one that the client saw up to the newest.
    private mutating func drawVersion(for client: String) -> Int {
        var earliest = versionsByClient[client] ?? 0
        if isMonotonic {
            let oldestKept = newestVersion - changes.count
            earliest = max(earliest, oldestKept)
        }
        return earliest + random.integer(below: newestVersion - earliest + 1)
    }

    /// Returns the value of a key in a version. A version that is no longer kept wraps around: the
    /// state 33 changes ago is replaced by the state 1 change ago.
    private func value(of key: JSONValue, inVersion version: Int) -> JSONValue? {
        let keptCount = changes.count + 1
        let age = (newestVersion - version) % keptCount

        // If the key has changed since then, the first of those changes has saved the old value.
        let laterChanges = changes.suffix(age)
        if let change = laterChanges.first(where: { $0.key == key }) { return change.previous }
        return newest.values[key]
    }
}
