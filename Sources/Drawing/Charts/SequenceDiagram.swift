package import Engine
import Text

/// A sequence diagram (Lamport diagram): a lifeline for each participant, an arrow for each
/// message, and time downward. The dashboard, the SVG and the Mermaid text all show this model.
package struct SequenceDiagram: Sendable {
    package enum Participant: Hashable, Comparable, Sendable {
        /// All clients, which share a lifeline.
        case clients
        /// A node or a service.
        case node(NodeID)
    }

    package let title: String
    package let names: NodeNames
    /// The messages in the order of sending.
    package let records: [MessageRecord]
    /// The lifelines from left to right: clients, nodes, services.
    package let participants: [Participant]
    /// A sentence about the messages that were left out; nil if there are none.
    package var omission: String?

    /// Creates the diagram of `records`. The participants in `others` get a lifeline even if they
    /// have no message.
    package init(
        title: String, _ records: [MessageRecord], names: NodeNames,
        including others: [Participant] = []
    ) {
        (self.title, self.records, self.names) = (title, records, names)
        participants = Set(others + records.flatMap { [$0.sender, $0.receiver] }).sorted()
    }

    package func name(of participant: Participant) -> String {
        participant.name(in: names)
    }

    /// The index of each participant.
    package var columns: [Participant: Int] {
        Dictionary(uniqueKeysWithValues: zip(participants, participants.indices))
    }

    // MARK: Mermaid

    /// The most messages that Mermaid draws with its default limit of 50,000 characters.
    package static let maxMermaidMessages = 400

    /// The diagram in Mermaid's language. Participants have generated IDs, so that any name works.
    package var mermaid: String {
        let columns = columns
        var lines = ["title \(title.escapedForMermaid)"]
        lines += participants.enumerated().map {
            "participant p\($0) as \(name(of: $1).escapedForMermaid)"
        }
        if let omission, !participants.isEmpty {
            let span = participants.count > 1 ? "p0,p\(participants.count - 1)" : "p0"
            lines.append("Note over \(span): \(omission.escapedForMermaid)")
        }
        for record in records {
            let arrow =
                switch record.fate {
                case .inFlight: "--)"
                case .dropped, .timedOut: "-x"
                case .delivered: record.isRedundant ? "-->>" : "->>"
                }
            let (from, to) = (columns[record.sender] ?? 0, columns[record.receiver] ?? 0)
            let text = "\(record.sentAt.timestamp) s \(record.caption(within: 40))"
            lines.append("p\(from)\(arrow)p\(to): \(text.escapedForMermaid)")
        }
        return (["sequenceDiagram"] + lines.map { "    \($0)" }).joined(separator: "\n")
    }
}

extension SequenceDiagram.Participant {
    package func name(in names: NodeNames) -> String {
        if case .node(let node) = self { names[node] } else { "client" }
    }
}

extension String {
    /// The text with entity codes for all characters that could be Mermaid's syntax, or HTML.
    fileprivate var escapedForMermaid: String {
        escaping { scalar in
            if scalar.value < 0x20 { return " " }
            let isPlain =
                scalar.properties.isAlphabetic || ("0"..."9").contains(scalar)
                || " .,_-(){}…".unicodeScalars.contains(scalar)
            return isPlain ? nil : "#\(scalar.value);"
        }
    }
}
