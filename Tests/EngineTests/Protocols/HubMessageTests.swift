import Testing

@testable import Engine

/// The encoding of the hub's messages, which stored digests and released nodes depend on.
struct HubMessageTests {
    private static let receipt = HubMessage.Receipt(
        source: NodeID(3), reportNumber: 70, wait: .milliseconds(2))

    private static let cases: [(HubMessage.Body, String, [Int])] = [
        (.report(.init(number: 70, request: nil)), "report", [70, 0]),
        (
            .answer(.init(number: 70, request: VersionVector([2, 1, 10, 5], nodeCount: 5))),
            "answer", [70, 1, 2, 1, 10, 5]
        ),
        (
            .batch(.init(number: 6, fingerprint: 0, receipts: [receipt])), "batch",
            [6, 0, 3, 70, 2_000]
        ),
        (.hello, "hello", []), (.welcome, "welcome", []),
    ]

    @Test(arguments: cases)
    func `A message has the term, the hub, its entries and then its fields`(
        body: HubMessage.Body, verb: String, fields: [Int]
    ) {
        let leadership = Leadership(term: 9, hub: NodeID(4))
        let entries = (0..<2).map {
            SequencedValue(origin: NodeID(3), number: 50 + $0, value: ValueID($0))
        }
        let encoded = ControlMessage(verb, numbers: [9, 4, 1, 3, 50, 2] + fields)

        let content = HubMessage.content(body, carrying: entries, under: leadership)
        #expect(content.controlMessage == encoded)
        #expect(
            HubMessage(encoded, carrying: content.values, nodeCount: 5)
                == HubMessage(leadership: leadership, entries: entries, body: body))
    }
}
