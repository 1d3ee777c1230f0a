package import Checkers
package import Engine
import Maelstrom

/// Clients broadcast values 0, 1, 2 …, and every node must end up with all of them.
///
///     {"type": "broadcast", "message": 2}   →   {"type": "broadcast_ok"}
///     {"type": "read"}                      →   {"type": "read_ok", "messages": [0, 1, 2]}
package struct BroadcastWorkload: MaelstromWorkload {
    package let name = "broadcast"
    package let replyFieldsByType: [String: [ReplyField]] = [
        "read": [("messages", .list)], "broadcast": [],
    ]
    package let requestKinds: [RequestKind] = [.read, .broadcast]
    package let kind = WorkloadKind.set
    package let readOnlyTypes: Set = ["read"]
    package let valueKeys: Set = ["message", "messages", "value", "values"]
    package let replicationAdvice = "Send each new value to the neighbours that 'topology' names."

    package init() {}

    /// Returns the request that tells every node its neighbours before the first operation:
    ///
    ///     {"type": "topology", "topology": {"n0": ["n1"], "n1": ["n0"]}}
    package func setupRequest(neighbors: [(node: String, neighbors: [String])]) -> ClientRequest? {
        let lists = neighbors.map { list in
            (list.node, JSONValue.array(list.neighbors.map { .string($0) }))
        }
        return ClientRequest("topology", [("topology", .object(JSONObject(lists)))])
    }

    package func makeClients(_ setup: WorkloadSetup) -> any WorkloadClients {
        StatelessClients { action in
            guard case .broadcast(let value) = action else { return ClientRequest("read") }
            return ClientRequest("broadcast", [("message", JSONValue(value.index))])
        }
    }

    package func makeChecker(_ options: WorkloadOptions) -> any HistoryChecker { SetChecker() }
}
