package import Engine
import Text

/// The model of a sequence diagram, with a lifeline for each participant and an arrow for each
/// message.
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
    /// A note for the reader that the diagram shows only some of the messages; nil for no note.
    package var omissionNote: String?

    /// Creates the diagram of `records`. The participants in `others` get a lifeline even if they
    /// have no message.
    package init(
        title: String, _ records: [MessageRecord], names: NodeNames,
        including others: [Participant] = []
    ) {
        self.title = title
        self.records = records
        self.names = names
        participants = Set(others + records.flatMap { [$0.sender, $0.receiver] }).sorted()
    }

    package func name(of participant: Participant) -> String {
        participant.name(in: names)
    }

    /// The index of each participant's lifeline, from the left. The sender and the receiver of
    /// every record have an entry. Each access builds the dictionary again.
    package var lifelineIndices: [Participant: Int] {
        Dictionary(uniqueKeysWithValues: zip(participants, participants.indices))
    }

    /// The number of messages, and the times at which the first and the last were sent:
    /// `12 messages from 0.100 s to 0.800 s`.
    package var countAndTimesText: String {
        let first = (records.first?.sentAt ?? .zero).timestamp
        let last = (records.last?.sentAt ?? .zero).timestamp
        return "\(records.count.groupedWithNoun("message")) from \(first) s to \(last) s"
    }
}

extension SequenceDiagram.Participant {
    package func name(in names: NodeNames) -> String {
        if case .node(let node) = self { names[node] } else { "client" }
    }
}
