import Checkers
import Engine
import Workloads

/// Reference runs: a test with correct, built-in nodes in place of the user's program.
///
/// They show whether a test can be passed at all. For example, the search for a smaller failing
/// test must not arrive at a run so short that every program fails it.
extension TestPlan {
    /// The number of requests above which correct nodes are assumed to pass, with any seed.
    private static let ampleRequestCount = 500.0

    /// The reason why even correct nodes do not pass this run; nil if they do.
    package var reasonWhyCorrectNodesFail: String? {
        guard scenario.requestCount <= Self.ampleRequestCount else { return nil }
        guard let record = referenceRecord else { return nil }

        let isValid = record.exitStatus == 0
        if isValid { return nil }

        return record.failure ?? record.verdict.reason
    }

    /// The record of this run with correct nodes in place of the program; nil if it cannot start.
    var referenceRecord: TestRecord? {
        // `errorFolder` is where the nodes' standard error is looked up, but these nodes write
        // none. No file can exist below `/dev/null`, so no unrelated file is read by mistake.
        guard
            let nodes = try? ProcessRun(self, on: ReferenceMachine(self), errorFolder: "/dev/null")
        else { return nil }

        var record = TestRecord(self)
        while nodes.state.isActive {
            nodes.runTurn(atMost: .milliseconds(200))
            for case .event(let event, text: _, let clientMessage) in nodes.takeUpdates() {
                _ = record.record(event, clientMessage)
            }
        }

        record.finish(failure: nodes.state.failure)
        return record
    }
}

extension Scenario {
    /// The expected number of client requests within the time limit; 0 without a time limit.
    var requestCount: Double { workload.rate * (workload.timeLimit ?? .zero).inSeconds }
}
