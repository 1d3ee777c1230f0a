import ArgumentParser
import Engine
import Foundation
import Maelstrom
import Testing

@testable import Formats

/// The reports of about twenty runs, which must be the same in all versions. Together the runs use
/// every topology, network, protocol and fault, and changes of the running cluster.
///
/// `GOSSIP_RECORD_GOLDEN=1` writes the file again and fails, so that a recording never counts as a
/// passed test.
@Suite struct PinnedReportTests {
    struct Run: Sendable, CustomTestStringConvertible {
        let options: String
        /// The commands for the running cluster, one every half second from 0.5 s on.
        var commands: [ClusterCommand] = []

        var testDescription: String { options + (commands.isEmpty ? "" : ", changed") }
    }

    static let runs: [Run] = [
        Run(options: "--topology grid"),
        Run(options: "--topology line --latency-dist exponential"),
        Run(options: "--topology total --dissemination infect-and-die --dissemination-fanout 4"),
        Run(options: "--topology tree2 --latency-dist uniform --loss 0.05"),
        Run(options: "--topology tree3 --batch-interval 50ms --network ideal"),
        Run(options: "--topology tree4 --batch-interval 100ms --rate 500"),
        Run(options: "--topology ring --node-count 9 --gossip-mode push --gossip-interval 1s"),
        Run(
            options:
                "--topology star --dissemination none --gossip-mode pull --gossip-interval 300ms"),
        Run(options: "--topology heap --batch-interval 50ms --send-empty-batches"),
        Run(
            options: "--gossip-mode push-pull --gossip-clock poisson --gossip-fanout 1 "
                + "--gossip-interval 500ms --no-gossip-relay --loss 0.3"),
        Run(
            options: "--gossip-mode push-pull-digest --gossip-clock synchronous "
                + "--gossip-interval 1s --dissemination infect-and-die --batch-interval 20ms"),
        Run(options: "--latency-map three.map --topology tree4 --network maelstrom"),
        Run(
            options: "--fault 'cut n3|* at 1s for 2s' --fault 'loss 0.4 n0-n4>* at 2s' "
                + "--fault 'duplicate 0.5 *|* at 1s until 3s' --fault 'clog 300ms n7|n8 at 1s' "
                + "--fault 'heal n7|n8 at 4s' --network ideal"),
        Run(
            options: "--fault 'partition one at 1s for 1s' --fault 'partition majority at 3s' "
                + "--fault 'heal at 4s' --fault 'partition majorities-ring at 5s for 1s' "
                + "--fault 'partition minority-third at 6s' --topology tree4"),
        Run(
            options: "--fault 'kill minority at 1s' --fault 'restart at 3s' "
                + "--fault 'pause subset at 4s for 1s' --fault 'pause n3 at 6s' "
                + "--fault 'resume n3 at 7s' --gossip-mode push --gossip-interval 1s"),
        Run(
            options: "--nemesis partition,kill,pause,loss,duplicate,clog --nemesis-interval 1 "
                + "--gossip-mode push --gossip-interval 1s"),
        Run(options: "--preset blog-fault-tolerant --nemesis partition --nemesis-interval 2"),
        Run(options: "--topology grid", commands: changes),
        Run(options: "--topology grid --network ideal", commands: changes),
    ]

    private static let changes: [ClusterCommand] = {
        var network = NetworkModel()
        network.loss = 0.2
        var nemesis = Nemesis()
        nemesis.families = [.kill, .clog]
        nemesis.interval = .seconds(1)
        let alone = LinkGroup(
            from: .nodes(NodeSet([NodeID(3)])), to: .everyone, isMutual: true)
        let repair = AntiEntropy.push(every: .milliseconds(500), fanout: 2, relays: true)
        return [
            .broadcast(at: NodeID(4)), .change(.topology(.heap)),
            .change(
                .broadcastProtocol(
                    BroadcastProtocol(
                        batching: .every(.milliseconds(20), sendsEmpty: false), antiEntropy: repair)
                )),
            .change(.rate(30)), .strike(.cut(alone)), .strike(.kill(.one)), .partition(.majority),
            .healLinks(alone), .heal, .restart(NodeID(0)), .change(.nemesis(nemesis)),
            .strike(.pause(.nodes(.everyone))), .resume(NodeID(2)),
        ]
    }()

    /// Returns the report of `run` as a line of text, without versions and the digest, which may
    /// change alone.
    private static func line(of run: Run) throws -> String {
        var options = try ScenarioOptions.parse(
            reading: "--time-limit 8 \(run.options)".replacing("--latency-map three.map", with: "")
                .shellWords())
        if run.options.contains("three.map") {
            let url = try #require(
                Bundle.module.url(
                    forResource: "three", withExtension: "map", subdirectory: "Pinned"))
            try options.useLatencyMap(String(contentsOf: url, encoding: .utf8), called: "three.map")
        }
        var cluster = WatchedRun(try options.scenario())
        for (number, command) in run.commands.enumerated() {
            cluster.run(until: Instant(microseconds: Int64(number + 1) * 500_000))
            cluster.apply(command)
        }
        cluster.run(until: .distantFuture)
        guard case .object(var report) = cluster.report.json else { return "" }
        report["version"] = nil
        report["engine"] = nil
        report["digest"] = nil
        // The pinned reports are older than these members.
        if case .object(var propagation) = report["propagation"] {
            (propagation["reached-share"], propagation["rounds"]) = (.none, .none)
            propagation["delivered-share"] = .none
            propagation["until-90-percent-of-nodes"] = .none
            propagation["until-95-percent-of-nodes"] = .none
            (propagation["delivery-latencies"], propagation["duplicates-per-node"]) = (.none, .none)
            report["propagation"] = .object(propagation)
        }
        if case .object(var net) = report["net"], case .object(var servers) = net["servers"] {
            servers["by-kind"] = .none
            servers["by-outcome"] = .none
            net["servers"] = .object(servers)
            report["net"] = .object(net)
        }
        return "\(JSONValue.object(report))"
    }

    @Test func noMetricOfTheReportsHasChanged() throws {
        let lines = try Self.runs.map(Self.line)
        if ProcessInfo.processInfo.environment["GOSSIP_RECORD_GOLDEN"] == "1" {
            let file = URL(filePath: #filePath).deletingLastPathComponent()
                .appending(path: "Pinned/reports.jsonl")
            try (lines.joined(separator: "\n") + "\n")
                .write(to: file, atomically: true, encoding: .utf8)
            Issue.record("recorded the reports: look at the difference and run again")
            return
        }
        let url = try #require(
            Bundle.module.url(
                forResource: "reports", withExtension: "jsonl", subdirectory: "Pinned"))
        let pinned = try String(contentsOf: url, encoding: .utf8).split(separator: "\n").map(
            String.init)
        #expect(lines.count == pinned.count)
        for (run, (line, expected)) in zip(Self.runs, zip(lines, pinned)) {
            #expect(line == expected, "\(run.testDescription)")
        }
    }
}
