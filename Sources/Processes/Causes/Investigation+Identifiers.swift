import Engine
import Histories
import Maelstrom

/// The reasons for which an identifier comes twice.
extension Investigation {
    func repeatedIdentifier() -> Mistake? {
        var owners: [JSONValue: Message] = [:]
        for call in answered("generate").sorted(by: { $0.end < $1.end }) {
            guard let identifier = call.answer.body["id"],
                let first = owners.updateValue(call.answer, forKey: identifier)
            else { continue }
            let node = call.answer.source
            let (ending, advice): (String, String)
            if first.source != node {
                ending = ", which \(first.source) had given out before"
                advice = "Put the node's name and a counter into each identifier."
            } else if conversation.wasKilled(node, from: first.sending, to: call.end) {
                ending = " again after it was killed and had started again"
                advice =
                    "Add something that is new at each start, such as its time or a random number."
            } else if let unit = unitOfTime(in: answered("generate", by: node).map(\.answer)) {
                ending =
                    " twice: its identifiers are the time in \(unit)s, and two requests came in "
                    + "the same \(unit)"
                advice = "Add a counter, and the node's name."
            } else if call.request.arrival ?? .max < first.sending {
                ending = " to two requests at the same time"
                advice = "Count under one lock."
            } else {
                ending = " twice"
                advice =
                    "Is it a random number from a small range, or does a counter begin again? A "
                    + "counter and the node's name are enough."
            }
            return call.mistake(
                .repeatedIdentifier, of: node,
                "gave out the identifier \(identifier.summary)\(ending)",
                shownBy: [first, call.answer], advice: advice)
        }
        return nil
    }

    /// Returns the unit in which identifiers count the time; nil if they do not.
    private func unitOfTime(in answers: [Message]) -> String? {
        guard let first = answers.first, let last = answers.last,
            let start = first.body["id"]?.integer, let end = last.body["id"]?.integer,
            // Nobody counts that far.
            start > 1_000_000_000, last.sentAt - first.sentAt > .milliseconds(100)
        else { return nil }
        let seconds = (last.sentAt - first.sentAt).inSeconds
        let units = [
            (1.0, "second"), (1e3, "millisecond"), (1e6, "microsecond"), (1e9, "nanosecond"),
        ]
        return units.first { unit, _ in
            abs((Double(end) - Double(start)) / seconds / unit - 1)
                < max(0.05, 2 / (seconds * unit))
        }?.1
    }
}
