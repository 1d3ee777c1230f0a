import ArgumentParser
import Engine
import TestSupport
import Testing

@testable import Formats
@testable import GossipTUI
@testable import Lessons

/// The five places that take commands: `:`, `--do`, `--fault`, lessons and puzzles.
@Suite struct CommandGrammarTests {
    /// A path of five nodes, and the ways to write each node.
    private struct Cluster {
        let topology: String
        let spellings: [[String]]

        static let all = [
            Cluster(topology: "line", spellings: (0..<5).map { ["n\($0)"] }),
            Cluster(
                topology: "graph:g:New%20York/7/a%2Db/all/x=Oslo:0-1/1-2/2-3/3-4",
                spellings: [
                    ["\"New York\"", "New%20York", "n0"], ["7", "n1"], ["a-b", "'a-b'"],
                    ["“all”", "n3"], ["x", "Oslo"],
                ]),
            Cluster(
                topology: "graph:g:n4/n3/one/n1/n0:0-1/1-2/2-3/3-4",
                spellings: [["n4"], ["n3"], ["'one'"], ["n1"], ["n0"]]),
        ]
    }

    /// A command in a random spelling, and the same command in the form that a session of the path
    /// without names has.
    private struct Line {
        let text: String
        let plain: String

        init(in cluster: Cluster, _ random: inout RandomStream) {
            // The puzzle's value starts at the last node, which must not crash.
            let first = random.integer(below: 3)
            let list = random.pick([",", ", ", "-"])
            // A range has two names or two positions.
            let words = cluster.spellings[first...].map { list == "-" ? $0[0] : random.pick($0) }
            let (one, next, far) = (words[0], words[1], words[2])
            let (a, b, c) = ("n\(first)", "n\(first + 1)", "n\(first + 2)")
            let (both, to) = (random.pick(["|", " | ", " "]), random.pick([">", " > "]))
            (text, plain) = random.pick([
                ("cut \(one)\(both)\(far)", "cut \(a)|\(c)"),
                ("cut \(one)\(list)\(next)\(to)*", "cut \(a)-\(b)>*"),
                ("loss 25 % \(one)\(both)\(next)", "loss 0.25 \(a)|\(b)"),
                ("duplicate 1/2 all\(to)\(one)", "duplicate 0.5 *>\(a)"),
                ("clog 1 s \(one)\(both)\(far)", "clog 1s \(a)|\(c)"),
                ("kill \(one)\(list)\(next)", "kill \(a)-\(b)"), ("kill \(one)", "kill \(a)"),
                ("pause minority", "pause minority"), ("partition one", "partition one"),
                ("heal \(one)\(both)\(far)", "heal \(a)|\(c)"), ("resume \(one)", "resume \(a)"),
                ("broadcast \(far)", "broadcast \(c)"),
                ("drop \(one)\(to)\(next)", "drop next \(a)>\(b)"),
                ("delay next \(one)\(to)\(far) 20 ms", "delay next \(a)>\(c) 20ms"),
                ("link \(far)\(random.pick([both, list]))\(one)", "link \(a) \(c)"),
                ("unlink \(one)\(both)\(next)", "unlink \(a) \(b)"),
                ("requests 50", "rate 50"), ("loss 10 %", "loss 0.1"),
            ])
        }
    }

    private func typed(_ line: String, over scenario: Scenario) throws -> [ClusterCommand] {
        switch try TypedCommand.action(in: line, over: scenario) {
        case .cluster(.commands(let commands))?: commands
        case .cluster(.broadcast(at: let node?))?: [.broadcast(at: node)]
        case .message(.alter(let effect, let target?))?: [.message(MessageCommand(effect, target))]
        default: []
        }
    }

    @Test(.needsOptimizedEngine, arguments: UInt64(0)..<(LongTests.areWanted ? 2_000 : 30))
    func `All places agree, and a written command is read back`(seed: UInt64) throws {
        var random = RandomStream(seed: seed, purpose: .faults)
        let cluster = random.pick(Cluster.all)
        let line = Line(in: cluster, &random)
        let timed = line.text + random.pick(["@2", " @ 2s", " at 2s", " at 2000 ms"])
        let comment: Comment = "seed \(seed): \(timed) in \(cluster.topology)"
        let start = "scenario: --node-count 5 --topology \(cluster.topology)\n"
        func chapter(_ fields: String) throws -> Chapter {
            try Lesson("# T\n## C\n```gossip\n\(start)\(fields)\n```\nText.\n", name: "t").chapters[
                0]
        }

        let scene = try chapter("do: \(timed)").scenes[0]
        let scenario = scene.scenario
        let command = try #require(scene.cues.first, comment).command
        #expect(scene.cues == [Chapter.Cue(time: .seconds(2), command: command)], comment)
        let written = command.line(over: scenario)
        #expect(try ClusterCommand(line: written, over: scenario) == command, comment)
        let positions = scenario.disambiguatingNodeNames(line.plain)
        #expect(written == positions, comment)

        #expect(try typed(line.text, over: scenario) == [command], comment)
        #expect(throws: ValidationError.self, comment) { try typed(timed, over: scenario) }

        let entry = try Session(commandText: timed, in: scenario).entries.last
        #expect(
            entry?.command == command && entry?.moment.instant == .zero + .seconds(2), comment)

        let fault = try? FaultStatement(timed, nodes: NodeResolver(scenario)).meaning
        switch (command, fault) {
        case (_, .fault(let fault)?): #expect("\(fault)" == "\(line.plain) at 2s", comment)
        case (_, .end(let end, let time)?):
            #expect("\(end) at \(time)" == "\(line.plain) at 2s", comment)
        case (.broadcast, nil), (.change, nil), (.message, nil): break
        case (_, nil): Issue.record(comment)
        }

        let rules = try chapter(
            "do: broadcast \(cluster.spellings[4][0])@1\nchange: links, drops, crashes, rate, loss\n"
                + "goal: unreached = 0\nsolution: rate 1")
        let puzzle = try #require(rules.puzzle)
        let attempt = try? puzzle.attempt(line.text + random.pick(["", "@0", " at 0s"]))
        #expect(attempt == (try? puzzle.attempt(puzzle.emptyAttempt, applying: command)), comment)
        let isMove = ["kill", "drop", "link", "unlink", "rate", "loss 0.1"].contains(
            where: line.plain.hasPrefix)
        #expect((attempt != nil) == isMove, comment)
        #expect(try attempt.map { try puzzle.attempt($0.movesText) } == attempt, comment)
    }
}
