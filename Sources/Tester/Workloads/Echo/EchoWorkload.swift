package import Checkers
package import Engine
package import Maelstrom
import Text

/// Clients send strings, and expect each string back.
///
///     {"type": "echo", "echo": "Please echo 35"}  →  {"type": "echo_ok", "echo": "Please echo 35"}
package struct EchoWorkload: MaelstromWorkload {
    package let name = "echo"
    package let kind = WorkloadKind.independent
    package let replyFieldsByType: [String: [ReplyField]] = ["echo": [("echo", .anything)]]
    /// The only kind of request has a random number for its string.
    package let requestKinds: [RequestKind] = [.call(0...127)]

    package init() {}

    package func makeClients(_ setup: WorkloadSetup) -> any WorkloadClients {
        StatelessClients { action in
            // Every action is a `.call`, so the 0 is only a fallback.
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

    /// The requests that were refused, or got a wrong echo.
    private var errors: [HistoryOperation] = []

    mutating func add(_ operation: HistoryOperation) -> ReplyMistake? {
        switch operation.outcome {
        case .ok:
            let echo = Self.echo(of: operation)
            // In a history, the request is only the string that was sent.
            if echo == operation.request { return nil }
            errors.append(operation)
            return ReplyMistake(
                "was sent \(operation.request) and answered \(echo.summary)", advice: Self.advice)
        case .failed:
            errors.append(operation)
            return nil
        case .indeterminate, .open:
            // The client has not learned the outcome, so there is nothing to compare.
            return nil
        }
    }

    func findings() -> Findings {
        guard !errors.isEmpty else {
            return Findings(
                .valid, reason: "every echo came back unchanged", results: ["errors": []])
        }

        let reason = "\(errors.count.withNoun("echo")) did not come back as sent"
        let evidence = errors.prefix(4).map(Self.evidence)
        let anomaly = Anomaly("echo", summary: reason, evidence: evidence, advice: Self.advice)
        // Each error is listed in the form of Maelstrom's own results.
        let errorResults = errors.map { error -> JSONValue in
            ["Expected a message with :echo", error.request, "But received", error.result]
        }
        return Findings(
            .invalid, reason: reason, results: ["errors": .array(errorResults)],
            anomalies: [anomaly], failureKind: "a changed echo")
    }

    /// Returns a line such as `sent "Please echo 35", and was refused`.
    private static func evidence(for error: HistoryOperation) -> Evidence {
        let outcome = error.outcome == .failed ? "was refused" : "got \(echo(of: error).summary)"
        return error.evidence("sent \(error.request), and \(outcome)")
    }

    private static func echo(of operation: HistoryOperation) -> JSONValue {
        operation.result.value(at: "echo") ?? .null
    }
}
