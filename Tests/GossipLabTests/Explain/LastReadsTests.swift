import Engine
import Harness
import Maelstrom
import Testing
import Workloads

@testable import GossipLab

/// The explanation of a value that real nodes got, but did not show.
@Suite struct LastReadsTests {
    /// Returns the facts about the last reads of a run in which n0 accepts value 0, and both nodes
    /// are read last at 100 ms. n1 shows nothing, and gets the value at `arrival`, in a message
    /// that was sent at `sending`. `laterRead` is the end of one more read at n1.
    private func facts(
        arrival: Int64, sending: Int64? = nil, laterRead: ((ClientOperation) -> TraceEvent)? = nil
    ) -> [String] {
        let sending = sending ?? arrival
        let plan = TestPlan(
            program: "node", names: ["n0", "n1"], workload: BroadcastWorkload(),
            scenario: .maelstromDefault)
        let value = ValueID(0)
        var journey = ValueJourney(of: value, nodeCount: 2)
        var reads = LastReads(of: value, nodeCount: 2)
        func record(_ event: TraceEvent, at milliseconds: Int64, _ reply: JSONObject? = nil) {
            let entry = TimedEvent(
                instant: Instant(microseconds: milliseconds * 1_000), event: event)
            journey.fold(event, at: entry.instant)
            reads.record(entry, reply.map { .reply($0) }, in: plan)
        }
        let broadcast = ClientOperation(number: 0, node: NodeID(0), action: .broadcast(value))
        let (first, second) = (
            ClientOperation(number: 1, node: NodeID(0), action: .read),
            ClientOperation(number: 2, node: NodeID(1), action: .read)
        )
        let message = Message(
            number: 0, source: NodeID(0), destination: NodeID(1),
            content: Message.Content(kind: .dissemination, payload: .one(value)),
            sentAt: Instant(microseconds: sending * 1_000))
        func arrive() {
            if sending == arrival { record(.sent(message), at: arrival) }
            record(.delivered(message), at: arrival)
            record(.learned(NodeID(1), value, from: NodeID(0)), at: arrival)
        }
        record(.invoked(broadcast), at: 0)
        record(.learned(NodeID(0), value, from: nil), at: 0)
        record(.completed(broadcast), at: 0)
        if sending < arrival { record(.sent(message), at: sending) }
        if arrival < 100 { arrive() }
        record(.entered(.recovering), at: 90)
        record(.invoked(first), at: 100)
        record(.invoked(second), at: 100)
        if (100...200).contains(arrival) { arrive() }
        record(.completed(first), at: 200, ["messages": [0]])
        record(.completed(second), at: 200, ["messages": []])
        if arrival > 200 { arrive() }
        if let laterRead {
            let third = ClientOperation(number: 3, node: NodeID(1), action: .read)
            record(.invoked(third), at: 900)
            record(laterRead(third), at: 950)
        }
        record(.entered(.finished), at: 1_000)
        return (reads.failureFacts(in: journey) + [reads.summary]).map(\.line)
    }

    @Test func aValueFromBeforeTheReadWasNotKept() {
        let facts = facts(arrival: 50)
        #expect(facts.count == 2)
        #expect(facts.first?.contains("the program did not store it") == true)
    }

    @Test func aValueFromAfterTheReadCameTooLate() {
        let facts = facts(arrival: 110)
        #expect(facts.count == 2)
        #expect(facts.first?.contains("n0 sent it only when it was read itself") == true)
    }

    @Test(arguments: [(110, 50), (500, 500)] as [(Int64, Int64)])
    func aReadIsNotBlamedForAMessageFromAnotherTime(arrival: Int64, sending: Int64) {
        #expect(
            facts(arrival: arrival, sending: sending).first
                == "too late     value 0 came to n1 after the last read was asked")
    }

    @Test func aNodeThatHangsIsNotLate() {
        let facts = facts(arrival: 500, laterRead: TraceEvent.timedOut)
        #expect(facts.count == 2)
        #expect(facts[0] == "not read     n1 answered no read after 0.2 s, and value 0 came later")
    }
}
