/// The latest busy period of each node's uplink: its outgoing connection, in which messages queue
/// under a bandwidth limit. `WatchLog` keeps this log, and the dashboard shows a period as an
/// `Uplink`. A period is kept after its end, because it is too short to read while it lasts.
///
/// Each message is passed to `add` when it is sent, and to `finish` when it arrives or is lost. A
/// message with values is called a *copy*.
struct UplinkLog: Sendable {
    /// The time from the first message in an idle uplink until the last has left.
    struct BusyPeriod: Sendable {
        var start = Instant.zero
        var end = Instant.zero
        /// Its messages with values, in sending order. The first may have been discarded.
        var copies: ArraySlice<Uplink.Copy> = []
        /// The number of copies that have been discarded from the front of `copies`.
        var discardedCount = 0
    }

    /// The number of copies beyond which those that have left are discarded.
    private static let keptCount = 32

    /// Entry i is the period of node i.
    private var periods: [BusyPeriod] = []
    /// The messages that have not arrived, by their numbers.
    private var pending: [Int: (source: NodeID, transmission: Transmission)] = [:]

    /// The approximate size in memory. O(nodes).
    var estimatedBytes: Int {
        let stride = MemoryLayout<Uplink.Copy>.stride
        return periods.reduce(periods.bufferBytes) { $0 + $1.copies.count * stride }
            + 32 * pending.capacity
    }

    /// True if no message is in an uplink or on its way from one.
    var isEmpty: Bool { pending.isEmpty }

    subscript(node: NodeID) -> BusyPeriod {
        node.index < periods.count ? periods[node.index] : BusyPeriod()
    }

    /// Returns the transmission of a message that has not arrived; nil for any other.
    func transmission(of number: Int) -> Transmission? { pending[number]?.transmission }

    /// Adds a message that is sent now. Only a message with values starts or extends a period.
    mutating func add(_ message: Message, _ transmission: Transmission) {
        // Every message becomes pending, with the `earlierCopyCount` that may be set below.
        var transmission = transmission
        defer { pending[message.number] = (message.source, transmission) }
        guard message.content.valueCount > 0 else { return }

        // An idle uplink begins a new period.
        let node = message.source.index
        let now = message.sentAt
        while periods.count <= node { periods.append(BusyPeriod()) }
        if periods[node].end <= now { periods[node] = BusyPeriod(start: now) }

        // In a long period, discard the oldest copies, if they have left.
        while periods[node].copies.count >= Self.keptCount,
            let first = periods[node].copies.first, first.end <= now
        {
            periods[node].copies.removeFirst()
            periods[node].discardedCount += 1
        }

        // Number the copies of the same values that the node queues at one instant.
        if let last = periods[node].copies.last, last.message.sentAt == now,
            last.message.content.payload == message.content.payload
        {
            transmission.earlierCopyCount = last.transmission.earlierCopyCount + 1
        }

        periods[node].copies.append(Uplink.Copy(message: message, transmission: transmission))
        periods[node].end = max(periods[node].end, now + transmission.total)
    }

    /// Records that a message has arrived or is lost, and returns its transmission.
    mutating func finish(message number: Int, as status: Uplink.Status, at now: Instant)
        -> Transmission?
    {
        guard !isEmpty, let (source, transmission) = pending.removeValue(forKey: number) else {
            return nil
        }
        set(status, ofMessage: number, from: source, at: now)
        return transmission
    }

    /// Changes the status of a message; does nothing unless it is a copy that a screen can show.
    mutating func set(
        _ status: Uplink.Status, ofMessage number: Int, from source: NodeID, at now: Instant
    ) {
        guard source.index < periods.count else { return }
        let index = periods[source.index].copies.prefix(Uplink.maxCopyCount)
            .firstIndex { $0.message.number == number }
        guard let index else { return }
        periods[source.index].copies[index].status = status
        periods[source.index].copies[index].finishedAt = now
    }

    /// Notes the arrival of a control message, for the copies to its sender that it names and that
    /// had not arrived when it was sent.
    mutating func notice(_ message: Message, at now: Instant) {
        guard let control = message.content.controlMessage else { return }
        let peer = message.source
        let node = message.destination
        guard node.index < periods.count, !control.named.isEmpty else { return }

        for index in periods[node.index].copies.indices.prefix(Uplink.maxCopyCount)
        where periods[node.index].copies[index].message.destination == peer {
            let copy = periods[node.index].copies[index]
            guard copy.notice == nil, message.sentAt <= copy.finishedAt,
                copy.message.content.values.allSatisfy(control.named.contains)
            else { continue }
            periods[node.index].copies[index].notice = Uplink.Notice(
                verb: control.verb, delay: now - copy.message.sentAt)
        }
    }
}
