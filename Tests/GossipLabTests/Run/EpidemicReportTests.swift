import ArgumentParser
import Engine
import JSON
import Testing

@testable import Formats
@testable import GossipLab

/// The options and reports of gossip in rounds.
struct EpidemicReportTests {
    private func scenario(_ options: String) throws -> Scenario {
        try ScenarioOptions.parse(reading: options.split(separator: " ").map(String.init))
            .scenario()
    }

    @Test(arguments: [
        "--preset epidemic --gossip-mode pull", "--preset epidemic --dissemination push-sum",
        "--dissemination rumour --rumor-counter 3 --gossip-peers neighbours",
    ])
    func theArgumentsAndTheJSONGiveTheSameScenario(options: String) throws {
        let scenario = try scenario(options)
        #expect(try ScenarioOptions.parse(reading: scenario.arguments).scenario() == scenario)
        #expect(try Scenario(scenario.json) == scenario)
    }

    @Test func anUnusedTopologyIsRemarkedWithTheOption() throws {
        let options = "--topology line --dissemination rumor"
        #expect(try scenario(options).unusedTopologyRemark?.contains("--gossip-peers") == true)
        #expect(try scenario(options + " --gossip-peers neighbors").unusedTopologyRemark == nil)
        #expect(try scenario("--topology line").unusedTopologyRemark == nil)
    }

    @Test func aStoredRunKeepsItsRoundsAndItsReach() throws {
        let report = Experiment(try scenario("--preset epidemic")).run()
        let outcome = try RunLine(parsing: report.line).outcome
        let rounds = Metric.rounds.value(in: outcome)
        #expect(rounds != nil && rounds == report.epidemic.rounds)
        #expect(try GoalResult(of: GoalText.parse("reached-share >= 100%"), in: [outcome]).isMet)
        #expect(try !GoalResult(of: GoalText.parse("rounds <= 3"), in: [outcome]).isMet)
    }

    @Test(arguments: [
        ("--dissemination push-sum", "conserved"),
        ("--dissemination push-sum --loss 0.01", "lost, which shifts the result"),
        ("--topology line --time-limit 2", "not converged at the limit of 8 rounds"),
        ("--topology line --dissemination rumor", "died out"),
    ])
    func theReportSaysHowTheRunEnded(options: String, words: String) throws {
        #expect(Experiment(try scenario("--preset epidemic " + options)).run().text.contains(words))
    }

    @Test(arguments: DisseminationRule.all)
    func onlyAProtocolWithResultsOfItsOwnHasAMemberInJSON(rule: DisseminationRule) {
        var scenario = Scenario(nodeCount: 4, protocol: BroadcastProtocol(rule))
        scenario.workload.timeLimit = .seconds(1)
        let json = Experiment(scenario).run().json
        let hasMember = [rule.name, ""].contains { json.value(at: $0) != .none }
        #expect(hasMember == !rule.metrics.isEmpty)
    }
}
