import Charts
import Engine
import Testing

struct SequenceDiagramTests {
    /// Returns the diagram of a value that reaches one of two nodes.
    private func diagram(names: [String]) -> SequenceDiagram {
        let content = Message.Content(kind: .dissemination, payload: .one(ValueID(7)))
        let (first, second) = (
            Message(
                number: 0, source: NodeID(0), destination: NodeID(1), content: content,
                sentAt: .zero),
            Message(
                number: 1, source: NodeID(0), destination: NodeID(2), content: content,
                sentAt: .zero)
        )
        let events: [RunEvent] = [
            .invoked(ClientOperation(number: 0, node: NodeID(0), action: .broadcast(ValueID(7)))),
            .sent(first), .sent(second), .delivered(first),
            .learned(NodeID(1), ValueID(7), from: NodeID(0)), .dropped(second, .cut),
        ]
        var log = MessageLog()
        for (number, event) in events.enumerated() { log.fold(event, number: number, at: .zero) }
        return SequenceDiagram(title: "a test", log.records(10), names: NodeNames(names))
    }

    @Test func `Mermaid has a line for each participant and message`() {
        #expect(
            diagram(names: []).mermaid == """
                sequenceDiagram
                    title a test
                    participant p0 as client
                    participant p1 as n0
                    participant p2 as n1
                    participant p3 as n2
                    p0->>p1: 0.000 s broadcast {7}
                    p1->>p2: 0.000 s {7}
                    p1-xp3: 0.000 s {7} (cut)
                """)
    }

    @Test func `Names stay text`() {
        let diagram = diagram(names: ["<script>&", "a;\nend#", "\"%%"])
        #expect(diagram.svg.contains("&lt;script&gt;&amp;") && !diagram.svg.contains("<script"))
        #expect(diagram.mermaid.contains("as a#59; end#35;\n"))
        #expect(diagram.mermaid.contains("as #34;#37;#37;\n"))
    }

    @Test func `A list of values counts those that have no room`() {
        let values = (10..<20).map(ValueID.init)
        #expect(values.braced(within: 10) == "{10 11 +8}" && values.braced(within: 0) == "{10 +9}")
        #expect(values.braced(within: 31) == "{10 11 12 13 14 15 16 17 18 19}")
    }
}
