import ArgumentParser
import Drawing
import Engine
import Formats
import Maelstrom
import Testing

@testable import GossipLab
@testable import GossipTUI

/// The sessions and the command lines that released versions wrote.
@Suite struct StoredSessionTests {
    private static var scenario: Scenario { Scenario.dashboardBase.seeded(7) }

    private static let commands: [(Int64, ClusterCommand)] = {
        let first = LinkGroup(
            from: .nodes(NodeSet((0..<5).map(NodeID.init))),
            to: .nodes(NodeSet((5..<25).map(NodeID.init))), isMutual: true)
        var batches = Scenario.dashboardBase.broadcastProtocol
        batches.batching = .every(.milliseconds(20), sendsEmpty: false)
        return [
            (0, .broadcast(at: NodeID(12))), (2_160_000, .change(.topology(.tree4))),
            (3_460_000, .strike(.cut(first))), (5_760_000, .heal),
            (6_920_000, .change(.broadcastProtocol(batches))),
            (8_060_000, .broadcast(at: NodeID(12))),
        ]
    }()

    private static func check(_ session: Session) {
        #expect(session.scenario == scenario)
        #expect(session.entries.map(\.command) == commands.map(\.1))
        #expect(session.entries.map(\.moment.instant.microseconds) == commands.map(\.0))
        #expect(session.end?.instant.microseconds == 9_360_029)
    }

    @Test func theSessionOpensAtItsEnd() throws {
        let session = try StoredFile.session(at: StoredFile.path("0.4.0/session.json"))
        Self.check(session)
        #expect(session.replayWarning == nil)
        let run = ClusterRun(session)
        Self.check(run.session)
        #expect(
            try SessionOptions.parse([]).fallbackSession(
                for: session, replayDigest: run.session.digest)
                == nil)
        #expect(run.session.entries == session.entries && run.session.end == session.end)
        let text = try StoredFile.text("0.4.0/session.json")
        let stored = try JSONValue(parsing: Array(text.utf8)[...])
        // The file is older than the counts by kind.
        let counts = run.report.traffic.json(messagesPerSecond: run.report.messagesPerSecond)
        #expect(counts == stored.value(at: "net"))
    }

    @Test func theSessionOfAHubOpensAtItsEnd() throws {
        let session = try StoredFile.session(at: StoredFile.path("0.5.0/session.json"))
        let commands: [ClusterCommand] = [
            .broadcast(at: NodeID(6)), .change(.topology(.line)),
            .strike(
                .cut(
                    LinkGroup(
                        from: .nodes(NodeSet((0..<8).map(NodeID.init))),
                        to: .nodes(NodeSet((8..<12).map(NodeID.init))), isMutual: true))),
            .broadcast(at: NodeID(6)),
        ]
        #expect(session.entries.map(\.command) == commands)
        #expect(session.end?.instant.microseconds == 1_261_939)
        #expect(session.scenario.network.latencyMap != nil)
        let run = ClusterRun(session)
        #expect(run.session.entries == session.entries && run.session.end == session.end)
    }

    @Test func aSessionOfAnotherEngineHasTheSameCommandsAtTheSameTimes() throws {
        let session = try StoredFile.withOtherEngine("0.4.0/session.json", StoredFile.session)
        Self.check(session)
        // Even a run with another digest is no error.
        #expect(try SessionOptions.parse([]).fallbackSession(for: session, replayDigest: 0) == nil)
        let run = ClusterRun(session)
        Self.check(run.session)
        // Saved again, it is a session of this engine.
        #expect(run.session.replayWarning == nil)
        #expect(Experiment(try session.replayScenario()).run().digest == run.session.digest)
    }

    @Test func theCommandLineRepeatsItsRun() throws {
        let words = try StoredFile.text("0.4.0/do.txt").shellWords()
        #expect(throws: Never.self) { try GossipTUI.parse(Array(words.dropFirst())) }
        let index = try #require(words.firstIndex(of: "--do"))
        let options = try ScenarioOptions.parse(Array(words[1..<index]))
        let repetition = try SessionOptions.parse(
            ["--do", "version=0.15.0"] + words[(index + 1)...])
        let session = try #require(try repetition.session(with: options))
        #expect(session.scenario == Self.scenario)
        let times =
            session.entries.map(\.moment.instant.microseconds) + [
                session.end?.instant.microseconds ?? 0
            ]
        #expect(times == [0, 2_000_000, 3_150_000, 4_340_000])
        let run = ClusterRun(session)
        #expect(run.scenario.topology == .line)
        #expect(run.scenario.broadcastProtocol.batching.interval == .milliseconds(20))
        #expect(
            run.session.arguments == ["--rate", "2", "--gossip-mode", "push"] + words.dropFirst())
    }

    @Test func theCommandLineOfPlumtreeRepeatsItsRun() throws {
        let words = try StoredFile.text("0.5.0/do.txt").shellWords()
        let index = try #require(words.firstIndex(of: "--do"))
        let options = try ScenarioOptions.parse(Array(words[1..<index]))
        let repetition = try SessionOptions.parse(
            ["--do", "version=0.15.0"] + words[(index + 1)...])
        let session = try #require(try repetition.session(with: options))
        let run = ClusterRun(session)
        #expect(run.scenario.topology == .line && run.scenario.seed == 7)
        #expect(run.session.entries.count == 4 && run.now == .zero + .milliseconds(1_360))
        #expect(run.session.arguments?.last == words.last)
    }

    @Test(arguments: [
        "0.6.0/session", "0.6.0/session-short",
        "0.6.0/session-shared", "0.7.0/session", "0.7.0/session-graph", "0.7.0/session-membership",
        "0.7.0/session-epidemic", "0.8.0/session-gossipsub", "0.8.0/session-latencies",
        "0.8.0/session-switch", "0.9.0/session-acked", "0.9.0/session-batches",
        "0.9.0/session-partition", "0.10.0/session-clock", "0.10.0/session-hub",
        "0.10.0/session-origin", "0.11.0/session-challenge",
        "0.11.0/session-default-node", "0.11.0/session-version",
        "0.12.0/session-durable", "0.12.0/session-version", "0.13.0/session-control",
        "0.13.0/session-partition", "0.13.0/session-reset", "0.14.0/session-closed",
        "0.14.0/session-predecessor", "0.14.0/session-steady", "0.14.0/session-steady-off",
        "0.15.0/session-faults", "0.15.0/session-intervals", "0.15.0/session-large",
    ])
    func aSessionSinceEngine3OpensWithItsDigest(name: String) throws {
        let session = try StoredFile.session(at: StoredFile.path("\(name).json"))
        let run = ClusterRun(session)
        #expect(session.replayWarning == nil && run.session.digest == session.digest)
        #expect(run.session.entries == session.entries && run.session.end == session.end)

        let report = Experiment(try session.replayScenario()).run()
        #expect(session.recorded(by: report).json(with: report) == session.json(with: run.report))
    }

    @Test func aSessionThatEndedBetweenTwoEventsOfAnInstantIsRepeatedExactly() throws {
        var scenario = Scenario.dashboardBase
        scenario.network.delivery = .ideal
        var history = RunHistory(scenario)
        history.apply(ClusterCommand.broadcast(at: NodeID(12)))
        history.advance(to: .zero + .milliseconds(199))
        let count = history.run.moment.eventCount + 3
        history.advance(to: .init(instant: .zero + .milliseconds(200), eventCount: count))
        let session = Session(scenario: scenario, entries: history.entries, end: history.end)

        let report = Experiment(try session.replayScenario()).run()
        #expect(report.digest == history.run.digest && report.eventCount == count)
        #expect(Experiment(try session.scenarioWithCommandsAsScript()).run().eventCount > count)
    }

    @Test func aConfigurationWithKeysIsRead() throws {
        let configuration = try Configuration(path: StoredFile.path("0.6.0/config.toml"))
        #expect(configuration.speed == .realTime && configuration.framesPerSecond == 20)
        let scenario = try configuration.scenario?.scenario(with: .parse([]))
        #expect(scenario?.topology.name == "chords" && scenario?.seed == 7)
    }

    @Test func aConfigurationWithAGeneratorAndKeysForEditsIsRead() throws {
        let configuration = try Configuration(path: StoredFile.path("0.7.0/config.toml"))
        let scenario = try configuration.scenario?.scenario(with: .parse([]))
        #expect(scenario?.topology.name == "small-world:4:0.1" && scenario?.nodeCount == 16)
        let actions: [Action] = [
            .cluster(.pickLinkEnd), .message(.alter(.drop)), .display(.histogram(nil)),
            .output(.saveTopology(nil)),
        ]
        let labels = actions.map(configuration.keys.label)
        #expect(labels == ["Ctrl-A", "Delete", "Ctrl-G", "Ctrl-W"])
    }

    @Test func aConfigurationWithKeysForTheSpreadIsRead() throws {
        let configuration = try Configuration(path: StoredFile.path("0.8.0/config.toml"))
        #expect(
            try configuration.scenario?.scenario(with: .parse([])).workload.valueSize == 128_000)
        #expect(configuration.keys.label(for: .view(.toggleSpread)) == "Ctrl-Y")
    }

    @Test func aConfigurationWithAChallengeIsRead() throws {
        let configuration = try Configuration(path: StoredFile.path("0.9.0/config.toml"))
        let scenario = try configuration.scenario?.scenario(with: .parse([]))
        #expect(scenario?.broadcastProtocol.rule.name == "acked-flood" && scenario?.nodeCount == 5)
    }

    @Test func aConfigurationWithABatchClockIsRead() throws {
        let configuration = try Configuration(path: StoredFile.path("0.10.0/config.toml"))
        let scenario = try configuration.scenario?.scenario(with: .parse([]))
        #expect(scenario?.topology.name == "tree5")
        #expect(scenario?.broadcastProtocol.batchClock == AntiEntropy.Clock.synchronous)
    }

    @Test func aConfigurationWithTheDefaultNodeIsRead() throws {
        let configuration = try Configuration(path: StoredFile.path("0.11.0/config.toml"))
        let scenario = try configuration.scenario?.scenario(with: .parse([]))
        #expect(scenario?.broadcastProtocol.rule.name == "hub" && scenario?.nodeCount == 9)
        #expect(!configuration.hasIntro)
    }

    @Test func aConfigurationWithAPartitionOfNodesIsRead() throws {
        let configuration = try Configuration(path: StoredFile.path("0.13.0/config.toml"))
        let scenario = try configuration.scenario?.scenario(with: .parse([]))
        #expect(scenario?.faults.map { "\($0.fault)" } == ["cut n3-n4|n0-n2,n5-n8"])
    }

    @Test func theConfigurationIsRead() throws {
        let configuration = try Configuration(path: StoredFile.path("0.4.0/config.toml"))
        #expect(configuration.theme == .highContrast && !configuration.hasIntro)
        #expect(configuration.speed == .realTime)
        let scenario = try configuration.scenario?.scenario(with: .parse([]))
        #expect(scenario?.topology == .heap)
    }

    @Test(arguments: [
        ("0.4.0/clouds.map", "0.4.0/report-map.json", []),
        ("0.5.0/clouds.csv", "0.5.0/report-memberlist.json", ["--node-count", "12"]),
    ])
    func aLatencyMapIsReadAsBefore(name: String, report: String, options: [String]) throws {
        let options = try ScenarioOptions.parse(["--latency-map", StoredFile.path(name)] + options)
        let map = try #require(try options.scenario().network.latencyMap)
        let report = try JSONValue(parsing: Array(StoredFile.text(report).utf8)[...])
        #expect(report.value(at: "scenario", "latency-map-text") == .string("\(map)"))
    }
}
