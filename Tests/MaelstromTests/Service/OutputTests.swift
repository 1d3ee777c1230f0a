import Engine
import Testing

@testable import Maelstrom

/// The output of a service: the size of its writes, failed writes, and the longest values.
struct OutputTests {
    /// An output that counts its writes, and fails after the first `limit`.
    private struct CountingOutput: ServiceOutput {
        struct Full: Error {}

        var limit = Int.max
        private(set) var writeCount = 0
        private(set) var byteCount = 0
        private(set) var longestWrite = 0

        mutating func write(_ lines: [UInt8]) throws(Full) {
            writeCount += 1
            guard writeCount <= limit else { throw Full() }
            byteCount += lines.count
            longestWrite = max(longestWrite, lines.count)
        }

        mutating func report(_ diagnostic: String) {}
    }

    /// Returns a node of 40 that has sent 1,000 new values to all others, one by one.
    private func flood(into output: CountingOutput) -> BroadcastService {
        var service = BroadcastService(
            settings: NodeSettings(topology: .total, seed: 1), output: output)
        let names = (0..<40).map { "\"n\($0)\"" }.joined(separator: ",")
        let values = (0..<1_000).map(String.init).joined(separator: ",")
        for body in [
            #""type":"init","node_id":"n0","node_ids":[\#(names)]"#,
            #""type":"gossip","messages":[\#(values)]"#,
        ] {
            let line = Array(#"{"src":"n1","dest":"n0","body":{\#(body)}}"#.utf8)
            service.receive(line[...], at: .zero)
        }
        return service
    }

    @Test func `what a single line causes is written in batches while it is served`() throws {
        let service = flood(into: CountingOutput())
        let output = try #require(service.output as? CountingOutput)
        #expect(output.byteCount > 2_000_000)
        #expect(output.longestWrite < 300_000)
    }

    @Test func `after a failed write nothing more is written, and flushing throws`() {
        var service = flood(into: CountingOutput(limit: 1))
        #expect(throws: CountingOutput.Full.self) { try service.flush() }
        #expect(throws: CountingOutput.Full.self) { try service.flush() }
        #expect((service.output as? CountingOutput)?.writeCount == 2)
    }

    static let empty: [Message.Content] =
        [.dissemination, .repair, .request].map { Message.Content(kind: $0, payload: .batch([])) }
        + [
            Message.Content(kind: .request, payload: .digest(ValueSet())),
            Message.Content(kind: .request, payload: .difference([], wanted: ValueSet())),
        ]

    @Test(arguments: empty)
    func `the longest value accepted fits in a line whatever its purpose`(
        message: Message.Content
    ) throws {
        let names = ["n", "n\u{1}", "long"]
        let member = NodeIdentity(name: "n", names: try #require(NodeNames(names)))
        for (source, destination) in [("n\u{1}", "n\u{1}"), ("n", "long")] {
            let line = Gossip.line(message, from: source, to: destination, MessageInterner())
            #expect(line.count + member.valueSizeLimit <= Packet.lineLimit)
        }
    }

    static let values: [(Request, String?)] = [
        (.read, nil),
        (.broadcast("123456"), nil),
        (.broadcast("1234567"), "broadcast: message must be at most 8 bytes long, not 9"),
        (.broadcast("\n\n\n\n"), "broadcast: message must be at most 8 bytes long, not 10"),
        (.gossip(Gossip(messages: [1, 2, 3, 4, 5], purpose: .repair)), nil),
        (
            .gossip(Gossip(messages: [1, 123_456_789], purpose: .pull)),
            "gossip: each value must be at most 8 bytes long, not 9"
        ),
        (
            .gossip(Gossip(messages: [], purpose: .digest([123_456_789]))),
            "gossip: each value must be at most 8 bytes long, not 9"
        ),
        (
            .gossip(Gossip(messages: [1], purpose: .wanted([123_456_789]))),
            "gossip: each value must be at most 8 bytes long, not 9"
        ),
    ]

    @Test(arguments: values)
    func `values that fit in no line are refused, however they come`(
        request: Request, complaint: String?
    ) {
        var found: String?
        do throws(RequestError) {
            try request.checkValues(sizeLimit: 8)
        } catch {
            found = error.text
        }
        #expect(found == complaint.map { $0 + ", to fit in a line between nodes" })
    }
}
