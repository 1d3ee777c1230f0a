package import Checkers
package import Engine
import Maelstrom

/// Clients add elements 0, 1, 2 … to a grow-only set, and every node must end up with all of them.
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
        // Counters have the same requests, but reads return sums.
        hasRequest(of: operation)
            && (operation.function == "add" || !operation.result.isWholeNumber)
    }

    package func makeClients(_ setup: WorkloadSetup) -> any WorkloadClients {
        StatelessClients { action in
            guard case .broadcast(let value) = action else { return ClientRequest("read") }
            return ClientRequest("add", [("element", JSONValue(value.index))])
        }
    }

    package func makeChecker(_ options: WorkloadOptions) -> any HistoryChecker { SetChecker() }
}
