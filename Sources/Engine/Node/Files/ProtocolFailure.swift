import Text

/// A mistake in a protocol file, such as an exception. It ends the run.
package struct ProtocolFailure: Error, Hashable, Sendable {
    /// The event during which the mistake showed.
    package struct Occasion: Hashable, Sendable {
        package let node: NodeID
        package let instant: Instant
        package let event: NodeEvent
    }

    /// The mistake and its remedy, as a sentence without a full stop.
    package private(set) var problem: String
    package let path: String
    /// The line in the file at `path`, counted from 1; 0 if the mistake is in no single line.
    package var line = 0
    /// The code in that line.
    package var code = ""
    /// The node's fields (its Python attributes) at the time of the mistake.
    package var fields: [ProtocolField] = []
    /// The lines that the handler printed before the mistake.
    package var printed: [String] = []
    /// Nil if the file could not even be loaded.
    package internal(set) var occasion: Occasion?

    /// Appends a hint to `problem` that the topology has changed during the run. The file may have
    /// assumed that a node's neighbours stay the same.
    mutating func noteNewNeighbors() {
        problem += "; self.neighbors has changed since the node started"
    }

    package init(_ problem: String, in path: String) {
        self.problem = problem
        self.path = path
    }

    /// The path and, if it is known, the line, in the form that editors understand: `fanout.py:7`.
    package var place: String { line > 0 ? "\(path):\(line)" : path }
}

extension ProtocolFailure: CustomStringConvertible {
    /// The place and the problem, and below them the code, the event and the fields.
    package var description: String {
        var details = code.isEmpty ? [] : [code]
        if let occasion {
            let seconds = occasion.instant.sinceStart.inSeconds.fixed(3)
            let event = occasion.event.phrase(naming: \.description)
            details.append("at \(occasion.node) after \(seconds) s, on \(event)")
        }
        for field in fields {
            if case .text(let text) = field.value { details.append("self.\(field.name) = \(text)") }
        }
        return (["\(place): \(problem)"] + details).joined(separator: "\n    ")
    }
}

extension NodeEvent {
    /// Returns the event as a noun phrase, with nodes called by `name`: `value 4 from n2`.
    package func phrase(naming name: (NodeID) -> String) -> String {
        let maxListedCount = 8
        let maxDataLength = 200

        switch self {
        case .start: return "the start"
        case .stop: return "the end of the run"
        case .timer(let timer): return "the timer '\(timer.name)'"

        case .values(let new, let source):
            let noun = new.count == 1 ? "value" : "values"
            let list = new.map(\.description).listed(atMost: maxListedCount)
            return "\(noun) \(list) from \(source.map(name) ?? "a client")"

        case .message(let control, let values, new: _, let source):
            var phrase = "the message '\(control.verb)' from \(name(source))"
            let lists = [
                ("values", values.map(\.description)),
                ("about", control.namedValues.map(\.description)),
                ("numbers", control.numberTexts),
            ]
            for (label, items) in lists where !items.isEmpty {
                phrase += ", \(label) \(items.listed(atMost: maxListedCount))"
            }
            if !control.data.isEmpty {
                phrase += ", data \(control.dataText.shortened(to: maxDataLength))"
            }
            return phrase
        }
    }
}
