/// A message in a Kafka-style log, as a client saw it in a reply from a real node.
package struct LogSighting: Hashable, Sendable {
    /// The key of the log.
    package let key: Int
    /// The position in the log.
    package let offset: Int
    /// The content of the message.
    package let message: Int
    /// True if the node has just assigned this offset to the message; false if a client polled it.
    package let isNew: Bool

    /// Creates the sighting of `message` at `offset` of the log called `key`.
    package init(key: Int, offset: Int, message: Int, isNew: Bool) {
        self.key = key
        self.offset = offset
        self.message = message
        self.isNew = isNew
    }
}

/// The newest logs in Maelstrom's Kafka workload, as far as clients have seen them. The dashboard
/// draws them while it watches real nodes.
///
/// In that workload, nodes keep an append-only log for each key. A client *sends* a message, to
/// which the node assigns an *offset*, or *polls* a log to read its messages. The nodes' own state
/// is not visible, so the logs are pieced together from the `LogSighting`s in their replies.
package struct KeyLogs: Hashable, Sendable {
    /// An offset that some client has seen.
    package struct Place: Hashable, Sendable {
        /// The position in the log.
        package let offset: Int
        /// The first message that was seen at this offset.
        fileprivate let message: Int
        /// True if a poll has shown the message.
        package fileprivate(set) var isPolled: Bool
        /// True if two messages were assigned this offset, so that one of them is lost.
        package fileprivate(set) var isContested = false
    }

    /// The log of one key.
    package struct Log: Hashable, Sendable {
        /// The key of the log.
        package let key: Int
        /// The newest observed offsets, ascending.
        package fileprivate(set) var places: [Place] = []
        /// Entry i is the highest offset that node i has shown; nil if it has shown none.
        package fileprivate(set) var ends: [Int?]
    }

    /// The number of logs that are kept. The logs with the highest keys remain.
    private static let maxLogs = 16
    /// The number of offsets that a long log is sure to keep. When a log exceeds twice this length,
    /// it loses this many of its oldest offsets at once.
    private static let minKeptOffsets = 200

    private let nodeCount: Int
    /// The newest logs, in the order of their keys.
    package private(set) var logs: [Log] = []

    init(nodeCount: Int) { self.nodeCount = nodeCount }

    /// Records what a reply of `node` showed.
    mutating func record(_ sightings: [LogSighting], by node: NodeID) {
        for sighting in sightings {
            guard let index = findOrAddLog(ofKey: sighting.key) else { continue }
            logs[index].record(sighting, by: node)

            if logs[index].places.count > 2 * Self.minKeptOffsets {
                logs[index].places.removeFirst(Self.minKeptOffsets)
            }
        }
    }

    /// Returns the index of a key in `logs`, adding it if needed; nil if it is too old to be kept.
    private mutating func findOrAddLog(ofKey key: Int) -> Int? {
        let position = logs.firstIndex { $0.key >= key } ?? logs.count
        if position < logs.count, logs[position].key == key { return position }

        // In a full list, a new log displaces the log with the lowest key, unless its own key is
        // lower still.
        let isFull = logs.count == Self.maxLogs
        if isFull, position == 0 { return nil }

        logs.insert(Log(key: key, ends: Array(repeating: nil, count: nodeCount)), at: position)
        guard isFull else { return position }

        // Dropping the first log moves the new log one place forward.
        logs.removeFirst()
        return position - 1
    }
}

extension KeyLogs.Log {
    fileprivate mutating func record(_ sighting: LogSighting, by node: NodeID) {
        let offset = sighting.offset
        let isPolled = !sighting.isNew
        ends[node.index] = max(ends[node.index] ?? offset, offset)

        let preceding = places.lastIndex { $0.offset <= offset }
        if let index = preceding, places[index].offset == offset {
            if places[index].message != sighting.message { places[index].isContested = true }
            if isPolled { places[index].isPolled = true }
            return
        }

        // An offset below all those of a long log may be one that the log has dropped, and is not
        // added again.
        let isBelowAllPlaces = preceding == nil
        if isBelowAllPlaces, places.count >= KeyLogs.minKeptOffsets { return }

        let place = KeyLogs.Place(offset: offset, message: sighting.message, isPolled: isPolled)
        let position = if let preceding { preceding + 1 } else { 0 }
        places.insert(place, at: position)
    }
}

extension KeyLogs.Place {
    /// The state of the message at an offset.
    package enum Fate: Hashable, Sendable {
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
    package func fates(from start: Int) -> [KeyLogs.Place.Fate] {
        let lastPolled = places.lastIndex(where: \.isPolled)
        return places.indices.dropFirst(start).map { index in
            if places[index].isContested { return .contested }
            if places[index].isPolled { return .polled }
            if let lastPolled, index < lastPolled { return .skipped }
            return .waiting
        }
    }
}
