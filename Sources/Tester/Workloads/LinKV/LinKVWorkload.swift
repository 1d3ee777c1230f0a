package import Checkers
package import Engine
package import Maelstrom

/// Clients read, write and compare-and-set registers, each of which must be linearizable.
///
/// A compare-and-set (cas) changes the value only if the register has the expected value:
///
///     {"type": "cas", "key": 7, "from": 1, "to": 2}
package struct LinKVWorkload: MaelstromWorkload {
    package let name = "lin-kv"
    package let replyFieldsByType: [String: [ReplyField]] = [
        "read": [("value", .anything)], "write": [], "cas": [],
    ]
    package let readOnlyTypes: Set = ["read"]
    package let kind = WorkloadKind.register
    /// The errors that correct nodes also return: 20 if the key is missing, and 22 if its value is
    /// not what a `cas` expects.
    package let expectedErrorCodes: Set = [20, 22]
    package let supportedOptions: Set<WorkloadOption> = [.initialValue, .anyInitialValue]

    package init() {}

    package func setupProblem(in setup: WorkloadSetup) -> String? {
        // The clients form groups that each share a key, with 2 clients at every node. A key may
        // have at most 20 users, so a group fits only up to 10 nodes.
        let groupSize = LinKVClients.clientsPerNode * setup.nodeCount
        if groupSize > LinKVClients.maxProcessesPerKey {
            return "lin-kv needs 10 nodes or fewer: with more, Maelstrom never starts"
        }
        if !setup.clientCount.isMultiple(of: groupSize) {
            return "lin-kv needs a multiple of \(groupSize) clients, not \(setup.clientCount): add "
                + "'--concurrency 2n'"
        }
        return nil
    }

    package func makeClients(_ setup: WorkloadSetup) -> any WorkloadClients { LinKVClients(setup) }

    /// Returns a request as the checker sees it: `[key, value]` for a write, `[key, null]` for a
    /// read, and `[key, [from, to]]` for a cas.
    package func historyValue(of request: JSONObject) -> JSONValue {
        let key = request["key"] ?? .null
        if request["type"] == "cas" {
            return [key, [request["from"] ?? .null, request["to"] ?? .null]]
        }
        return [key, request["value"] ?? .null]
    }

    /// Returns a result in the same form. Only a read's differs from its request: it has the value.
    package func historyValue(of reply: JSONObject, to request: JSONObject) -> JSONValue {
        guard request["type"] == "read" else { return historyValue(of: request) }
        return [request["key"] ?? .null, reply["value"] ?? .null]
    }

    package func makeChecker(_ options: WorkloadOptions) -> any HistoryChecker {
        RegisterChecker(initialValue: options.initialValue)
    }

    /// Returns the dashboard's label for a successful operation, which `function` names. Under the
    /// key 7, `[7, 3]` is `r3` for a read and `w3` for a write, and the cas `[7, [1, 2]]` is `1→2`.
    package func keyedAnswer(_ value: JSONValue, to function: String) -> KeyedAnswer? {
        let pair = value.arrayOrEmpty
        guard pair.count == 2, let key = pair[0].integer else { return nil }

        let argument = pair[1]
        let text =
            if function == "cas" {
                argument.arrayOrEmpty.map(\.briefText).joined(separator: "→")
            } else {
                String(function.prefix(1)) + argument.briefText
            }
        return .steps([KeyStep(key: key, text: text, isWrite: function != "read")])
    }
}

/// The clients of `lin-kv`. Each *group*, of two clients per node, shares a key, and moves to a
/// fresh key after `maxProcessesPerKey` processes have used it. A client becomes a new process
/// after each indeterminate operation.
///
/// As in a recorded Maelstrom run, only the first client of each node reads; all others write or
/// cas. So only the first group has readers. With 3 nodes and 12 clients:
///
///                n0  n1  n2
///     group 0     0   1   2    read
///                 3   4   5    write or cas
///     group 1     6   7   8    write or cas
///                 9  10  11    write or cas
private struct LinKVClients: WorkloadClients {
    static let clientsPerNode = 2
    static let maxProcessesPerKey = 20
    /// The number of different values that clients write, from 0 up.
    private static let valueCount = 5

    private struct Group {
        var key: Int
        /// The clients whose current process has used the key.
        var clients: Set<Int> = []
        var processCount = 0
    }

    let timeout: TimeSpan
    let picksClientsAtRandom = true
    let keepsClientNames = true
    private let nodeCount: Int
    private let groupSize: Int
    private var groups: [Group]
    private var random: RandomStream

    init(_ setup: WorkloadSetup) {
        timeout = max(.seconds(1), setup.latency * 10)
        nodeCount = setup.nodeCount
        groupSize = Self.clientsPerNode * setup.nodeCount
        let groupCount = max(1, setup.clientCount / groupSize)
        groups = (0..<groupCount).map { Group(key: $0) }
        random = setup.random
    }

    mutating func begin(_ turn: ClientTurn) -> OperationStart {
        let key = claimKey(for: turn.client)
        return drawRequest(of: turn.client, key: JSONValue(key)).invocation
    }

    mutating func replaceProcess(_ client: Int) {
        groups[groupIndex(of: client)].clients.remove(client)
    }

    private func groupIndex(of client: Int) -> Int { (client / groupSize) % groups.count }

    /// Returns the key of the client's group, and counts the client's process as one of its users.
    private mutating func claimKey(for client: Int) -> Int {
        let index = groupIndex(of: client)
        if groups[index].clients.contains(client) { return groups[index].key }

        if groups[index].processCount == Self.maxProcessesPerKey {
            let highestKey = groups.map(\.key).max() ?? 0
            groups[index] = Group(key: highestKey + 1)
        }
        groups[index].clients.insert(client)
        groups[index].processCount += 1
        return groups[index].key
    }

    /// Returns a read for a node's first client. For other clients, a third of the requests are
    /// writes, and the rest are cas.
    private mutating func drawRequest(of client: Int, key: JSONValue) -> ClientRequest {
        let isFirstOfItsNode = client < nodeCount
        if isFirstOfItsNode { return ClientRequest("read", [("key", key)]) }

        let isWrite = random.integer(below: 3) == 0
        if isWrite { return ClientRequest("write", [("key", key), ("value", drawValue())]) }

        let from = drawValue()
        let to = drawValue()
        return ClientRequest("cas", [("key", key), ("from", from), ("to", to)])
    }

    private mutating func drawValue() -> JSONValue {
        JSONValue(random.integer(below: Self.valueCount))
    }
}
