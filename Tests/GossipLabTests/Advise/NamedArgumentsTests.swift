import ArgumentParser
import Testing

@testable import GossipLab

/// The names that users of memberlist give its settings.
struct NamedArgumentsTests {
    @Test(arguments: [
        ("--gossip-interval 200ms", "--batch-interval 200ms"),
        ("--gossip_interval=200ms", "--batch-interval=200ms"),
        ("-memberlist.gossip-interval=200ms", "--batch-interval=200ms"),
        ("--cluster.gossip-interval 1s", "--batch-interval 1s"),
        ("--gossip-nodes 4", "--dissemination-fanout 4"),
        ("--retransmit_mult 6", "--retransmit-mult 6"),
        ("--memberlist.retransmit-factor 6", "--retransmit-mult 6"),
        ("--push_pull_interval 10s", "--gossip-interval 10s"),
        ("-memberlist.pullpush-interval=10s", "--gossip-interval=10s"),
        ("--cluster.pushpull-interval=10s", "--gossip-interval=10s"),
        ("-memberlist.rejoin-interval=1m", "--rejoin-interval=1m"),
        ("--cluster.reconnect-interval 5s", "--rejoin-interval 5s"),
        (
            "--preset memberlist-wan --gossip-interval 1s --push-pull-interval 9s",
            "--preset memberlist-wan --batch-interval 1s --gossip-interval 9s"
        ),
        (
            "--dissemination=memberlist --GossipNodes 2",
            "--dissemination=memberlist --dissemination-fanout 2"
        ),
    ])
    func `in a question about memberlist, its names have its meaning`(
        line: String, ours: String
    ) throws {
        #expect(try Self.translated(line) == ours)
    }

    @Test(arguments: [
        "--batch-interval 100ms --gossip-interval 10s",
        "--dissemination none --gossip-mode push --gossip-interval 1s",
        "--preset article --gossip-interval 1s", "--node-count 30 --retransmit-mult 4",
        "--tcp --latency-map maps/clouds.csv",
    ])
    func `our own names keep their meaning elsewhere`(line: String) throws {
        #expect(try Self.translated(line) == line)
    }

    @Test(arguments: ["--probe-interval 1s", "-memberlist.join=a", "--cluster.peer b"])
    func `other settings of memberlist are refused with those that matter`(line: String) {
        let error = #expect(throws: ValidationError.self) { try Self.translated(line) }
        #expect(error?.message.contains("These do: --gossip-interval, --gossip-nodes") ?? false)
    }

    @Test(arguments: [
        "--gossip-interval=0", "-memberlist.gossip-interval 0s", "--gossip-interval 1s,0ms",
    ])
    func `a pause of 0 is refused, because it switches gossip off`(line: String) {
        let error = #expect(throws: ValidationError.self) { try Self.translated(line) }
        #expect(error?.message.contains("must be above 0") ?? false)
    }

    @Test(arguments: [
        "consul-agent.json", "--node-count 5 --tcp /etc/loki", "-config.file=mimir.yaml",
        "--config-file agent.hcl",
    ])
    func `a configuration file is refused with the options to give`(line: String) {
        let error = #expect(throws: ValidationError.self) { try Self.translated(line) }
        #expect(error?.message.contains(/reads no configuration files.*--gossip-nodes/) ?? false)
    }

    @Test func `an error has the name that the user gave`() throws {
        let named = try TranslatedArguments(["--gossip_interval", "soon"])
        let error = named.restoringUserSpelling(ValidationError("'--batch-interval soon' is wrong"))
        #expect(error.message == "'--gossip_interval soon' is wrong")
    }

    private static func translated(_ line: String) throws -> String {
        try TranslatedArguments(line.split(separator: " ").map(String.init)).arguments
            .joined(separator: " ")
    }
}
