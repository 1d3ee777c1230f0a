import Testing

@testable import Engine

struct SWIMMessageTests {
    private static let suspicion = MembershipUpdate(
        status: .suspect, node: NodeID(2), incarnation: 1, source: NodeID(0))

    @Test(arguments: [
        (SWIMMessage.ping(sequenceNumber: 7), "ping", "ping, n2 suspect"),
        (.ack(sequenceNumber: 7), "ack", "ack, n2 suspect"),
        (.pingRequest(sequenceNumber: 7, target: NodeID(1)), "ask", "ping-req n1, n2 suspect"),
        (.nack(sequenceNumber: 7), "refuse", "nack, n2 suspect"),
        (.gossip, "news", "n2 suspect"),
        (.pushPull, "list", "push-pull, n2 suspect"),
        (.pushPullReply, "list-back", "push-pull-ack, n2 suspect"),
    ])
    func `A message keeps its verb in traces, and has its usual name on the screen`(
        message: SWIMMessage, verb: String, label: String
    ) throws {
        let encoded = message.encoded(with: [Self.suspicion])
        let decoded = try #require(SWIMMessage.decode(encoded, nodeCount: 3))

        #expect(encoded.verb == verb && encoded.words?.label == label)
        #expect(decoded.message == message && decoded.updates == [Self.suspicion])
    }

    @Test(arguments: [
        ("ping", []), ("ask", [7]), ("ask", [7, 3]), ("ack", [7, 1]), ("graft", []),
    ])
    func `A malformed message is refused`(verb: String, numbers: [Int]) {
        #expect(SWIMMessage.decode(ControlMessage(verb, numbers: numbers), nodeCount: 3) == nil)
    }

    @Test(arguments: [DisseminationRule.memberlist(), .flood])
    func `Traffic is shown under the usual names, also after a switch`(rule: DisseminationRule) {
        #expect(["ask", "refuse", "graft"].map(rule.displayName) == ["ping-req", "nack", "graft"])
    }
}
