package import Checkers
package import Engine
package import Maelstrom
import Text

/// Clients send strings, and expect each string back.
package struct EchoWorkload: MaelstromWorkload {
    package let name = "echo"
    package let kind = WorkloadKind.independent
    package let replyFieldsByType: [String: [ReplyField]] = ["echo": [("echo", .anything)]]
    package let requestKinds: [RequestKind] = [.call(0...127)]

    package init() {}

    package func makeClients(_ setup: WorkloadSetup) -> any WorkloadClients {
        StatelessClients { action in
            let number = if case .call(let number) = action { number } else { 0 as Int32 }
            return ClientRequest("echo", [("echo", .string("Please echo \(number)"))])
        }
    }

    package func historyValue(of reply: JSONObject, to request: JSONObject) -> JSONValue {
        .object(reply)
    }

    package func makeChecker(_ options: WorkloadOptions) -> any HistoryChecker { EchoChecker() }
}

/// Maelstrom's echo checker. A refused request is an error too, because it echoes nothing.
private struct EchoChecker: HistoryChecker {
    private static let advice = "The reply's 'echo' must equal that of the request."

    /// The wrong echoes.
    private var errors: [HistoryOperation] = []

    mutating func add(_ operation: HistoryOperation) -> ReplyMistake? {
        switch operation.outcome {
        case .ok:
            let echo = operation.result.value(at: "echo") ?? .null
            if echo == operation.request { return nil }
            errors.append(operation)
            return ReplyMistake(
                "was sent \(operation.request) and answered \(echo.summary)", advice: Self.advice)
        case .failed: errors.append(operation)
        case .indeterminate, .open: break
        }
        return nil
    }

    func findings() -> Findings {
        let list = errors.map { error -> JSONValue in
            ["Expected a message with :echo", error.request, "But received", error.result]
        }
        guard !errors.isEmpty else {
            return Findings(
                .valid, reason: "every echo came back unchanged", results: ["errors": []])
        }
        let reason = "\(errors.count.withNoun("echo")) did not come back as sent"
        let evidence = errors.prefix(4).map { error in
            let echo = (error.result.value(at: "echo") ?? .null).summary
            let outcome = error.outcome == .failed ? "was refused" : "got \(echo)"
            return error.evidence("sent \(error.request), and \(outcome)")
        }
        let anomaly = Anomaly("echo", summary: reason, evidence: evidence, advice: Self.advice)
        return Findings(
            .invalid, reason: reason, results: ["errors": .array(list)], anomalies: [anomaly],
            failureKind: "a changed echo")
    }
}
