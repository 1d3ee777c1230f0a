import ArgumentParser
import Engine
import TestSupport
import Testing

@testable import Formats

@Suite struct FaultStatementTests {
    private static let cluster = NodeResolver(Scenario())

    @Test func `A partition of chosen nodes is a cut between them and the others`() throws {
        let statements = try ["partition n3,n4", "cut n3,n4|n0-n2,n5-n24"].map {
            try FaultStatement("\($0) at 1s for 2s", nodes: Self.cluster)
        }
        #expect(statements[0].meaning == statements[1].meaning)
    }

    private static func nodes(_ numbers: Int...) -> NodeGroup {
        .nodes(NodeSet(numbers.map(NodeID.init)))
    }

    private static func both(_ sources: NodeGroup, _ destinations: NodeGroup) -> LinkGroup {
        LinkGroup(from: sources, to: destinations, isMutual: true)
    }

    private static func oneWay(_ sources: NodeGroup, _ destinations: NodeGroup) -> LinkGroup {
        LinkGroup(from: sources, to: destinations, isMutual: false)
    }

    /// Texts, and the faults that they describe. Each begins at 2 s.
    static let faults: [(String, Fault)] = [
        ("cut n3|* at 2s", .cut(both(nodes(3), .everyone))),
        ("cut n1,n4-n6>n0 at 2s", .cut(oneWay(nodes(1, 4, 5, 6), nodes(0)))),
        ("  cut n1 , n4-n6 > all   at 2s ", .cut(oneWay(nodes(1, 4, 5, 6), .everyone))),
        ("partition one at 2s", .partition(.one)),
        ("partition minority-third at 2s", .partition(.minorityThird)),
        ("partition majority at 2s", .partition(.majority)),
        ("partition majorities-ring at 2s", .partition(.majoritiesRing)),
        ("loss 0.3 n0>n1 at 2s", .loss(oneWay(nodes(0), nodes(1)), share: 0.3)),
        ("loss 1 *|* at 2s", .loss(both(.everyone, .everyone), share: 1)),
        ("duplicate 1e-05 *|n2 at 2s", .duplication(both(.everyone, nodes(2)), share: 0.00001)),
        ("clog 1.5s n1|n2 at 2s", .clog(both(nodes(1), nodes(2)), by: .milliseconds(1_500))),
        ("kill n3 at 2s", .kill(.nodes(nodes(3)))),
        ("kill n1-n2,n2-n3 at 2s", .kill(.nodes(nodes(1, 2, 3)))),
        ("kill all at 2s", .kill(.nodes(.everyone))),
        ("kill n1,* at 2s", .kill(.nodes(.everyone))),
        ("kill subset at 2s", .kill(.subset)),
        ("pause one at 2s", .pause(.one)),
        ("pause minority-third at 2s", .pause(.minorityThird)),
        ("pause minority at 2s", .pause(.minority)),
        ("pause majority at 2s", .pause(.majority)),
    ]

    @Test(arguments: faults)
    func eachVerbHasItsFault(text: String, fault: Fault) throws {
        let start = TimeSpan.seconds(2)
        func meaning(_ tail: String) throws -> FaultStatement.Meaning {
            try FaultStatement(text + tail, nodes: Self.cluster).meaning
        }
        #expect(try meaning("") == .fault(ScheduledFault(fault, from: start)))
        let ending = ScheduledFault(fault, from: start, to: .milliseconds(2_500))
        #expect(try meaning(" for 500ms") == .fault(ending))
        #expect(try meaning(" until 2.5s") == .fault(ending))
    }

    @Test func endsHaveAPlaceOrNone() throws {
        func meaning(_ text: String) throws -> FaultStatement.Meaning {
            try FaultStatement(text, nodes: Self.cluster).meaning
        }
        let time = TimeSpan.seconds(6)
        #expect(try meaning("heal at 6s") == .end(.heal(nil), at: time))
        let links = Self.oneWay(Self.nodes(3), .everyone)
        #expect(try meaning("heal n3>* at 6s") == .end(.heal(links), at: time))
        #expect(try meaning("restart at 6s") == .end(.restart(nil), at: time))
        #expect(
            try meaning("restart n3 at 6s") == .end(.restart(.nodes(Self.nodes(3))), at: time))
        #expect(try meaning("resume at 6s") == .end(.resume(nil), at: time))
        #expect(try meaning("resume one at 6s") == .end(.resume(.one), at: time))
    }

    @Test(arguments: UInt64(0)..<(LongTests.areWanted ? 500 : 100))
    func whatAFaultIsCalledReadsBackAsTheFault(seed: UInt64) throws {
        var random = RandomStream(seed: seed, purpose: .faults)
        for fault in RandomFaults.schedule(in: Scenario(), &random) {
            #expect(try FaultStatement("\(fault)", nodes: Self.cluster).meaning == .fault(fault))
        }
    }

    /// Wrong texts, and words that the error must contain.
    static let wrong: [(String, [String])] = [
        ("", ["it is empty", "cut, partition, loss, duplicate, clog, kill, pause, heal"]),
        ("isolate n3 at 2s", ["'isolate'", "cut, partition", "restart, resume"]),
        ("at 2s", ["'at'", "cut, partition"]),
        ("cut at 2s", ["expected nodes (n3, n0-n4, *)", "the end", "--fault 'cut n3|n7 at 2s'"]),
        ("cut n3 at 2s", ["expected '|' (both ways) or '>' (one way)", "found the end"]),
        ("cut n3| at 2s", ["expected nodes", "found the end"]),
        ("cut n3|,n1 at 2s", ["expected nodes", "found ','"]),
        ("cut n3|n1 n2 at 2s", ["remove 'n2' at the end"]),
        ("cut n3|*", ["expected 'at' or '@' and a time", "--fault 'cut n3|n7 at 2s'"]),
        ("cut n3|* for 2s", ["expected 'at' or '@' and a time"]),
        ("heap@2", ["there is no fault 'heap'", "'--do' takes the other commands"]),
        ("duplicate message 17 at 2s", ["is not a fault: give it to '--do'"]),
        ("cut n3|* at 2y", ["expected a time, such as 2s or 500ms", "found '2y'"]),
        ("cut n3|*@", ["expected a time, such as 2s or 500ms", "found the end"]),
        ("cut n3|* at -2s", ["expected a time", "found '-2s'"]),
        ("cut n3|* at 1e9s", ["expected a time", "found '1e9s'", "1000000s"]),
        ("cut n3|* at 2s for 0s", ["expected a duration above 0s", "found '0s'"]),
        ("cut n3|* at 2s for", ["expected a duration above 0s", "found the end"]),
        ("cut n3|* at 2s until 2s", ["begins at 2s", "must end later"]),
        ("cut n3|* at 2s until 1s", ["begins at 2s", "must end later", "not at 1s"]),
        ("cut n3|* at 2s 4s", ["remove '4s' at the end"]),
        ("cut n3|* at 2s for 4s until 6s", ["remove 'until 6s' at the end"]),
        (
            "partition at 2s",
            ["expected nodes or a kind (one, minority-third, majority, maj", "partition n3,n4"]
        ),
        ("partition n3 n4 at 2s", ["remove 'n4'", "partition n3,n4"]),
        ("loss *|* at 2s", ["expected a share above 0 and up to 1", "found '*'", "loss 0.3"]),
        ("loss 0 *|* at 2s", ["expected a share above 0", "found '0'"]),
        ("loss 1.01 *|* at 2s", ["expected a share", "found '1.01'"]),
        ("duplicate nan *|* at 2s", ["expected a share", "found 'nan'"]),
        ("duplicate -0.5 *|* at 2s", ["expected a share", "found '-0.5'"]),
        ("clog 0ms *|* at 2s", ["expected a duration above 0s", "found '0ms'"]),
        ("clog *|* 500ms at 2s", ["expected a duration", "found '*'", "clog 500ms n0|*"]),
        ("pause at 2s", ["expected nodes", "found the end"]),
        ("heal n3 at 2s", ["expected the links of a fault", "'heal at 2s'"]),
        ("heal n3,n4 at 3s", ["'restart' to end a kill", "--fault 'heal at 3s'"]),
        ("heal", ["expected 'at' or '@' and a time"]),
        ("heal at 2s for 4s", ["'heal' has no duration: write 'heal at 2s'"]),
    ]

    @Test(arguments: LongTests.sample(wrong, oneIn: 6))
    func theAnswerNamesTheTextAndWhatWouldBeRight(text: String, parts: [String]) throws {
        let error = try #require(throws: (any Error).self) {
            try ScenarioOptions.parse(["--fault", text])
        }
        let message = ScenarioOptions.message(for: error)
        #expect(message.contains("The value '\(text)' is invalid for '--fault <text>': "))
        for part in parts { #expect(message.contains(part), "\(message)") }
    }

    @Test(arguments: [
        ("broadcast n3", true), ("rate 5", true), ("heap", true), ("crash n3", false),
    ])
    func onlyItsOwnCommandsAreSentToDo(command: String, isSent: Bool) throws {
        let error = try #require(throws: (any Error).self) {
            try ScenarioOptions.parse(["--fault", "\(command) at 2s"])
        }
        #expect(ScenarioOptions.message(for: error).contains("'--do'") == isSent)
    }

    @Test(arguments: [
        ("cut one|* at 2s", "there is no node 'one': nodes are n0 to n24"),
        ("cut n3|n4-n1 at 2s", "'n4-n1' is backwards: write 'n1-n4'"),
        ("cut n3|n1- at 2s", "no node 'n1-'"), ("cut n3|n01 at 2s", "no node 'n01'"),
        ("cut n3|n1000000 at 2s", "no node 'n1000000'"), ("kill 7 at 2s", "no node '7'"),
        ("kill minorty at 2s", "did you mean 'minority'?"),
    ])
    func wrongNodesAreRefusedOnceTheClusterIsKnown(text: String, reason: String) throws {
        let options = try ScenarioOptions.parse(reading: ["--fault", text])
        let error = try #require(throws: ValidationError.self) { try options.scenario() }
        #expect("\(error)".hasPrefix("--fault '\(text)': ") && "\(error)".contains(reason))
    }
}
