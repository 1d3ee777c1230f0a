extension KafkaHistory {
    /// A client that has not received a message yet.
    private struct Waiting {
        /// The time of its first poll that should have returned a message, in nanoseconds.
        var since: Int64
        /// The number of such polls.
        var pollCount = 0
        /// The time from `since` to the end of the last such poll, in nanoseconds.
        var duration: Int64 = 0

        /// True if the wait is too long to be replication lag.
        var isStarved: Bool { pollCount >= 10 && duration >= 5_000_000_000 }
    }

    /// Notes on mistakes that Maelstrom accepts.
    var notes: [String] {
        let clients = starvedClients
        guard let (process, first) = clients.min(by: { $0.key < $1.key }) else { return [] }
        let others = clients.count > 1 ? ", nor did \(clients.count - 1) more" : ""
        return [
            "In \(first.pollCount) polls of keys with messages, process \(process) never got any"
                + "\(others). Maelstrom accepts that if other clients get them."
        ]
    }

    /// The clients that polled nonempty keys for a long time and never received a message.
    private var starvedClients: [Int: Waiting] {
        let arrivals = firstArrivals
        var waiting: [Int: Waiting] = [:]
        var keysOfClient: [Int: Set<Int32>] = [:]
        var successful: Set<Int> = []
        let order = operations.indices.sorted {
            operations[$0].begin.index < operations[$1].begin.index
        }
        for operation in order.lazy.map({ operations[$0] }) where operation.outcome == .ok {
            let process = operation.process
            guard !successful.contains(process), let end = operation.end else { continue }
            if operation.isAssignment {
                for case .assign(let keys) in operation.steps { keysOfClient[process] = keys }
                continue
            }
            guard operation.isPoll else { continue }
            if operation.hasMessages {
                successful.insert(process)
                waiting[process] = nil
                continue
            }
            let due = keysOfClient[process]?.compactMap { arrivals[Int($0)] }.min()
            guard let due, due < operation.begin.nanoseconds else { continue }
            var client = waiting[process] ?? Waiting(since: operation.begin.nanoseconds)
            client.pollCount += 1
            client.duration = end.nanoseconds - client.since
            waiting[process] = client
        }
        return waiting.filter(\.value.isStarved)
    }

    /// The time at which each key got its first message, in nanoseconds; nil if it never did.
    private var firstArrivals: [Int64?] {
        var times = [Int64?](repeating: nil, count: keys.values.count)
        for message in messages {
            guard let sender = message.sendOperation, operations[sender].outcome == .ok,
                let end = operations[sender].end
            else { continue }
            times[Int(message.key)] = min(times[Int(message.key)] ?? .max, end.nanoseconds)
        }
        return times
    }
}

extension KafkaHistory.Operation {
    var isPoll: Bool {
        !isAssignment && !steps.contains { if case .send = $0 { true } else { false } }
    }

    /// True if a poll returned a message.
    fileprivate var hasMessages: Bool {
        steps.contains { if case .poll(_, let entries) = $0 { !entries.isEmpty } else { false } }
    }
}
