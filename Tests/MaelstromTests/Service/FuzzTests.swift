import Engine
import TestSupport
import Testing

@testable import Maelstrom

struct FuzzTests {
    @Test(arguments: LongTests.sample(0..<4 as Range<UInt64>, oneIn: 4))
    func `whatever comes, a request is answered once, and all that was accepted is kept`(
        seed: UInt64
    ) throws {
        var generator = JSONGenerator(seed: seed)
        let exchanges = AntiEntropy(.pushPullDigest, every: .milliseconds(200), fanout: 1)
        var driver = try ServiceDriver(
            nodeCount: 3, protocol: BroadcastProtocol(antiEntropy: exchanges))
        var accepted: Set<JSONValue> = []
        var answerCount = 0
        for _ in 0..<400 {
            let line = generator.request()
            let packet = try? Packet(parsing: line[...])
            let replies = try driver.bytes(line).filter { $0["body"]["in_reply_to"] != .null }
            let id = packet.flatMap { $0.isReply ? nil : $0.messageID }
            #expect(
                replies.map { $0["body"]["in_reply_to"] } == id.map { [JSONValue($0)] } ?? [],
                "\(String(decoding: line, as: UTF8.self)) as \(line)")
            answerCount += replies.count
            if replies.first?["body"]["type"] == "broadcast_ok",
                let message = packet?.body["message"]
            {
                accepted.insert(message)
            }
            _ = try driver.wait(until: driver.now + .milliseconds(1))
        }
        let held = try driver.read()
        #expect(Set(held).count == held.count, "each once")
        #expect(accepted.subtracting(held) == [])
        #expect(answerCount > 200 && accepted.count > 20, "\(answerCount), \(accepted.count)")
    }
}
