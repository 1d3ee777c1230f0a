/// The clients of a run, which decide when and where requests are sent. `Simulation` calls
/// `drawNextOperationTime`, then `beginOperation` at that time, and `end` on the reply or time-out.
///
/// Each regular client always talks to the same node, and has at most one open request. Requests
/// outside the workload's random schedule, such as a broadcast by the user, come from *extra*
/// clients, of which there may be any number.
///
/// Regular clients take turns. A round-robin pointer advances by one per operation, over all
/// clients and one empty slot. The operation goes to the first idle client at or after the pointer,
/// wrapping around. With three idle clients, the first thus gets two turns in four:
///
///     pointer  0  1  2  3  0  1 …
///     client   0  1  2  0  0  1 …
///
/// The empty slot imitates Jepsen, the test library under Maelstrom, where that slot belongs to the
/// fault injector. Here faults do not move the pointer, so they do not change whose turn it is.
struct Clients: Sendable {
    private var workload: Workload
    private var random: RandomStream
    /// The number of operations begun so far, which is also the number of the next operation.
    private var operationCount = 0
    /// The number of values broadcast so far, which is also the index of the next value.
    private var valueCount = 0
    private let nodeCount: Int
    /// The round-robin pointer, in `0...openOperations.count`.
    private var pointer = 0
    /// The time of the latest operation in nanoseconds; nil before the first. Whole microseconds
    /// would change the mean gap at high rates.
    private var clockNanoseconds: Int64?
    /// The open operation of each client; nil if the client is idle. Client i asks node
    /// i % `nodeCount`.
    private var openOperations: [ClientOperation?]
    /// The number of regular clients that wait for a reply.
    private(set) var openRegularOperationCount = 0
    /// The number of clients that will repeat their final read.
    private var plannedReadCount = 0
    /// The open operations of extra clients.
    private var extraOperations: [ClientOperation] = []
    /// True if about half of the operations follow the previous operation within about 2 ms. The
    /// mean rate stays the same.
    var hasBursts = false

    init(workload: Workload, nodeCount: Int, random: RandomStream) {
        self.workload = workload
        self.random = random
        self.nodeCount = nodeCount
        openOperations = Array(repeating: nil, count: workload.clientCount ?? nodeCount)
    }

    // MARK: The times of operations

    /// Draws the time of the next operation; nil if it would not be before `limit`, or if the rate
    /// is 0. The gap after this operation is measured from the drawn time.
    ///
    /// The first operation comes at the end of the workload's `warmUp`. Each later one follows
    /// after a random gap.
    mutating func drawNextOperationTime(before limit: TimeSpan?) -> Instant? {
        guard workload.rate > 0 else { return nil }

        var time = workload.warmUp.microseconds * 1_000
        if let clockNanoseconds {
            let gap = Int64(random.integer(below: max(1, nextGapBound())))

            // Imitate Maelstrom's clients, which are threads: they sleep through a gap of a
            // millisecond or more, and wake up slightly late.
            let nanosecondsPerMillisecond: Int64 = 1_000_000
            let sleeps = gap >= nanosecondsPerMillisecond
            let wakeUpDelay = sleeps ? random.threadDelay().microseconds * 1_000 : 0
            time = clockNanoseconds + gap + wakeUpDelay
        }
        clockNanoseconds = time

        let instant = Instant(microseconds: time / 1_000)
        if let limit, instant.sinceStart >= limit { return nil }
        return instant
    }

    /// Returns the bound of the next gap in nanoseconds. The gap is uniform below this bound.
    private mutating func nextGapBound() -> Int {
        // The mean gap is 1e9 / rate nanoseconds, and the bound is twice the mean.
        let bound = Int(2e9 / workload.rate)
        guard hasBursts else { return bound }

        // Bursts are meant to provoke race conditions in real nodes. Race windows come in all
        // sizes, so a short bound is at most 2 ms, halved 0 to 7 times (2 ms becomes 16 µs).
        let halvingCount = random.integer(below: 8)
        let shortBound = min(bound, 2_000_000) >> halvingCount

        // The long bound makes up for the short bound, so that their mean is `bound`. The `min`
        // prevents an overflow at a tiny rate.
        let longBound = 2 * min(bound, .max / 2) - shortBound
        return random.coin() ? shortBound : longBound
    }

    /// Changes the rate. The gap to the next operation begins at `now`.
    mutating func setRate(_ rate: Double, at now: Instant) {
        workload.rate = rate
        clockNanoseconds = max(now.sinceStart, workload.warmUp).microseconds * 1_000
    }

    /// Begins the next gap at `now`, because the operation had to wait for an idle client.
    mutating func beginGap(at now: Instant) {
        clockNanoseconds = max(clockNanoseconds ?? 0, now.microseconds * 1_000)
    }

    // MARK: Regular clients

    /// Begins an operation of a random kind at the client whose turn it is; nil if all clients wait
    /// for a reply.
    ///
    /// With the same seed, every run has the same operations at the same nodes with any protocol,
    /// as long as no client is still waiting for a reply when its turn comes.
    mutating func beginOperation() -> ClientOperation? {
        guard let index = nextClient() else { return nil }
        pointer = (pointer + 1) % (openOperations.count + 1)

        let node = NodeID(index % nodeCount)
        let kind = workload.requests[random.integer(below: workload.requests.count)]
        let operation =
            switch kind {
            case .broadcast: makeBroadcast(at: node)
            case .read: makeOperation(.read, at: node)
            case .call(let arguments):
                makeOperation(.call(random.argument(in: arguments)), at: node)
            }

        openOperations[index] = operation
        openRegularOperationCount += 1
        return operation
    }

    /// Returns the idle client that operates next; nil if all wait for a reply.
    private mutating func nextClient() -> Int? {
        if workload.hasRandomTurns {
            let idle = openOperations.indices.filter { openOperations[$0] == nil }
            return idle.isEmpty ? nil : idle[random.integer(below: idle.count)]
        }

        // Search from the pointer to the last client, and then from the first client.
        return openOperations[pointer...].firstIndex(of: nil) ?? openOperations.firstIndex(of: nil)
    }

    // MARK: Final reads

    // At the end of a run, the regular clients read once more to see which values have arrived. In
    // a test of real node programs, a client may be told to repeat that read.

    /// Begins the final read of every client whose node `isAsked`, in random order. If such a
    /// client still waits for a reply, it abandons that operation.
    ///
    /// The other clients must be idle: the count of open operations is reset to these reads.
    mutating func beginFinalReads(
        where isAsked: (NodeID) -> Bool = { _ in true }
    ) -> [ClientOperation] {
        var clients = openOperations.indices.filter { isAsked(NodeID($0 % nodeCount)) }
        openRegularOperationCount = clients.count
        random.shuffle(&clients)
        return clients.map { client in
            let read = makeOperation(.read, at: NodeID(client % nodeCount))
            openOperations[client] = read
            return read
        }
    }

    /// True if no regular client waits for a reply or will read once more.
    var areDone: Bool { openRegularOperationCount == 0 && plannedReadCount == 0 }

    /// Notes that a client will call `repeatFinalRead`, so that the clients are not done until
    /// then.
    mutating func planFinalRead() { plannedReadCount += 1 }

    /// Begins a planned read of an idle client.
    mutating func repeatFinalRead(of client: Int) -> ClientOperation {
        plannedReadCount -= 1
        openRegularOperationCount += 1
        let read = makeOperation(.read, at: NodeID(client % nodeCount))
        openOperations[client] = read
        return read
    }

    /// Returns the client that has this operation open; nil if there is none, and for extra
    /// clients.
    func client(of operation: ClientOperation) -> Int? {
        stride(from: operation.node.index, to: openOperations.count, by: nodeCount).first {
            openOperations[$0]?.number == operation.number
        }
    }

    // MARK: Extra clients

    /// The number of extra clients that wait for a reply.
    var openExtraOperationCount: Int { extraOperations.count }

    /// Draws the node for an extra client's broadcast from `nodes`, which must not be empty.
    mutating func drawNode(among nodes: [Int]) -> Int { nodes[random.integer(below: nodes.count)] }

    /// Begins a broadcast of the next value at `node`, by an extra client.
    mutating func beginExtraBroadcast(at node: NodeID) -> ClientOperation {
        let operation = makeBroadcast(at: node)
        extraOperations.append(operation)
        return operation
    }

    /// Begins a copy of `original` by an extra client. An experiment that compares two runs uses
    /// this to give one run the requests of the other.
    ///
    /// Returns nil for a broadcast whose value this run has already sent. Broadcasts are copied in
    /// order, so any other copy gets the value of its original, which is the next unused value.
    mutating func beginRepetition(of original: ClientOperation) -> ClientOperation? {
        if case .broadcast(let value) = original.action {
            let isAlreadySent = value.index < valueCount
            return isAlreadySent ? nil : beginExtraBroadcast(at: original.node)
        }

        let operation = makeOperation(original.action, at: original.node)
        extraOperations.append(operation)
        return operation
    }

    // MARK: The beginning and end of any operation

    /// Returns a new operation that broadcasts the next unused value.
    private mutating func makeBroadcast(at node: NodeID) -> ClientOperation {
        defer { valueCount += 1 }
        return makeOperation(.broadcast(ValueID(valueCount)), at: node)
    }

    /// Returns a new operation with the next unused number.
    private mutating func makeOperation(
        _ action: ClientOperation.Action, at node: NodeID
    ) -> ClientOperation {
        defer { operationCount += 1 }
        return ClientOperation(number: operationCount, node: node, action: action)
    }

    /// Ends the operation `request` at `node`, and frees its client. Returns nil if the operation
    /// has already completed or timed out.
    mutating func end(_ request: RequestID, at node: NodeID) -> ClientOperation? {
        for client in stride(from: node.index, to: openOperations.count, by: nodeCount) {
            guard let operation = openOperations[client], operation.number == request.rawValue
            else { continue }

            openOperations[client] = nil
            openRegularOperationCount -= 1
            return operation
        }

        // No regular client has the operation open, but an extra client may.
        let index = extraOperations.firstIndex { $0.number == request.rawValue && $0.node == node }
        guard let index else { return nil }
        return extraOperations.remove(at: index)
    }
}

extension RandomStream {
    /// Returns a random argument for a request.
    fileprivate mutating func argument(in range: ClosedRange<Int>) -> Int32 {
        Int32(range.lowerBound + integer(below: range.count))
    }
}
