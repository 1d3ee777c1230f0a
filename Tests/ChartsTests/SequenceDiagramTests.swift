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
        let events: [TraceEvent] = [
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

    /// Returns the diagram of messages from n0 to n1 that are sent 1 s apart, with these latencies
    /// in milliseconds.
    private func diagram(latencies: [Int64], names: [String] = []) -> SequenceDiagram {
        var log = MessageLog()
        for (number, latency) in latencies.enumerated() {
            let start = Instant.zero + .seconds(Int64(number))
            let message = Message(
                number: number, source: NodeID(0), destination: NodeID(1),
                content: Message.Content(kind: .dissemination, payload: .one(ValueID(number))),
                sentAt: start)
            log.fold(.sent(message), number: 2 * number, at: start)
            log.fold(
                .delivered(message), number: 2 * number + 1, at: start + .milliseconds(latency))
        }
        return SequenceDiagram(
            title: "a test", log.records(latencies.count), names: NodeNames(names))
    }

    @Test(arguments: [false, true])
    func `Mermaid gets as many messages as it draws`(keepsNewest: Bool) {
        let whole = diagram(latencies: Array(repeating: 100, count: 2_000))
        let part = whole.fittingMermaid(keepsNewest: keepsNewest)
        #expect((49_900..<50_000).contains(part.mermaid.utf16.count))
        #expect(part.mermaid.contains("\(part.countAndTimesText). The others are left out"))
        #expect((part.records.last == whole.records.last) == keepsNewest)
        #expect((part.records.first == whole.records.first) != keepsNewest)
    }

    @Test func `Any names leave room for messages in Mermaid`() {
        let names = ["+", "*"].map { String(repeating: $0, count: 60_000) }
        let part = diagram(latencies: [1, 2], names: names).fittingMermaid(keepsNewest: true)
        #expect(
            part.mermaid.utf16.count < 50_000 && part.records.count == 2 && part.omissionNote == nil
        )
    }

    @Test func `A message that took longer has a longer arrow in the picture`() throws {
        let diagram = diagram(latencies: [100, 600, 100, 130])
        let arrows = diagram.svg.matches(of: /d="M[\d.]+ ([\d.]+)L[\d.]+ ([\d.]+)"/)
        let drops = arrows.map { (Double($0.2) ?? 0) - (Double($0.1) ?? 0) }
        try #require(drops.count == 4)
        #expect(drops[1] > 3 * drops[0] && drops[3] > drops[2] && abs(drops[0] - drops[2]) <= 1)
        #expect(MessageLatencies(diagram.records).isSlow == [false, true, false, false])
        #expect(diagram.svg.ranges(of: "took").count == 1 && diagram.svg.contains("took 600 ms"))
    }

    @Test func `Names stay text`() {
        let diagram = diagram(names: ["<script>&", "a;\nend#", "\"%%"])
        #expect(diagram.svg.contains("&lt;script&gt;&amp;") && !diagram.svg.contains("<script"))
        #expect(diagram.mermaid.contains("as a#59; end#35;\n"))
        #expect(diagram.mermaid.contains("as #34;#37;#37;\n"))
    }
}
