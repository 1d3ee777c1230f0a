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
    /// The simulation calls any request with a new value a broadcast. Here it is sent as `add`.
    package let requestKinds: [RequestKind] = [.read, .broadcast]
    package let kind = WorkloadKind.set
    package let hasDefiniteErrors = false
    package let valueKeys: Set = ["element", "elements", "message", "messages", "value"]
    package let replicationAdvice = "Send each new element to the other nodes."

    package init() {}

    package func recognizes(_ operation: HistoryOperation) -> Bool {
        guard supportsRequest(of: operation) else { return false }

        // Counters also have `add` and `read`. Their additions look like those of a set, so only a
        // read tells them apart: a counter returns a sum such as 3, and a set returns a list.
        if operation.function == "add" { return true }
        let isReadOfCounter = operation.result.isWholeNumber
        return !isReadOfCounter
    }

    package func makeClients(_ setup: WorkloadSetup) -> any WorkloadClients {
        StatelessClients { action in
            guard case .broadcast(let value) = action else { return ClientRequest("read") }
            return ClientRequest("add", [("element", JSONValue(value.index))])
        }
    }

    package func makeChecker(_ options: WorkloadOptions) -> any HistoryChecker { SetChecker() }
}
