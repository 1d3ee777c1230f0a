package import Checkers
package import Engine
package import Maelstrom

/// Clients read, write and compare-and-set registers, each of which must be linearizable.
package struct LinKVWorkload: MaelstromWorkload {
    package let name = "lin-kv"
    package let replyFieldsByType: [String: [ReplyField]] = [
        "read": [("value", .anything)], "write": [], "cas": [],
    ]
    package let readOnlyTypes: Set = ["read"]
    package let kind = WorkloadKind.register
    /// The key is missing, or its value is not what a `cas` expects.
    package let expectedErrorCodes: Set = [20, 22]
    package let supportedOptions: Set<WorkloadOption> = [.initialValue, .anyInitialValue]

    package init() {}

    package func setupProblem(in setup: WorkloadSetup) -> String? {
        if setup.nodeCount > LinKVClients.maxProcesses / 2 {
            return "lin-kv needs 10 nodes or fewer: with more, Maelstrom never starts"
        }
        let unit = 2 * setup.nodeCount
        guard !setup.clientCount.isMultiple(of: unit) else { return nil }
        return "lin-kv needs a multiple of \(unit) clients, not \(setup.clientCount): add "
            + "'--concurrency 2n'"
    }

    package func makeClients(_ setup: WorkloadSetup) -> any WorkloadClients { LinKVClients(setup) }

    package func historyValue(of request: JSONObject) -> JSONValue {
        let argument: JSONValue =
            request["type"] == "cas"
            ? [request["from"] ?? .null, request["to"] ?? .null] : request["value"] ?? .null
        return [request["key"] ?? .null, argument]
    }

    package func historyValue(of reply: JSONObject, to request: JSONObject) -> JSONValue {
        request["type"] == "read"
            ? [request["key"] ?? .null, reply["value"] ?? .null] : historyValue(of: request)
    }

    package func makeChecker(_ options: WorkloadOptions) -> any HistoryChecker {
        RegisterChecker(initialValue: options.initialValue)
    }

    package func keyedAnswer(_ value: JSONValue, to function: String) -> KeyedAnswer? {
        let pair = value.arrayOrEmpty
        guard pair.count == 2, let key = pair[0].integer else { return nil }
        let change =
            function == "cas"
            ? pair[1].arrayOrEmpty.map(\.briefText).joined(separator: "→")
            : String(function.prefix(1)) + pair[1].briefText
        return .steps([KeyStep(key: key, text: change, isWrite: function != "read")])
    }
}

/// The clients of `lin-kv`. Each group, of two clients per node, shares a key, and moves to a fresh
/// key after `maxProcesses` processes have used it.
///
/// As in a recorded Maelstrom run, each node's first client reads; the others write or cas.
private struct LinKVClients: WorkloadClients {
    /// The number of processes that may use a key. A client becomes a new process after each
    /// indeterminate outcome.
    static let maxProcesses = 20

    private struct Group {
        var key: Int
        /// The clients that have used the key since they were last replaced.
        var clients: Set<Int> = []
        var processCount = 0
    }

    let timeout: TimeSpan
    let picksClientsAtRandom = true
    let keepsClientNames = true
    private let nodeCount: Int
    private var groups: [Group]
    private var random: RandomStream

    init(_ setup: WorkloadSetup) {
        timeout = max(.seconds(1), setup.latency * 10)
        nodeCount = setup.nodeCount
        groups = (0..<max(1, setup.clientCount / (2 * setup.nodeCount))).map { Group(key: $0) }
        random = setup.random
    }

    private func group(of client: Int) -> Int { client / (2 * nodeCount) % groups.count }

    mutating func begin(_ turn: ClientTurn) -> Invocation {
        call(turn.client, key: JSONValue(key(for: turn.client))).invocation
    }

    private mutating func key(for client: Int) -> Int {
        let index = group(of: client)
        if !groups[index].clients.contains(client) {
            if groups[index].processCount == Self.maxProcesses {
                groups[index] = Group(key: (groups.map(\.key).max() ?? 0) + 1)
            }
            groups[index].clients.insert(client)
            groups[index].processCount += 1
        }
        return groups[index].key
    }

    private mutating func call(_ client: Int, key: JSONValue) -> ClientRequest {
        if client < nodeCount { return ClientRequest("read", [("key", key)]) }
        let isWrite = random.integer(below: 3) == 0
        let value = JSONValue(random.integer(below: 5))
        if isWrite { return ClientRequest("write", [("key", key), ("value", value)]) }
        return ClientRequest(
            "cas", [("key", key), ("from", value), ("to", JSONValue(random.integer(below: 5)))])
    }

    mutating func replaceProcess(_ client: Int) { groups[group(of: client)].clients.remove(client) }
}
