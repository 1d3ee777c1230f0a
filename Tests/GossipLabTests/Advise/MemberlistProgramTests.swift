import Engine
import Formats
import Testing

@testable import GossipLab

/// The lines that people copy into the configuration of their programs.
struct MemberlistProgramTests {
    /// Returns the lines of all programs that take the `given` settings in a cluster.
    private static func lines(
        _ cluster: String, given: MemberlistProgram.SettingValues = [:]
    ) throws -> [String] {
        let arguments = try ["--preset", "memberlist-lan"] + cluster.shellWords()
        let scenarios = [try ScenarioOptions.parse(reading: arguments).scenario()]
        return MemberlistProgram.all(for: scenarios, isAboutFailureDetection: false).map {
            $0.configurationLine(for: $0.values(given: given, chosen: []), in: scenarios)
        }
    }

    @Test func `each program has only its own settings, in its own form`() throws {
        let lines = try Self.lines(
            "--node-count 6",
            given: [
                "batch-interval": "100ms", "dissemination-fanout": "2", "gossip-interval": "10s",
                "suspicion-mult": "8", "rejoin-interval": "5s",
            ])
        #expect(
            lines == [
                """
                gossip_lan = { gossip_interval = "100ms", gossip_nodes = 2, suspicion_mult = 8 }
                """,
                """
                -memberlist.gossip-interval=100ms -memberlist.gossip-nodes=2 \
                -memberlist.pullpush-interval=10s -memberlist.rejoin-interval=5s
                """,
                """
                --cluster.gossip-interval=100ms --cluster.pushpull-interval=10s \
                --cluster.reconnect-interval=5s
                """, "",
            ])
    }

    @Test func `defaults need no line`() throws {
        #expect(try Self.lines("--node-count 6") == ["", "", "", ""])
        // Three nodes have only two others to tell.
        let lines = try Self.lines("--node-count 3", given: ["dissemination-fanout": "2"])
        #expect(lines == ["", "", "", ""])
    }

    @Test func `between data centres, Consul has another pool`() throws {
        let line = try Self.lines("--latency 60", given: ["batch-interval": "200ms"])[0]
        #expect(line == #"gossip_wan = { gossip_interval = "200ms" }"#)
    }

    /// Loki has 3 writers and 2 s to dial, Mimir 5 and 500 ms.
    @Test(arguments: [
        (60, ""), (80, "-memberlist.max-concurrent-writes=5"),
        // Three packets every 200 ms take 600 ms each, and half as many are in reserve.
        (300, "-memberlist.max-concurrent-writes=14 -memberlist.packet-dial-timeout=2s"),
    ])
    func `long connections need more writers and time, and never fewer`(
        latency: Int, line: String
    ) throws {
        #expect(try Self.lines("--tcp --latency \(latency)") == [line])
    }

    @Test func `the defaults leave no setting of the protocol to the question`() {
        let names = Setting.all.filter { setting in
            [.spreading, .repair].contains(setting.group)
                || setting.inactiveReason(in: Scenario()) == "no probes"
        }.filter { $0.inactiveReason(in: Scenario()) != "not gossipsub" }.map(\.name)
        let open = Set(names).subtracting(MemberlistProgram.lanDefaults.keys)
        // A stall is a kind of fault, and the others belong to other protocols.
        #expect(
            open == [
                "dissemination", "graft-after", "stall", "gossip-peers", "rumor-counter",
                "round-interval", "strict-rounds", "protocol", "set", "retry-interval",
                "batch-clock", "hand-off",
            ])
    }
}
