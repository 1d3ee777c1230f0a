import Engine
import Foundation
import TestSupport
import Testing

@testable import Maelstrom

/// The fast path for requests, compared with the general path.
struct FastPathRequestTests {
    /// Two nodes in the same state, one of which takes the general path for every line.
    private struct Twins {
        private var plain = Self.node()
        private var general = Self.node()
        private(set) var plainCount = 0

        private static func node() -> BroadcastService {
            let exchanges = AntiEntropy(.pushPullDigest, every: .milliseconds(200), fanout: 1)
            return BroadcastService(
                settings: NodeSettings(
                    broadcastProtocol: BroadcastProtocol(antiEntropy: exchanges), seed: 1),
                output: RecordingOutput())
        }

        /// Gives a line to both nodes, and compares all that they write.
        mutating func receive(_ line: [UInt8], at now: Instant = .zero) throws {
            if FastPathRequest(parsing: line[...]) != nil { plainCount += 1 }
            plain.receive(line[...], at: now)
            general.receiveOnGeneralPath(line[...], at: now)
            let written = try Self.takeOutput(of: &plain, at: now)
            let expected = try Self.takeOutput(of: &general, at: now)
            let isSame =
                written.bytes == expected.bytes && written.diagnostics == expected.diagnostics
            #expect(isSame, "\(String(decoding: line, as: UTF8.self)) as \(line)")
        }

        private static func takeOutput(
            of service: inout BroadcastService, at now: Instant
        ) throws -> RecordingOutput {
            service.fireTimers(at: now)
            try service.flush()
            let output = try #require(service.output as? RecordingOutput)
            service.output = RecordingOutput()
            return output
        }
    }

    private static let start = #"""
        {"src":"c1","dest":"n0","body":{"type":"init","node_id":"n0","node_ids":["n0","n1","n2"]}}
        """#

    @Test(.needsOptimizedEngine, arguments: UInt64(0)..<(LongTests.areWanted ? 6 : 1))
    func `both ways have the same effect, whatever comes`(seed: UInt64) throws {
        var requests = RequestGenerator(seed: seed)
        var others = JSONGenerator(seed: seed)
        var twins = Twins()
        for index in 0..<1_000 {
            if index == 20 { try twins.receive(Array(Self.start.utf8)) }
            let line = index % 10 == 0 ? others.request() : requests.next()
            let isDamaged = index % 3 == 0
            try twins.receive(
                isDamaged ? others.mutate(line) : line,
                at: Instant(microseconds: Int64(1_000 * index)))
        }
        #expect((300..<900).contains(twins.plainCount), "\(twins.plainCount)")
    }

    @Test(arguments: zip(0..<5, [255, 217, 204, 176, 210]))
    func `in a recorded session all requests but init and topology are plain`(
        node: Int, requestCount: Int
    ) throws {
        let file = try #require(
            Bundle.module.url(
                forResource: "n\(node).stdin", withExtension: nil, subdirectory: "Recorded"))
        var twins = Twins()
        let lines = [UInt8](try Data(contentsOf: file)).split(separator: UInt8(ascii: "\n"))
        for line in lines { try twins.receive(Array(line)) }
        #expect(twins.plainCount == requestCount - 2)
    }

    @Test(arguments: [
        #""message":01"#, #""message":-0"#, #""message":1.0"#, #""message":1e3"#, #""message":"1""#,
        #""message":1000000000000000000"#, #""message":1,"message":2"#, #""message":[1]"#,
        #""message":1,"msg_id":null"#, #""message":1,"in_reply_to":3"#, #""message":1,"":{}"#,
        #""m\u0065ssage":1"#, #""message":1,"x":"\#u{7F}""#, "\"message\":1,\"\0message\":2", "",
    ])
    func `anything unusual is left to the general way`(members: String) {
        let line = #"{"src":"c1","dest":"n0","body":{"type":"broadcast",\#(members)}}"#
        #expect(FastPathRequest(parsing: Array(line.utf8)[...]) == nil)
    }
}
