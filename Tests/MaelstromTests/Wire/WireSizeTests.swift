import Engine
import TestSupport
import Testing

@testable import Maelstrom

/// The message sizes that the engine calculates, compared with the lines that a node writes.
struct WireSizeTests {
    /// A table that contains the values 0, 1 … as the numbers of Maelstrom's workload.
    private static let interner: MessageInterner = {
        var interner = MessageInterner()
        for number in 0..<12_000 { _ = interner.number(of: JSONValue(number)) }
        return interner
    }()

    private static func line(
        _ message: Message.Content, from source: NodeID, to destination: NodeID
    ) -> [UInt8] {
        Gossip.line(message, from: "\(source)", to: "\(destination)", interner)
    }

    /// Returns a random number of up to five digits, often next to a power of ten.
    private static func number(_ random: inout RandomStream) -> Int {
        let powers = [1, 10, 100, 1_000, 10_000]
        let power = powers[random.integer(below: powers.count)]
        return random.coin()
            ? max(0, power - 1 + random.integer(below: 3)) : random.integer(below: power)
    }

    private static func values(_ random: inout RandomStream) -> [ValueID] {
        let counts = [0, 1, 2, 3, 20, 700]
        return (0..<counts[random.integer(below: counts.count)]).map { _ in
            ValueID(number(&random))
        }
    }

    private static func payload(_ random: inout RandomStream) -> Message.Payload {
        switch random.integer(below: 5) {
        case 0: .one(ValueID(number(&random)))
        case 1: .batch(values(&random))
        case 2: .all(ValueSet(values(&random)))
        case 3: .digest(ValueSet(values(&random)))
        default: .difference(values(&random), wanted: ValueSet(values(&random)))
        }
    }

    @Test(arguments: 1...4 as ClosedRange<UInt64>)
    func `the size of any message is that of its line`(seed: UInt64) {
        let kinds: [Message.Kind] = [.dissemination, .repair, .request]
        var random = RandomStream(seed: seed, purpose: .workload)
        for _ in 0..<400 {
            let message = Message.Content(
                kind: kinds[random.integer(below: 3)], payload: Self.payload(&random))
            let ends = (NodeID(Self.number(&random)), NodeID(Self.number(&random)))
            let line = Self.line(message, from: ends.0, to: ends.1)
            #expect(
                message.wireSize(from: ends.0, to: ends.1) == line.count,
                "\(String(decoding: line.prefix(200), as: UTF8.self))")
        }
    }

    @Test(arguments: 1...4 as ClosedRange<UInt64>)
    func `the words of a protocol count as they are written`(seed: UInt64) {
        var random = RandomStream(seed: seed, purpose: .workload)
        for _ in 0..<100 {
            let numbers = Self.values(&random).map { $0.index - 500 }
            let controlMessage = Engine.ControlMessage(
                "graft", naming: Self.values(&random), numbers: numbers)
            let message = Message.Content(
                random.coin() ? .dissemination : .repair, carrying: Self.values(&random),
                controlMessage)
            let line = Self.line(message, from: NodeID(3), to: NodeID(12))
            #expect(message.wireSize(from: NodeID(3), to: NodeID(12)) == line.count)
            #expect(Self.read(line) == message)
        }
    }

    /// Returns the content of a message from its line.
    private static func read(_ line: [UInt8]) -> Message.Content? {
        guard let packet = try? Packet(parsing: line.dropLast()),
            case .gossip(let gossip) = try? Request(body: packet.body)
        else { return nil }
        var interner = interner
        return gossip.message(&interner)
    }

    @Test(arguments: [0, 1, 2, 9, 10, 11, 63, 64, 65, 99, 100, 101, 128, 1_000, 10_000, 11_111])
    func `the size of a full set is that of its line, however large it is`(count: Int) {
        let set = ValueSet((0..<count).map(ValueID.init))
        let all = Message.Content(kind: .repair, payload: .all(set))
        let line = Self.line(all, from: NodeID(3), to: NodeID(12))
        #expect(all.wireSize(from: NodeID(3), to: NodeID(12)) == line.count)
    }

    @Test(arguments: [
        0, 9, 10, 99, 100, 999, 1_000, 9_999, 10_000, 99_999, 100_000, 999_999, 1_000_000,
        9_999_999, 10_000_000, 99_999_999, 100_000_000, 999_999_999, 1_000_000_000, 2_147_483_647,
    ])
    func `numbers count by their digits, up to the largest`(number: Int) {
        let node = NodeID(number)
        let one = Message.Content(kind: .dissemination, payload: .one(ValueID(number)))
        // Value 0 has one digit.
        let zero = Message.Content(kind: .dissemination, payload: .one(ValueID(0)))
        #expect(
            one.wireSize(from: node, to: NodeID(7))
                == Self.line(zero, from: node, to: NodeID(7)).count + "\(number)".count - 1)
        #expect(one.wireSize(from: NodeID(7), to: node) == one.wireSize(from: node, to: NodeID(7)))
    }

    @Test(.needsOptimizedEngine, arguments: LongTests.sample(AntiEntropy.Mode.allCases, oneIn: 2))
    func `a run's bytes are those of the lines that its nodes would write`(
        mode: AntiEntropy.Mode
    ) throws {
        var scenario = Scenario()
        scenario.broadcastProtocol.batching = .every(.milliseconds(50), sendsEmpty: true)
        scenario.broadcastProtocol.antiEntropy = AntiEntropy(mode, every: .seconds(1), fanout: 2)
        scenario.workload.timeLimit = .seconds(LongTests.areWanted ? 5 : 1)
        scenario.network.loss = 0.05
        var simulator = Simulator(scenario, sink: Both(nodeCount: scenario.nodeCount))
        simulator.runToEnd()
        var (byteCount, valueCount) = (0, 0)
        for case .sent(let message) in simulator.sink.trace.entries.map(\.event) {
            let line = Self.line(message.content, from: message.source, to: message.destination)
            byteCount += line.count
            valueCount += Self.read(line)?.valueCount ?? 0
        }
        let traffic = simulator.sink.measurements.traffic
        #expect(traffic.sentBytes == byteCount)
        #expect(traffic.sentCopies == valueCount)
        #expect(traffic.lostCount > 0 && valueCount > 0)
    }
}
