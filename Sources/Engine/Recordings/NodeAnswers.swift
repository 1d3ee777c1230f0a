/// A summary of the replies that real nodes have sent to their clients.
///
/// The state of real nodes is visible only in their replies. In a broadcast workload, the dashboard
/// shows how values spread. In any other workload it shows this summary. `counts` is always filled,
/// and the other properties depend on what the nodes implement:
///
///     workload               properties
///     counters               numbers, sum
///     Kafka-style logs       logs
///     registers and lists    operations
package struct NodeAnswers: Hashable, Sendable {
    /// The number of requests that each node has answered.
    package private(set) var counts: [Int]
    /// The latest number that each node's counter has shown; nil if there is none.
    package private(set) var numbers: [Int?]
    /// The sum of all additions to counters that nodes have acknowledged.
    package private(set) var sum = 0
    /// True if nodes keep logs, registers or lists under keys.
    package let haveKeys: Bool
    /// The newest logs; none unless nodes keep logs.
    package private(set) var logs: KeyLogs
    /// The newest operations on registers and lists; empty for other workloads.
    package private(set) var operations = NewestOperations()

    /// Creates the summary for a cluster that has not replied yet.
    package init(nodeCount: Int) { self.init(nodeCount: nodeCount, haveKeys: false) }

    init(nodeCount: Int, haveKeys: Bool) {
        self.haveKeys = haveKeys
        counts = Array(repeating: 0, count: nodeCount)
        numbers = Array(repeating: nil, count: nodeCount)
        logs = KeyLogs(nodeCount: nodeCount)
    }

    /// Returns true if the node looks up to date: its counter last showed the sum of all additions
    /// or, without counters, it has answered anything.
    package func isCurrent(at node: NodeID) -> Bool {
        guard hasNumbers else { return counts[node.index] > 0 }
        return numbers[node.index] == sum
    }

    /// True if the nodes are counters, and at least one has shown its number.
    package var hasNumbers: Bool { numbers.contains { $0 != nil } }

    mutating func record(
        _ operation: ClientOperation, _ answer: Recording.Answer?, _ keyedAnswer: KeyedAnswer?,
        at now: Instant
    ) {
        counts[operation.node.index] += 1

        if case .number(let number) = answer { numbers[operation.node.index] = number }
        switch keyedAnswer {
        case .messages(let sightings): logs.record(sightings, by: operation.node)
        case .steps(let steps): operations.record(steps, by: operation.node, at: now)
        case nil: break
        }

        // A `call` is any request but a broadcast or a read. For a counter it is an addition, and
        // its argument is the amount. In other workloads, `sum` has no meaning.
        if case .call(let argument) = operation.action { sum += Int(argument) }
    }
}

/// The new information in a reply from a real node that keeps logs, registers or lists under keys.
package enum KeyedAnswer: Hashable, Sendable {
    /// The node showed messages of logs.
    case messages([LogSighting])
    /// The node carried out these steps on registers or lists.
    case steps([KeyStep])
}

/// A service that real nodes have called, such as the key-value store `lin-kv`.
package struct UsedService: Hashable, Sendable {
    /// The address of the service. Services are numbered after the nodes.
    package let service: NodeID
    /// The nodes that have called it.
    package internal(set) var users: NodeSet

    /// Creates a service with the nodes that have called it.
    package init(_ service: NodeID, users: NodeSet) {
        self.service = service
        self.users = users
    }
}
