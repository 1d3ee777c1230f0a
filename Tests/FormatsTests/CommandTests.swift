import ArgumentParser
import Engine
import Testing

@testable import Formats

/// The grammar of commands, and their times.
@Suite struct CommandTests {
    private static func scenario(_ arguments: String...) throws -> Scenario {
        try ScenarioOptions.parse(reading: arguments).scenario(base: .dashboardBase)
    }

    @Test(arguments: CommandSyntax.all.map(\.example))
    func `The example of each verb is a command`(line: String) throws {
        let effect = try CommandEffect(line: line, in: Scenario())
        if case .settings = effect { Issue.record("'\(line)' is read as settings") }
    }

    @Test(arguments: ["cut n3 n7 at 5s", "cut n3|n7@5", "cut n3 | n7 @ 0:05", "cut n3 n7 at 5 s"])
    func `A fault is spelled the same in both options`(text: String) throws {
        #expect(try Self.scenario("--fault", text).faults.map { "\($0)" } == ["cut n3|n7 at 5s"])
        let session = try Session.parseScript(text, in: .dashboardBase)
        #expect(session.commandTexts == ["cut n3|n7"])
        #expect(session.entries.map(\.moment.instant) == [Instant.zero + .seconds(5)])
    }

    @Test(arguments: [
        ("requests 50@1", "rate 50@1"), ("loss 0.1 requests 50@1", "loss 0.1 rate 50@1"),
        ("rate 5 requests loss 0.1@1", "rate 5 loss 0.1@1"),
        ("link n0-n3@1", "link n0 n3@1"), ("link n3-n0@1", "link n0 n3@1"),
        ("heap@1, heal at 1 min 30 s,3d@100", "heap@1 heal@90 grid3d@100"),
        ("delay n1 > n4 1 s@1", "delay next n1>n4 1s@1"), ("topology 'heap'@1", "heap@1"),
    ])
    func `Other spellings give the same commands`(text: String, usual: String) throws {
        #expect(
            try Session.parseScript(text, in: .dashboardBase)
                == Session.parseScript(usual, in: .dashboardBase))
    }

    @Test(arguments: [
        ("cut n3 n7 at 2s for 4s", "write 'cut n3 n7@2s' and 'heal n3|n7@6s'"),
        ("kill one@2 until 3.5", "write 'kill one@2s' and 'restart@3.5s'"),
        ("heap@2 for 1s", "only '--fault' takes 'for' and 'until': write 'heap@2s'"),
        ("nodes 9@1", "'node-count' cannot change"), ("kil n3@1", "did you mean 'kill'?"),
        ("heap@soon", "after 'heap', expected a time"), ("link n0@1", "needs two nodes"),
    ])
    func `What a series of commands cannot do is refused`(text: String, reason: String) throws {
        let error = try #require(throws: ValidationError.self) {
            try Session.parseScript(text, in: .dashboardBase)
        }
        #expect("\(error)".contains(reason))
    }

    /// The nodes are `a@1`, `at`, `x, y`, `O'Hare`, an accent followed by `b`, and `c-d`.
    private static let awkward =
        "graph:g:a%401/at/x%2C%20y/O%27Hare/%CC%81b/c%2Dd:0-1/1-2/2-3/3-4/4-5"

    @Test(arguments: [
        ("kill a@1 at 2s", "kill n0"), ("kill 'a@1'@2", "kill n0"), ("kill “at” at 2s", "kill n1"),
        (#"cut "x, y" O'Hare@2"#, "cut n2|n3"), ("cut n0|\u{301}b@2", "cut n0|n4"),
        ("kill \"\u{301}b\"@2", "kill n4"), ("kill 'x, y'-c-d@2", "kill n2-n5"),
    ])
    func `Names may contain signs and keywords`(text: String, fault: String) throws {
        let scenario = try Self.scenario("--topology", Self.awkward, "--fault", text)
        #expect(scenario.faults.map { "\($0)" } == ["\(fault) at 2s"])
    }

    @Test(arguments: [
        ("kill at", #"for the node, write "at""#), ("kill c-d-a@1", "write 'a@1-c-d'"),
        ("link c-d \u{301}b", "c-d has a link to \u{301}b already"),
        ("cut c-d c-d", "write 'c-d|*'"), ("broadcast O'Hara", "did you mean 'O'Hare'?"),
    ])
    func `Errors use the names of the nodes`(line: String, reason: String) throws {
        let scenario = try Self.scenario("--topology", Self.awkward)
        let error = try #require(throws: ValidationError.self) {
            try CommandEffect(line: line, in: scenario)
        }
        #expect("\(error)".contains(reason))
    }

    @Test func `The names of real nodes come before keywords and positions`() throws {
        let scenario = try Self.scenario("--node-count", "3")
        let nodes = NodeResolver(scenario, realNodes: NodeNames(["n1", "n2", "one"]))
        for (line, positions) in [("kill one", "kill n2"), ("cut n1-n2|one", "cut n0-n1|n2")] {
            #expect(
                try CommandEffect(line: line, in: scenario, resolver: nodes)
                    == CommandEffect(line: positions, in: scenario))
        }
        #expect(throws: ValidationError.self) { try nodes.node(NodeReference("n0")) }
    }
}
