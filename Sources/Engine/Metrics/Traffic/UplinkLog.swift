/// The latest busy period of each node's uplink, which the dashboard shows as an `Uplink`. A period
/// is often over before a user could read it, so it is kept until the node's next period begins.
///
/// Each message is passed to `add` when it is sent, and to `finish` when it arrives or is lost. A
/// period consists of copies alone. Other messages take time in the uplink too, but the dashboard
/// does not list them.
///
/// The copies of a long period fall into three parts:
///
///     oldest ├── discarded ──┼────── listed ──────┼── unlisted ──┤ newest
///
/// Old copies are *discarded* once they have left the uplink. The dashboard shows the next ones,
/// the *listed* copies, of which there are at most `Uplink.maxListedCopyCount`. Only a long queue
/// has further, unlisted copies. They move up as older copies are discarded.
struct UplinkLog: Sendable {
    /// The time from the first copy in an idle uplink until the last copy has left.
    struct BusyPeriod: Sendable {
        var start = Instant.zero
        var end = Instant.zero
        /// The listed and the unlisted copies, in sending order.
        var copies: ArraySlice<Uplink.Copy> = []
        /// The number of copies that have been discarded from the front of `copies`.
        var discardedCount = 0

        fileprivate var listedIndices: Range<Int> {
            copies.indices.prefix(Uplink.maxListedCopyCount)
        }

        /// Returns the index in `copies` of a message; nil if it is not among them. O(log copies).
        fileprivate func index(ofMessage number: Int) -> Int? {
            let index = copies.indices.partitioningIndex { copies[$0].message.number >= number }
            let isFound = index < copies.endIndex && copies[index].message.number == number
            return isFound ? index : nil
        }
    }

    /// The number of copies at which a period begins to discard its oldest. Only copies that have
    /// left the uplink are discarded, so a period with a long queue holds more copies than this.
    private static let discardThreshold = 32

    /// Entry i is the period of node i.
    private var periods: [BusyPeriod] = []
    /// The messages that have not arrived, by their numbers.
    private var pending: [Int: (source: NodeID, transmission: Transmission)] = [:]

    /// The approximate size in memory. O(nodes).
    var estimatedBytes: Int {
        let copyCount = periods.reduce(0) { $0 + $1.copies.count }
        let bytesPerPendingMessage = 32
        return periods.bufferBytes + copyCount * MemoryLayout<Uplink.Copy>.stride
            + bytesPerPendingMessage * pending.capacity
    }

    /// True if no message is in an uplink or on its way from one.
    var isEmpty: Bool { pending.isEmpty }

    subscript(node: NodeID) -> BusyPeriod {
        node.index < periods.count ? periods[node.index] : BusyPeriod()
    }

    /// Returns the transmission of a message that has not arrived; nil for any other.
    func transmission(of number: Int) -> Transmission? { pending[number]?.transmission }

    // MARK: Sending

    /// Adds a message that is sent now. If it is a copy, it starts or extends a period.
    mutating func add(_ message: Message, _ transmission: Transmission) {
        var transmission = transmission
        if message.content.valueCount > 0 {
            let node = message.source.index
            let now = message.sentAt
            preparePeriod(of: node, at: now)

            // A node that forwards the same values to several peers queues the copies at one
            // instant. Number them 0, 1, 2 and so on.
            if let last = periods[node].copies.last, last.message.sentAt == now,
                last.message.content.payload == message.content.payload
            {
                transmission.earlierCopyCount = last.transmission.earlierCopyCount + 1
            }

            periods[node].copies.append(Uplink.Copy(message: message, transmission: transmission))
            periods[node].end = max(periods[node].end, now + transmission.total)
        }
        pending[message.number] = (message.source, transmission)
    }

    private mutating func preparePeriod(of node: Int, at now: Instant) {
        while periods.count <= node { periods.append(BusyPeriod()) }

        let isIdle = periods[node].end <= now
        if isIdle { periods[node] = BusyPeriod(start: now) }

        while periods[node].copies.count >= Self.discardThreshold,
            let first = periods[node].copies.first, first.end <= now
        {
            periods[node].copies.removeFirst()
            periods[node].discardedCount += 1
        }
    }

    // MARK: Arrivals and losses

    /// Records that a message has arrived or is lost. Returns its transmission; nil if the message
    /// is not pending, as in a network without a bandwidth limit.
    mutating func finish(message number: Int, as status: Uplink.Status, at now: Instant)
        -> Transmission?
    {
        // `isEmpty` is only a shortcut, for the usual run without a bandwidth limit.
        guard !isEmpty, let (source, transmission) = pending.removeValue(forKey: number) else {
            return nil
        }
        setStatus(status, ofMessage: number, from: source, at: now)
        return transmission
    }

    /// Sets the status of a copy that has arrived or is lost, unless it has been discarded.
    mutating func setStatus(
        _ status: Uplink.Status, ofMessage number: Int, from source: NodeID, at now: Instant
    ) {
        guard source.index < periods.count else { return }
        guard let index = periods[source.index].index(ofMessage: number) else { return }
        periods[source.index].copies[index].status = status
        periods[source.index].copies[index].finishedAt = now
    }

    /// Records `message` if it is an `Uplink.DeclineNotice`. The dashboard shows it with the copies
    /// for which it came too late.
    ///
    /// A listed copy from the node to the peer gets the notice if
    ///
    /// * it has no notice yet;
    /// * it had not arrived when the peer sent the control message; and
    /// * the control message names all its values.
    mutating func recordIfNotice(_ message: Message, at now: Instant) {
        guard let control = message.content.controlMessage else { return }
        let peer = message.source
        let node = message.destination
        guard node.index < periods.count, !control.namedValues.isEmpty else { return }

        for index in periods[node.index].listedIndices {
            guard periods[node.index].copies[index].message.destination == peer else { continue }
            let copy = periods[node.index].copies[index]
            let wasUnderWay = message.sentAt <= copy.finishedAt
            guard copy.notice == nil, wasUnderWay else { continue }
            guard copy.message.content.values.allSatisfy(control.namedValues.contains) else {
                continue
            }

            periods[node.index].copies[index].notice = Uplink.DeclineNotice(
                verb: control.verb, delay: now - copy.message.sentAt)
        }
    }
}
