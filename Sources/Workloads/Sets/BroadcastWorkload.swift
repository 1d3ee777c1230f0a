public import Engine
public import Histories
import Maelstrom

/// Clients broadcast values 0, 1, 2 …, and every node must end up with all of them.
public struct BroadcastWorkload: JudgedWorkload {
    public let name = "broadcast"
    public let replies: [String: [ReplyField]] = ["read": [("messages", .list)], "broadcast": []]
    public let requests: [RequestKind] = [.read, .broadcast]
    public let hasFinalReads = true
    public let harmlessTypes: Set = ["read"]
    public let valueKeys: Set = ["message", "messages", "value", "values"]
    public let adviceOnExchange = "Send each new value to the neighbours that 'topology' names."

    public init() {}

    public func preparation(neighbors: [(node: String, neighbors: [String])]) -> Call? {
        let lists = neighbors.map { list in
            (list.node, JSONValue.array(list.neighbors.map { .string($0) }))
        }
        return Call("topology", [("topology", .object(JSONObject(lists)))])
    }

    public func clients(_ setup: WorkloadSetup) -> any WorkloadClients {
        PlainClients { action in
            guard case .broadcast(let value) = action else { return Call("read") }
            return Call("broadcast", [("message", JSONValue(value.index))])
        }
    }

    public func checker(_ options: WorkloadOptions) -> any HistoryChecker { SetChecker() }
}
