import ArgumentParser
import Engine
import Testing

@testable import Formats

struct GossipSubOptionsTests {
    private func scenario(_ line: String) throws -> Scenario {
        try ScenarioOptions.parse(reading: line.split(separator: " ").map(String.init)).scenario()
    }

    @Test(arguments: [
        ("--dissemination gossipsub", "6 5 12"), ("--preset ethereum", "8 6 12"),
        ("--preset ethereum --d 4", "4 3 12"), ("--preset ethereum --d 12", "12 9 18"),
        ("--preset ethereum --d 6", "6 5 12"), ("--dissemination gossipsub --d 8", "8 6 12"),
        ("--preset ethereum --d-low 2 --d 4 --d-high 6", "4 2 6"),
    ])
    func `the bounds follow D unless they are given`(line: String, degrees: String) throws {
        let scenario = try scenario(line)
        #expect(["d", "d-low", "d-high"].map(scenario.text).joined(separator: " ") == degrees)
    }

    @Test(arguments: [
        "--preset ethereum", "--preset ethereum --d-low 5", "--preset ethereum --d 0",
        "--preset ethereum --d 10 --d-high 12 --no-idontwant --silent-nodes 1/3",
        "--preset ethereum --flood-publish --flood-publish-limit 12.5MB --gossip-factor 5%",
        "--preset ethereum --dissemination flood --rate 3", "--preset ethereum --rest 1s",
        "--dissemination gossipsub --gossip-mode push --warm-up 2s",
    ])
    func `a scenario survives as arguments, as JSON and as a command`(line: String) throws {
        let scenario = try scenario(line)
        #expect(try ScenarioOptions.parse(reading: scenario.arguments).scenario() == scenario)
        #expect(try Scenario(scenario.json) == scenario)
        let command = ClusterCommand.change(.broadcastProtocol(scenario.broadcastProtocol))
        for base in [Scenario.dashboardBase, try self.scenario("--dissemination gossipsub --d 3")] {
            #expect(try ClusterCommand(line: command.line(over: base), over: base) == command)
        }
    }
}
