package import Checkers
package import Engine
import Maelstrom

/// Clients broadcast values 0, 1, 2 …, and every node must end up with all of them.
package struct BroadcastWorkload: MaelstromWorkload {
    package let name = "broadcast"
    package let replies: [String: [ReplyField]] = ["read": [("messages", .list)], "broadcast": []]
    package let requests: [RequestKind] = [.read, .broadcast]
    package let kind = WorkloadKind.set
    package let readOnlyTypes: Set = ["read"]
    package let valueKeys: Set = ["message", "messages", "value", "values"]
    package let replicationAdvice = "Send each new value to the neighbours that 'topology' names."

    package init() {}

    package func preparation(neighbors: [(node: String, neighbors: [String])]) -> Call? {
        let lists = neighbors.map { list in
            (list.node, JSONValue.array(list.neighbors.map { .string($0) }))
        }
        return Call("topology", [("topology", .object(JSONObject(lists)))])
    }

    package func clients(_ setup: WorkloadSetup) -> any WorkloadClients {
        StatelessClients { action in
            guard case .broadcast(let value) = action else { return Call("read") }
            return Call("broadcast", [("message", JSONValue(value.index))])
        }
    }

    package func checker(_ options: WorkloadOptions) -> any HistoryChecker { SetChecker() }
}
