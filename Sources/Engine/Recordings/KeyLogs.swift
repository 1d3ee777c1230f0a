/// A record of a Kafka-style log, as a client saw it in a reply from a real node.
public struct LogSighting: Hashable, Sendable {
    /// The key of the log.
    public let key: Int
    /// The position in the log.
    public let offset: Int
    /// The content of the message.
    public let message: Int
    /// True if the node has just assigned this offset to the message; false if a client polled it.
    public let isNew: Bool

    /// Creates the sighting of `message` at `offset` of the log called `key`.
    public init(key: Int, offset: Int, message: Int, isNew: Bool) {
        self.key = key
        self.offset = offset
        self.message = message
        self.isNew = isNew
    }
}

/// The newest logs of real nodes, as far as clients have seen them.
public struct KeyLogs: Hashable, Sendable {
    /// An offset that some client has seen.
    public struct Place: Hashable, Sendable {
        /// The position in the log.
        public let offset: Int
        fileprivate let message: Int
        /// True if a poll has shown the message.
        public fileprivate(set) var isPolled: Bool
        /// True if two messages were assigned this offset, so that one of them is lost.
        public fileprivate(set) var isContested = false
    }

    /// The log of one key.
    public struct Log: Hashable, Sendable {
        /// The key of the log.
        public let key: Int
        /// The newest observed offsets, ascending.
        public fileprivate(set) var places: [Place] = []
        /// Entry i is the highest offset that node i has shown; nil if it has shown none.
        public fileprivate(set) var ends: [Int?]
    }

    /// The number of logs that are kept. The logs with the highest keys remain.
    private static let maxLogs = 16
    /// The minimum number of offsets kept per log.
    private static let minKeptOffsets = 200

    private let nodeCount: Int
    /// The newest logs, in the order of their keys.
    public private(set) var logs: [Log] = []

    init(nodeCount: Int) { self.nodeCount = nodeCount }

    /// Records what a reply of `node` showed.
    mutating func record(_ sightings: [LogSighting], by node: NodeID) {
        for sighting in sightings {
            guard let index = index(ofKey: sighting.key) else { continue }
            logs[index].record(sighting, by: node)
            if logs[index].places.count > 2 * Self.minKeptOffsets {
                logs[index].places.removeFirst(Self.minKeptOffsets)
            }
        }
    }

    /// Returns the index of a key in `logs`, adding it if needed; nil if it is too old to be kept.
    private mutating func index(ofKey key: Int) -> Int? {
        let next = logs.firstIndex { $0.key >= key } ?? logs.count
        if next < logs.count, logs[next].key == key { return next }
        guard logs.count == Self.maxLogs else {
            logs.insert(Log(key: key, ends: Array(repeating: nil, count: nodeCount)), at: next)
            return next
        }
        guard next > 0 else { return nil }
        logs.insert(Log(key: key, ends: Array(repeating: nil, count: nodeCount)), at: next)
        logs.removeFirst()
        return next - 1
    }
}

extension KeyLogs.Log {
    fileprivate mutating func record(_ sighting: LogSighting, by node: NodeID) {
        let offset = sighting.offset
        ends[node.index] = max(ends[node.index] ?? offset, offset)
        let after = (places.lastIndex { $0.offset <= offset } ?? -1) + 1
        guard after > 0, places[after - 1].offset == offset else {
            // Ignore offsets older than the retained range.
            if after == 0 && places.count >= KeyLogs.minKeptOffsets { return }
            places.insert(
                KeyLogs.Place(
                    offset: offset, message: sighting.message, isPolled: !sighting.isNew),
                at: after)
            return
        }
        if places[after - 1].message != sighting.message { places[after - 1].isContested = true }
        if !sighting.isNew { places[after - 1].isPolled = true }
    }
}

extension KeyLogs.Place {
    /// The state of the message at an offset.
    public enum Fate: Hashable, Sendable {
        /// Some client has polled it.
        case polled
        /// No client has polled this message or a later message yet.
        case waiting
        /// Clients have polled later messages, but not this one.
        case skipped
        /// Two messages have the same offset.
        case contested
    }
}

extension KeyLogs.Log {
    /// Returns the states of the messages in `places`, starting at index `start`.
    public func fates(from start: Int) -> [KeyLogs.Place.Fate] {
        let lastPolled = places.lastIndex(where: \.isPolled) ?? -1
        return places.indices.dropFirst(start).map { index in
            if places[index].isContested { return .contested }
            return places[index].isPolled ? .polled : index < lastPolled ? .skipped : .waiting
        }
    }
}
