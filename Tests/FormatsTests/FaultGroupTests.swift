import ArgumentParser
import Engine
import Testing

@testable import Formats

/// Faults that name the groups of a latency map.
@Suite struct FaultGroupTests {
    private static let map = """
        eu n0-n3
        us n4-n6 n8
        asia n7
        one n9
        ms eu us asia one
        eu 1 40 80 9
        us 40 1 90 9
        asia 80 90 1 9
        one 9 9 9 1
        """

    private static func scenario(
        _ faults: [String], map: String? = map, nodeCount: Int = 10
    ) throws -> Scenario {
        var options = try ScenarioOptions.parse(
            reading: ["--node-count", "\(nodeCount)"] + faults.flatMap { ["--fault", $0] })
        if let map { try options.useLatencyMap(map, called: "three.map") }
        return try options.scenario()
    }

    @Test(arguments: [
        ("cut asia|* at 5s for 10s", "cut n7|* at 5s for 10s", "cut n7|* at 5s for 10s"),
        ("pause eu at 1s", "pause n0-n3 at 1s", "pause eu at 1s"),
        ("loss 0.3 eu>us at 1s", "loss 0.3 n0-n3>n4-n6,n8 at 1s", "loss 0.3 eu>us at 1s"),
        ("kill eu,n9,n5 at 1s", "kill n0-n3,n5,n9 at 1s", "kill n0-n3,n5,n9 at 1s"),
        (
            "clog 50ms us | asia , n1 at 1s", "clog 50ms n4-n6,n8|n1,n7 at 1s",
            "clog 50ms us|n1,n7 at 1s"
        ),
        // The links need 'us', so it is no unit here.
        ("clog 5 us eu@1", "clog 5ms n4-n6,n8|n0-n3 at 1s", "clog 5ms us|eu at 1s"),
        ("clog 5 us us eu@1", "clog 5us n4-n6,n8|n0-n3 at 1s", "clog 5us us|eu at 1s"),
        // Opposite a group, the star stands for the others.
        ("cut us|* at 1s", "cut n4-n6,n8|n0-n3,n7,n9 at 1s", "cut us|* at 1s"),
        ("cut *>eu at 1s", "cut n4-n9>n0-n3 at 1s", "cut *>eu at 1s"),
        ("cut n0-n3|* at 1s", "cut n0-n3|* at 1s", "cut n0-n3|* at 1s"),
        // The word for a random node is no group.
        ("kill one at 1s", "kill one at 1s", "kill one at 1s"),
    ])
    func aGroupStandsForItsNodes(text: String, nodes: String, named: String) throws {
        let scenario = try Self.scenario([text])
        #expect(scenario.faults.map(\.description) == [nodes])
        // Commands and summaries have the names, files the nodes.
        #expect(scenario.arguments.contains(named) && scenario.summary.contains(", \(named), "))
        #expect("\(scenario.json)".contains("\"\(nodes)\""))
        #expect(try Scenario(scenario.json) == scenario)
        #expect(try Self.scenario([named]) == scenario)
    }

    @Test func anEndMayNameTheGroupToo() throws {
        let faults = try Self.scenario(["cut eu|us at 1s", "heal us|n0-n3 at 3s"]).faults
        #expect(faults.map(\.description) == ["cut n0-n3|n4-n6,n8 at 1s for 2s"])
        #expect(throws: (any Error).self) {
            try Self.scenario(["pause eu at 1s", "resume us at 3s"])
        }
    }

    /// Wrong names, and words that the error must contain.
    @Test(
        arguments: [
            (
                "cut euro|* at 1s", map,
                ["'cut euro|* at 1s'", "groups are eu, us, asia, one", "'euro'"]
            ),
            ("pause aisa at 1s", map, ["no node 'aisa'; did you mean 'asia'?"]),
            ("pause EU at 1s", map, ["no node 'EU'; did you mean 'eu'?"]),
            (
                "pause eu at 1s", nil,
                ["no node 'eu'", "groups have names only with '--latency-map'"]
            ),
        ] as [(String, String?, [String])])
    func aWrongNameIsAnsweredWithTheRightOnes(
        text: String, map: String?, parts: [String]
    ) throws {
        let error = try #require(throws: (any Error).self) { try Self.scenario([text], map: map) }
        for part in parts { #expect("\(error)".contains(part), "\(error)") }
    }

    @Test func aGroupMayBeNamedWhileTheClusterRuns() throws {
        let scenario = try Self.scenario([])
        for line in ["cut eu us", "cut eu|us"] {
            let command = try ClusterCommand(line: line, over: scenario)
            #expect(command.line(over: scenario) == "cut n0-n3|n4-n6,n8")
        }
        #expect(try ClusterCommand.commands(in: "resume us", over: scenario).count == 4)
        #expect {
            try ClusterCommand.commands(in: "kill africa", over: scenario)
        } throws: {
            "\($0)".contains("no node 'africa': nodes are n0 to n9; groups are eu, us, asia, one")
        }
        let session = try Session(
            commandText: "cut asia|*@5 heal@8 pause eu@9 end@20", in: scenario)
        #expect(session.commandTexts == ["cut n7|*", "heal", "pause n0-n3"])
    }
}
