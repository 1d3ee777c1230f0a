import ArgumentParser
import Testing

@testable import Engine
@testable import Formats

/// The words and sizes of the usual course assignment on gossip and push-sum.
@Suite struct AssignmentWordsTests {
    private func scenario(_ options: String, fault: String? = nil) throws -> Scenario {
        let words = ("--preset epidemic " + options).split(separator: " ").map(String.init)
        return try ScenarioOptions.parse(reading: words + (fault.map { ["--fault", $0] } ?? []))
            .scenario()
    }

    private func killedNodes(in scenario: Scenario) -> [NodeID] {
        guard case .kill(.nodes(let group))? = scenario.faults.first?.fault else { return [] }
        return Array(group.nodes(nodeCount: scenario.nodeCount))
    }

    @Test(arguments: [
        ("2D", "grid"), ("2d-grid", "grid"), ("3D", "grid3d"), ("3DGrid", "grid3d"),
        ("imp2D", "imperfect-grid"), ("imp3D", "imperfect-grid3d"),
        ("imperfect_3D", "imperfect-grid3d"), ("3Dtorus", "torus3d"), ("3D-torus", "torus3d"),
        ("impLine", "imperfect-line"), ("randHoneycomb", "imperfect-honeycomb"),
        ("rand2D", "geometric"), ("Full", "total"), ("LINE", "line"),
    ])
    func `a topology has its usual names`(word: String, name: String) throws {
        #expect(try scenario("--topology \(word)") == scenario("--topology \(name)"))
    }

    @Test func `the algorithms have their usual names`() throws {
        let (gossip, pushSum) = ("--dissemination gossip", "--dissemination PushSum")
        #expect(try scenario(gossip) == scenario("--dissemination rumor --rumor-counter 10"))
        #expect(try scenario(pushSum) == scenario("--dissemination push-sum"))
    }

    @Test(arguments: ["20 %", "20 percent", "20.0%", "random 20%", "20% of the nodes"])
    func `a share has several spellings`(share: String) throws {
        let usual = try scenario("", fault: "kill 20% at 0s")
        #expect(try scenario("", fault: "kill \(share) at 0s") == usual)
        #expect(killedNodes(in: usual).count == 5)
    }

    @Test func `each seed chooses its own nodes, and a larger share includes them`() throws {
        let small = try scenario("--node-count 100", fault: "kill 10% at 0s")
        let large = try scenario("--node-count 100", fault: "kill 30% at 0s")
        #expect(Set(killedNodes(in: small)).isStrictSubset(of: killedNodes(in: large)))
        let other = small.seeded(7)
        #expect(killedNodes(in: other) != killedNodes(in: small))
        #expect(try other == scenario("--node-count 100 --seed 7", fault: "kill 10% at 0s"))
        #expect(try Scenario(other.json) == other)
        #expect(try ScenarioOptions.parse(reading: other.arguments).scenario() == other)
    }

    @Test(arguments: [
        ("kill 120% at 0s", "from 0% to 100%"), ("kill 20%,n1 at 0s", "cannot be in a list"),
        ("kill 5 at 0s", "written like 20%"), ("cut 10%|20% at 0s", "only one end"),
    ])
    func `a wrong share is refused with advice`(fault: String, words: String) throws {
        let error = try #require(throws: (any Error).self) { try scenario("", fault: fault) }
        #expect(ScenarioOptions.message(for: error).contains(words))
    }

    @Test func `a large complete graph takes linear memory, and is not flooded`() throws {
        let large = try scenario("--topology full --node-count 10000")
        let links = AdjacencyList(large.topology, nodeCount: large.nodeCount)
        let neighbors = links.neighbors(of: NodeID(17))
        #expect(links.storedCount == 20_000 && Set(neighbors).count == 9_999)
        #expect(!neighbors.contains(NodeID(17)))
        #expect(throws: ValidationError.self) {
            try scenario("--topology full --node-count 10000 --dissemination flood")
        }
    }

    @Test func `gossip converges on a large complete graph in logarithmic time`() throws {
        let report = Experiment(try scenario("--topology full --node-count 1200")).run()
        #expect(report.isValid && (15...25).contains(report.epidemic.rounds ?? 0))
    }

    @Test func `an endless rumor does not start at a node that crashes at once`() throws {
        let arguments = ["--dissemination", "rumor", "--fault", "kill n10-n14 at 0s"]
        let endless = try ScenarioOptions.parse(reading: arguments).scenario(base: .dashboardBase)
        #expect(endless.firstBroadcast == .broadcast(at: NodeID(15)))
    }
}
