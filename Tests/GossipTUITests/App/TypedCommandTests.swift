import Engine
import Formats
import TestSupport
import Testing

@testable import GossipTUI

extension Scenario {
    /// The names of all options, without dashes.
    var scenarioOptionNames: [String] { settingValues.map(\.name) }
}

@Suite struct TypedCommandTests {
    private static let scenario = Scenario.dashboardBase

    private func command(_ line: String) throws -> Action? {
        try TypedCommand.action(in: line, over: Self.scenario)
    }

    private static func nodes(_ indices: Int...) -> NodeGroup {
        .nodes(NodeSet(indices.map(NodeID.init)))
    }

    @Test(arguments: [
        ("topolgy ring", "topology"), ("hepa", "heap"), ("brodcast", "broadcast"),
        ("theme monocrome", "monochrome"), ("view statistiks", "statistics"), ("tab laod", "load"),
    ])
    func aWordThatWasTypedWronglyGetsAGuess(line: String, suggestion: String) {
        do {
            _ = try command(line)
            Issue.record("'\(line)' is understood")
        } catch {
            #expect("\(error)".contains("did you mean '\(suggestion)'?"))
        }
    }

    static let understood: [(String, Action)] = [
        ("quit", .quit), ("q", .quit), (" step ", .time(.step(nil))),
        ("help", .help(.toggle)), ("again", .run(.again)),
        ("pause", .time(.pause(true))), ("play", .time(.pause(false))),
        ("broadcast", .cluster(.broadcast(at: nil))),
        ("broadcast n3", .cluster(.broadcast(at: NodeID(3)))),
        ("select n24", .selection(.node(NodeID(24)))), ("speed x0.25", .time(.speed(.opening))),
        ("speed 1", .time(.speed(.realTime))),
        ("kill n3", .cluster(.commands([.strike(.kill(.nodes(nodes(3))))]))),
        ("kill one", .cluster(.commands([.strike(.kill(.one))]))),
        ("pause n1,n2", .cluster(.commands([.strike(.pause(.nodes(nodes(1, 2))))]))),
        ("restart n3,n5", .cluster(.commands([.restart(NodeID(3)), .restart(NodeID(5))]))),
        ("resume n3", .cluster(.commands([.resume(NodeID(3))]))),
        ("heal", .cluster(.commands([.heal]))),
        (
            "heal n3|n7",
            .cluster(
                .commands([.healLinks(LinkGroup(from: nodes(3), to: nodes(7), isMutual: true))]))
        ),
        ("partition majority", .cluster(.commands([.partition(.majority)]))),
        (
            "cut n3 n7",
            .cluster(
                .commands([.strike(.cut(LinkGroup(from: nodes(3), to: nodes(7), isMutual: true)))]))
        ),
        (
            "cut n3>n7",
            .cluster(
                .commands([.strike(.cut(LinkGroup(from: nodes(3), to: nodes(7), isMutual: false)))])
            )
        ),
        (
            "loss 0.5 n0|*",
            .cluster(
                .commands([
                    .strike(
                        .loss(LinkGroup(from: nodes(0), to: .everyone, isMutual: true), share: 0.5))
                ]))
        ),
        ("topology tree4", .cluster(.commands([.change(.topology(.tree4))]))),
    ]

    @Test(arguments: understood)
    func aLineIsUnderstood(line: String, expected: Action) throws {
        #expect(try command(line) == expected)
    }

    @Test func everyNodeGoesOnUnlessSomeAreNamed() throws {
        #expect(try command("resume") == .cluster(.commands((0..<25).map { .resume(NodeID($0)) })))
    }

    @Test func theProtocolChangesInTheRunningCluster() throws {
        guard
            case .cluster(.commands(let commands)) = try command(
                "topology heap batch-interval 50ms gossip-mode none"),
            case .change(.broadcastProtocol(let new)) = commands.last
        else { return #expect(Bool(false), "no change of a running cluster") }
        #expect(commands.first == .change(.topology(.heap)))
        #expect(new.batching == .every(.milliseconds(50), sendsEmpty: false))
        #expect(new.antiEntropy == nil)
    }

    @Test func networkRateAndNemesisChangeInTheRunningCluster() throws {
        guard
            case .cluster(.commands(let commands)) = try command(
                "latency 10 latency-dist uniform loss 0.1 rate 50 nemesis kill,pause"),
            case .change(.network(let network)) = commands.first,
            case .change(.nemesis(let nemesis)) = commands.last
        else { return #expect(Bool(false), "no change of a running cluster") }
        #expect(network.latency == LatencyModel(meanMilliseconds: 10, distribution: .uniform))
        #expect(network.loss == 0.1)
        #expect(commands[1] == .change(.rate(50)))
        #expect(nemesis.families == [.kill, .pause])
    }

    @Test func whatMakesAnotherClusterAsksForANewRun() throws {
        guard case .run(.restart(let new)) = try command("node-count 9 loss 0.1 topology ring")
        else {
            return #expect(Bool(false), "no new run")
        }
        var expected = Self.scenario
        expected.nodeCount = 9
        expected.network.loss = 0.1
        expected.topology = .ring
        #expect(new == expected)
    }

    @Test(
        .needsOptimizedEngine,
        arguments: [
            ("nonsense", "there is no command 'nonsense'"), ("topology", "--topology"),
            ("topology labyrinth", "grid"), ("topology grid", "nothing to change"),
            ("kill", "kill n3"),
            ("kill n99", "n0 to n24"), ("cut n3", "'|' (both ways)"), ("cut n3|n3", "no link"),
            ("kill n3 at 2s", "remove 'at 2s'"), ("broadcast n25", "n0 to n24"),
            ("select", "select n3"), ("speed 0", "x0.01"), ("heal n3", "the links of a fault"),
            ("restart one", "name the nodes"), ("quit now", "leave it out"),
            ("gossip-interval 0ms", "gossip-interval"), ("batch-interval 5x", "50ms"),
        ])
    func whatIsNotUnderstoodSaysWhatWouldBeRight(line: String, words: String) {
        let error = #expect(throws: (any Error).self) { try command(line) }
        #expect(error.map { "\($0)" }?.contains(words) == true, "\(String(describing: error))")
    }

    @Test(arguments: [
        "restart n25", "resume n99", "restart n0-n30", "resume n3,n25", "heal n99|n1",
        "heal n1>n99",
        "kill n25", "pause n0-n25", "cut n99|n1", "loss 0.5 n1|n99", "broadcast n25", "select n99",
        "log n25",
    ])
    func nodesThatAreNotThereAreRefusedWithThoseThatAre(line: String) {
        let error = #expect(throws: (any Error).self) { try command(line) }
        #expect(
            error.map { "\($0)" }?.contains("n0 to n24") == true, "\(String(describing: error))")
    }

    @Test func theRunsFaultsMustHaveTheirNodes() throws {
        var scenario = Self.scenario
        scenario.faults = [ScheduledFault(.kill(.nodes(Self.nodes(9))), from: .seconds(2))]
        let error = #expect(throws: (any Error).self) {
            try TypedCommand.action(in: "node-count 9", over: scenario)
        }
        #expect(error.map { "\($0)" }?.contains("n0 to n8") == true)
        var smaller = scenario
        smaller.nodeCount = 10
        #expect(
            try TypedCommand.action(in: "node-count 10", over: scenario) == .run(.restart(smaller)))
    }

    @Test func anEmptyLineAsksForNothing() throws { #expect(try command("  ") == nil) }
}
