package import Checkers
package import Engine
import Maelstrom

/// Clients add elements 0, 1, 2 … to a grow-only set, and every node must end up with all of them.
///
///     {"type": "add", "element": 2}   →   {"type": "add_ok"}
///     {"type": "read"}                →   {"type": "read_ok", "value": [0, 1, 2]}
package struct GSetWorkload: MaelstromWorkload {
    package let name = "g-set"
    package let replyFieldsByType: [String: [ReplyField]] = ["read": [("value", .list)], "add": []]
    package let requestKinds: [RequestKind] = [.read, .broadcast]
    package let kind = WorkloadKind.set
    package let hasDefiniteErrors = false
    package let valueKeys: Set = ["element", "elements", "message", "messages", "value"]
    package let replicationAdvice = "Send each new element to the other nodes."

    package init() {}

    package func recognizes(_ operation: HistoryOperation) -> Bool {
        guard supportsRequest(of: operation) else { return false }
        // Counters have the same requests, but reads return sums.
        return operation.function == "add" || !operation.result.isWholeNumber
    }

    package func makeClients(_ setup: WorkloadSetup) -> any WorkloadClients {
        StatelessClients { action in
            guard case .broadcast(let value) = action else { return ClientRequest("read") }
            return ClientRequest("add", [("element", JSONValue(value.index))])
        }
    }

    package func makeChecker(_ options: WorkloadOptions) -> any HistoryChecker { SetChecker() }
}
