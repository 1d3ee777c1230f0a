public import Engine
public import Histories
import Maelstrom

/// Clients add elements 0, 1, 2 … to a set that only grows, and every node must end up with all of
/// them.
public struct GSetWorkload: JudgedWorkload {
    public let name = "g-set"
    public let replies: [String: [ReplyField]] = ["read": [("value", .list)], "add": []]
    public let requests: [RequestKind] = [.read, .broadcast]
    public let hasFinalReads = true
    public let trustsErrors = false
    public let valueKeys: Set = ["element", "elements", "message", "messages", "value"]
    public let adviceOnExchange = "Send each new element to the other nodes."

    public init() {}

    public func contains(_ operation: HistoryOperation) -> Bool {
        // Counters have the same requests, but reads give sums.
        hasRequest(of: operation)
            && (operation.function == "add" || !operation.result.isWholeNumber)
    }

    public func clients(_ setup: WorkloadSetup) -> any WorkloadClients {
        PlainClients { action in
            guard case .broadcast(let value) = action else { return Call("read") }
            return Call("add", [("element", JSONValue(value.index))])
        }
    }

    public func checker(_ options: WorkloadOptions) -> any HistoryChecker { SetChecker() }
}
