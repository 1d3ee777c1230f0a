import Engine
import TestSupport
import Testing

@testable import Maelstrom

struct MessageInternerTests {
    /// Values for each of the interner's tables, including values at their boundaries.
    private static let values: [JSONValue] = {
        let integers: [Int] = [0, 1, -1, 1 << 20 - 1, 1 << 20, .max, .min]
        let numbers = ["-0", "1.0", "9223372036854775808"].map { JSONNumber(validated: $0) }
        let others: [JSONValue] = [
            nil, true, "", "1", "a\n\"é", [], [1, 2], [:], ["b": 1, "a": [nil]],
        ]
        return integers.map { JSONValue($0) } + numbers.map(JSONValue.number) + others
    }()

    @Test func `every value has a number of its own, which leads back to it`() {
        var interner = MessageInterner()
        for _ in 0..<2 {
            for (index, value) in Self.values.enumerated() {
                #expect(interner.number(of: value) == ValueID(index), "\(value)")
            }
        }
        #expect(interner.number(of: ["a": [nil], "b": 1]).index == Self.values.count - 1)
        #expect(Self.values.indices.map { interner.message(ValueID($0)) } == Self.values)
    }

    @Test(arguments: UInt64(1)...(LongTests.areWanted ? 3 : 1))
    func `a message is read as it was written`(seed: UInt64) throws {
        var interner = MessageInterner()
        let numbers = Self.values.map { interner.number(of: $0) }
        var random = RandomStream(seed: seed, purpose: .workload)
        for _ in 0..<300 {
            let some = numbers.shuffled(using: &random).prefix(random.integer(below: 20))
            let others = ValueSet(
                numbers.shuffled(using: &random).prefix(random.integer(below: 20)))
            let payloads: [Message.Payload] = [
                .one(numbers[random.integer(below: numbers.count)]), .batch(Array(some)),
                .all(others), .digest(others), .difference(Array(some), wanted: others),
            ]
            for kind in [.dissemination, .repair, .request] as [Message.Kind] {
                let message = Message.Content(
                    kind: kind, payload: payloads[random.integer(below: payloads.count)])
                let line = Gossip.line(message, from: "n0", to: "n1", interner)
                let packet = try Packet(parsing: line.dropLast())
                guard case .gossip(let gossip) = try Request(body: packet.body) else {
                    Issue.record("this is no gossip: \(packet.body)")
                    return
                }
                let copy = gossip.message(&interner)
                #expect(copy.values == message.values)
                #expect(copy.members.map(\.key) == message.members.map(\.key))
                #expect(copy.members.map(\.member) == message.members.map(\.member))
            }
        }
    }
}
