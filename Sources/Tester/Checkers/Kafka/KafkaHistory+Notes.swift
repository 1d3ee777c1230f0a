/// Finds *starved* clients, whose polls stay empty although their keys have messages.
///
/// Maelstrom accepts starvation if other clients get the messages, so it is only a note, and does
/// not change the verdict.
extension KafkaHistory {
    /// The polls of a client that were empty although one of its keys had a message.
    private struct FruitlessPolls {
        private static var minStarvedCount: Int { 10 }
        private static var minStarvedNanoseconds: Int64 { 5_000_000_000 }

        /// The time at which the first of these polls began.
        let startNanoseconds: Int64
        var count = 0
        /// The time from `startNanoseconds` until the last of these polls ended.
        var durationNanoseconds: Int64 = 0

        /// True if the wait is too long to be replication lag.
        var isStarvation: Bool {
            count >= Self.minStarvedCount && durationNanoseconds >= Self.minStarvedNanoseconds
        }
    }

    /// Notes on mistakes that Maelstrom accepts, such as `In 11 polls of keys with messages,
    /// process 2 never got any. …`
    var notes: [String] {
        let starved = starvedClients
        // The note names the client with the lowest number, and counts the others.
        guard let (process, polls) = starved.min(by: { $0.key < $1.key }) else { return [] }

        let others = starved.count > 1 ? ", nor did \(starved.count - 1) more" : ""
        return [
            "In \(polls.count) polls of keys with messages, process \(process) never got any"
                + "\(others). Maelstrom accepts that if other clients get them."
        ]
    }

    /// The clients that polled nonempty keys for a long time and never received a message, by
    /// their process numbers.
    private var starvedClients: [Int: FruitlessPolls] {
        let firstSends = firstAcknowledgementNanoseconds
        var fruitlessPolls: [Int: FruitlessPolls] = [:]
        var assignedKeys: [Int: Set<KeyID>] = [:]
        var servedProcesses: Set<Int> = []

        let invocationOrder = operations.indices.sorted {
            operations[$0].begin.index < operations[$1].begin.index
        }
        for index in invocationOrder where operations[index].outcome == .ok {
            let operation = operations[index]
            let process = operation.process
            guard !servedProcesses.contains(process), let end = operation.end else { continue }

            if operation.isAssignment {
                for case .assign(let keys) in operation.steps { assignedKeys[process] = keys }
                continue
            }
            guard operation.isPoll else { continue }

            // One message rules out starvation.
            if operation.hasPolledMessages {
                servedProcesses.insert(process)
                fruitlessPolls[process] = nil
                continue
            }

            // An empty poll counts only if it began after a send to an assigned key had succeeded.
            let begin = operation.begin.nanoseconds
            let firstSend = assignedKeys[process]?.compactMap { firstSends[Int($0)] }.min()
            guard let firstSend, firstSend < begin else { continue }

            var polls = fruitlessPolls[process] ?? FruitlessPolls(startNanoseconds: begin)
            polls.count += 1
            polls.durationNanoseconds = end.nanoseconds - polls.startNanoseconds
            fruitlessPolls[process] = polls
        }
        return fruitlessPolls.filter(\.value.isStarvation)
    }

    /// For each key, the time at which a send was first acknowledged; nil if none was.
    private var firstAcknowledgementNanoseconds: [Int64?] {
        var times = [Int64?](repeating: nil, count: keys.values.count)
        for message in messages {
            guard let send = message.sendOperation, operations[send].outcome == .ok,
                let end = operations[send].end
            else { continue }
            let key = Int(message.key)
            times[key] = min(times[key] ?? .max, end.nanoseconds)
        }
        return times
    }
}

extension KafkaHistory.Operation {
    fileprivate var hasPolledMessages: Bool {
        for case .poll(_, let entries) in steps where !entries.isEmpty { return true }
        return false
    }
}
