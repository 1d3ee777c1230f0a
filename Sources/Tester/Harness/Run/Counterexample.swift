package import Checkers
package import Engine
import Text

/// The operations that prove an `Anomaly`, as text.
package struct Counterexample: Hashable, Sendable {
    /// The anomaly in a few words, such as `a message was lost: key 7, offset 12`.
    package let summary: String
    /// The steps, each with its time, its client and the node.
    package let lines: [String]
    package let advice: String
    /// The time of the last step.
    package let at: Instant
    package let nodes: NodeSet

    /// The summary, the steps and the advice, each line with a line break at its end.
    package var text: String {
        var allLines = ["\(summary):"] + lines
        if !advice.isEmpty { allLines.append(advice) }
        return allLines.joined(separator: "\n") + "\n"
    }
}

extension Counterexample {
    init(_ anomaly: Anomaly, in plan: TestPlan) {
        summary = anomaly.summary
        lines = Evidence.lines(of: anomaly.evidence, naming: plan.name(ofProcess:))
        advice = anomaly.advice
        nodes = NodeSet(anomaly.evidence.map { plan.node(ofProcess: $0.process) })

        let lastStepNanoseconds = anomaly.evidence.map(\.moment.nanoseconds).max() ?? 0
        at = Instant(microseconds: lastStepNanoseconds / 1_000)
    }
}

extension Evidence {
    /// Returns one aligned line for each step, with its time, process and action:
    /// `  8.176 s  process 3  …`.
    package static func lines(
        of evidence: [Evidence], naming name: (Int) -> String = { "process \($0)" }
    ) -> [String] {
        let timeWidth = evidence.map(\.moment.text.displayWidth).max() ?? 0
        let nameWidth = evidence.map { name($0.process).displayWidth }.max() ?? 0

        return evidence.map { step in
            let time = step.moment.text.rightAligned(to: timeWidth)
            let process = name(step.process).padded(to: nameWidth)
            return "  \(time)  \(process)  \(step.text)"
        }
    }
}
