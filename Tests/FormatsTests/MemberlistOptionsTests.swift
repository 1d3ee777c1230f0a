import Engine
import Testing

@testable import Formats

/// The options of memberlist, and of sizes and bandwidths.
struct MemberlistOptionsTests {
    private static func scenario(_ arguments: String...) throws -> Scenario {
        try ScenarioOptions.parse(reading: arguments).scenario()
    }

    @Test(arguments: [
        "--dissemination memberlist", "--preset memberlist-wan",
        "--dissemination memberlist --gossip-mode none --batch-interval 0ms",
        "--preset memberlist-lan --node-count 500 --retransmit-mult 2 --dissemination-fanout 5",
        "--preset memberlist-lan --recovery 1s --value-size 300",
        "--bandwidth 10Mbit --link-bandwidth 1500kbit --value-size 20",
        "--preset memberlist-lan --tcp", "--preset memberlist-wan",
        "--preset memberlist-local --rejoin-interval 1m --dead-gossip-time 0",
    ])
    func `the arguments of a scenario give the same again`(line: String) throws {
        let scenario = try ScenarioOptions.parse(reading: line.shellWords()).scenario()
        #expect(try ScenarioOptions.parse(reading: scenario.arguments).scenario() == scenario)
        #expect(try Scenario(scenario.json) == scenario)
    }

    @Test func `memberlist brings its usual exchange and waits for it`() throws {
        let scenario = try Self.scenario("--dissemination", "memberlist", "--node-count", "100")
        #expect(scenario.broadcastProtocol.batching.interval == .milliseconds(200))
        #expect(scenario.broadcastProtocol.antiEntropy?.interval == .seconds(30))
        #expect(scenario.broadcastProtocol.exchangeInterval(nodeCount: 100) == .seconds(90))
        #expect(scenario.recovery == .seconds(100))
    }

    @Test(arguments: [
        ("10Mbit", 10_000_000), ("1.5Gbit/s", 1_500_000_000), ("64kbit", 64_000),
        ("1000000bit", 1_000_000), ("2mbit", 2_000_000),
    ])
    func `bandwidths have units`(text: String, bits: Int) throws {
        #expect(try BandwidthText.parse(text) == bits)
        #expect(try BandwidthText.parse(BandwidthText.text(of: bits)) == bits)
    }

    @Test(arguments: ["10", "10MB", "0Mbit", "fast", "-1Mbit", "9999Gbit"])
    func `a wrong bandwidth says what would be right`(text: String) {
        let error = #expect(throws: (any Error).self) { try BandwidthText.parse(text) }
        #expect("\(error.map { "\($0)" } ?? "")".contains("such as 10Mbit"))
    }

    @Test(arguments: [
        ("--rejoin-interval 30s", "choose '--protocol memberlist'"),
        ("--dissemination memberlist --rejoin-interval 1us", "1ms"),
    ])
    func `a rejoin that cannot be says what would be right`(line: String, words: String) {
        let error = #expect(throws: (any Error).self) {
            try ScenarioOptions.parse(reading: line.shellWords()).scenario()
        }
        #expect("\(error.map { "\($0)" } ?? "")".contains(words))
    }

    @Test func `a value must fit into a packet`() {
        let error = #expect(throws: (any Error).self) {
            try Self.scenario("--dissemination", "memberlist", "--value-size", "5000")
        }
        #expect("\(error.map { "\($0)" } ?? "")".contains("at most 1300"))
        #expect(throws: Never.self) {
            try Self.scenario("--dissemination", "memberlist", "--value-size", "5000", "--tcp")
        }
    }
}
