import ArgumentParser
import Engine
import Testing

@testable import Formats

@Suite struct FaultParserTests {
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
            try FaultParser.statement(in: text + tail).meaning
        }
        #expect(try meaning("") == .fault(ScheduledFault(fault, from: start)))
        let ending = ScheduledFault(fault, from: start, to: .milliseconds(2_500))
        #expect(try meaning(" for 500ms") == .fault(ending))
        #expect(try meaning(" until 2.5s") == .fault(ending))
    }

    @Test func endsHaveAPlaceOrNone() throws {
        func meaning(_ text: String) throws -> FaultStatement.Meaning {
            try FaultParser.statement(in: text).meaning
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

    @Test(arguments: UInt64(0)..<500)
    func whatAFaultIsCalledReadsBackAsTheFault(seed: UInt64) throws {
        var random = RandomStream(seed: seed, purpose: .faults)
        for fault in RandomFaults.schedule(in: Scenario(), &random) {
            #expect(try FaultParser.statement(in: "\(fault)").meaning == .fault(fault))
        }
    }

    /// Wrong texts, and words that the error must contain.
    static let wrong: [(String, [String])] = [
        ("", ["it is empty", "cut, partition, loss, duplicate, clog, kill, pause, heal"]),
        ("isolate n3 at 2s", ["'isolate'", "cut, partition", "restart, resume"]),
        ("at 2s", ["'at'", "cut, partition"]),
        ("cut at 2s", ["expected nodes (n3, n0-n4, *)", "found 'at'", "'cut n3|* at 2s for 4s'"]),
        ("cut", ["expected nodes (n3, n0-n4, *)", "found the end"]),
        ("cut n3 at 2s", ["expected '|' (both ways) or '>' (one way)", "found 'at'"]),
        ("cut one|* at 2s", ["expected nodes", "found 'one'"]),
        ("cut n3| at 2s", ["expected nodes", "found 'at'"]),
        ("cut n3|n1, at 2s", ["expected nodes", "found 'at'"]),
        ("cut n3|n4-n1 at 2s", ["'n4-n1' is backwards", "'n1-n4'"]),
        ("cut n3|n1- at 2s", ["'n1-' must be a node or a range of them", "n0-n8"]),
        ("cut n3|n01 at 2s", ["'n01' must be a node"]),
        ("cut n3|n1000000 at 2s", ["n999999"]),
        ("cut n3|*", ["expected 'at' and a time", "found the end"]),
        ("cut n3|* for 2s", ["expected 'at' and a time", "found 'for'"]),
        ("cut n3|* at 2y", ["expected a time, such as 2s or 500ms", "found '2y'"]),
        ("cut n3|* at", ["expected a time, such as 2s or 500ms", "found the end"]),
        ("cut n3|* at -2s", ["expected a time", "found '-2s'"]),
        ("cut n3|* at 1e9s", ["expected a time", "found '1e9s'", "1000000s"]),
        ("cut n3|* at 2s for 0s", ["expected a duration above 0s", "found '0s'"]),
        ("cut n3|* at 2s for", ["expected a duration above 0s", "found the end"]),
        ("cut n3|* at 2s until 2s", ["begins at 2s", "must end later"]),
        ("cut n3|* at 2s until 1s", ["begins at 2s", "must end later", "not at 1s"]),
        ("cut n3|* at 2s 4s", ["remove '4s' at the end", "for 4s"]),
        ("cut n3|* at 2s for 4s until 6s", ["remove 'until 6s' at the end"]),
        ("partition at 2s", ["expected a kind (one, minority-third, majority, maj", "found 'at'"]),
        ("partition n3 at 2s", ["expected a kind", "found 'n3'"]),
        ("loss *|* at 2s", ["expected a share above 0 and up to 1", "found '*'", "loss 0.3"]),
        ("loss 0 *|* at 2s", ["expected a share above 0", "found '0'"]),
        ("loss 1.01 *|* at 2s", ["expected a share", "found '1.01'"]),
        ("duplicate nan *|* at 2s", ["expected a share", "found 'nan'"]),
        ("duplicate -0.5 *|* at 2s", ["expected a share", "found '-0.5'"]),
        ("clog 0ms *|* at 2s", ["expected a duration above 0s", "found '0ms'"]),
        ("clog *|* 500ms at 2s", ["expected a duration", "found '*'", "clog 500ms *|*"]),
        ("kill 7 at 2s", ["expected nodes", "found '7'", "one, subset, minority"]),
        ("pause at 2s", ["expected nodes", "found 'at'"]),
        ("heal n3 at 2s", ["expected '|'", "found 'at'", "heal n3|* at 6s"]),
        ("heal", ["expected 'at' and a time", "found the end"]),
        ("heal at 2s for 4s", ["remove 'for 4s' at the end"]),
        ("restart at", ["expected a time", "found the end"]),
        ("resume 7 at 2s", ["expected nodes", "found '7'"]),
    ]

    @Test(arguments: wrong)
    func theAnswerNamesTheTextAndWhatWouldBeRight(text: String, parts: [String]) throws {
        let error = try #require(throws: (any Error).self) {
            // Whether a word names a node is known only with the topology.
            try ScenarioOptions.parse(["--fault", text]).scenario()
        }
        let message = ScenarioOptions.message(for: error)
        #expect(message.contains("The value '\(text)' is invalid for '--fault <text>': "))
        for part in parts { #expect(message.contains(part), "\(message)") }
    }
}
