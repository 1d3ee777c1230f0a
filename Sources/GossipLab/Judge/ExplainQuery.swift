import Checkers
import Harness
import Maelstrom

/// The question of `gossip-lab judge --explain NAME`: what happened to a key or a value in a
/// history?
///
/// The workload's checker can tell the story of a key. For a value, such as the `7` of
/// `broadcast 7`, this type collects the operations itself.
struct ExplainQuery {
    /// An operation whose result is, or contains, the value.
    private struct Sighting {
        /// The position of the operation's request in the history.
        let invocationIndex: Int
        let evidence: Evidence
    }

    /// The key or value, as the user has typed it.
    private let name: String
    private var sightings: [Sighting] = []

    init(name: String) { self.name = name }

    mutating func add(_ operation: HistoryOperation) {
        guard operation.shows(name) else { return }
        let evidence = operation.evidenceOfValue
        sightings.append(Sighting(invocationIndex: operation.begin.index, evidence: evidence))
    }

    /// Returns the story as text; nil if no operation uses the name. If `checker` knows no such
    /// key, the name is taken for a value.
    func answer(from checker: any HistoryChecker) -> String? {
        let story =
            checker.keyHistory(ofKey: name)
            ?? sightings.sorted { $0.invocationIndex < $1.invocationIndex }.map(\.evidence)
        return story.isEmpty ? nil : Evidence.lines(of: story).joined(separator: "\n")
    }
}

extension HistoryOperation {
    /// Returns true if the operation adds or shows the value with this text. The `result` of
    /// `broadcast 7` is `7`, and that of a read is a list such as `[3,7]`.
    fileprivate func shows(_ text: String) -> Bool {
        if case .array(let elements) = result { return elements.contains { $0.plainText == text } }
        return result.plainText == text
    }

    /// A line about an operation that adds or shows a value: "broadcast 7 was acknowledged", or
    /// "a read showed it".
    fileprivate var evidenceOfValue: Evidence {
        let isRead = function == "read"
        let subject = isRead ? "a read" : "\(function) \(request)"
        let ending =
            switch outcome {
            case .ok: isRead ? "showed it" : "was acknowledged"
            case .failed: "failed"
            case .indeterminate, .open: "has an unknown outcome"
            }
        return evidence("\(subject) \(ending)")
    }
}
