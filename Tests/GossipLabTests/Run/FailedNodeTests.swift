import ArgumentParser
import Engine
import JSON
import Testing

@testable import Formats
@testable import GossipLab

/// Runs until convergence with nodes that fail.
@Suite struct FailedNodeTests {
    private func scenario(_ options: String, fault: String? = nil) throws -> Scenario {
        let words = ("--preset epidemic " + options).split(separator: " ").map(String.init)
        return try ScenarioOptions.parse(reading: words + (fault.map { ["--fault", $0] } ?? []))
            .scenario()
    }

    /// Returns the words of `text` on a single line.
    private func unwrapped(_ text: String) -> String {
        text.split(whereSeparator: \.isWhitespace).joined(separator: " ")
    }

    @Test(arguments: ["kill n0-n4 at 0s", "kill 50% at 0s", "kill minority at 0s"])
    func `the value starts at a live node, and reaches all others`(fault: String) throws {
        let scenario = try scenario("--topology full --node-count 10", fault: fault)
        for seed: UInt64 in 0..<20 {
            let report = Experiment(scenario.seeded(seed)).run()
            let results = report.epidemic
            #expect(results.ending == .converged && report.isValid, "seed \(seed)")
            #expect(results.reachedShare == 1 && results.downCount == 5, "seed \(seed)")
        }
    }

    @Test(arguments: [
        (
            "--topology 3D --node-count 27", "kill n0-n8 at 0s",
            "10 until all 18 live nodes have the value; 9 are down"
        ),
        (
            "--dissemination push-sum --topology torus --node-count 16", "kill n0-n3 at 0s",
            "the live nodes settle at 10.61, which is 1.01 % off their mean, 10.50"
        ),
        (
            "--topology line --node-count 20", "kill 20% at 0s",
            "the value cannot reach 14 of the 16 live nodes; 4 nodes are down"
        ),
        (
            "--topology line --node-count 20 --dissemination push-sum", "kill 20% at 0s",
            "the live nodes are split into 5 parts"
        ),
        (
            "--dissemination rumor", "kill majority at 0s",
            "58.33 % of the live nodes, residue 41.67 %"
        ),
        ("--node-count 9", "kill 100% at 0s", "all nodes are down in the end"),
    ])
    func `the report speaks of live nodes`(options: String, fault: String, words: String) throws {
        let text = unwrapped(Experiment(try scenario(options, fault: fault)).run().text)
        #expect(text.contains(words) && !text.contains("raise"), "\(text)")
    }

    @Test(arguments: ["--gossip-mode push", "--gossip-mode pull", "--dissemination rumor"])
    func `the ending, the reach and the verdict agree`(options: String) throws {
        let faults = [
            "kill 30% at 0s", "kill 30% at 0.6s", "pause 20% at 0s", "cut 30%|* at 0s",
            "kill 50% at 0s for 1s", "partition majority at 0s",
        ]
        for (index, fault) in faults.enumerated() {
            for topology in ["line", "2D", "full"] {
                let given = "\(options) --topology \(topology) --node-count 12 --seed \(42 + index)"
                let report = Experiment(try scenario(given, fault: fault)).run()
                let (ending, comment) = (report.epidemic.ending, "\(given), \(fault)")
                #expect(ending != .limit, "\(comment)")
                #expect((ending == .converged) == report.isValid, "\(comment)")
                #expect((report.epidemic.reachedShare == 1) == report.isValid, "\(comment)")
            }
        }
    }

    @Test func `a run waits for a command that may end a fault`() throws {
        let line = try scenario("--topology line --time-limit 200")
        let ending = { (commands: String) in
            try Session(commandText: "engine=4 \(commands) end@300", in: line).history.run.report
                .epidemic.ending
        }
        #expect(try ending("kill n12@0 restart n12@30") == .converged)
        #expect(try ending("kill n12@0") == .unreachable)
    }

    @Test func `redundant copies in flight at the limit do not undo convergence`() throws {
        let options =
            "--topology total --node-count 30 --latency 3000 --latency-dist exponential "
            + "--until-converged --network ideal"
        let scenario = try ScenarioOptions.parse(
            reading: options.split(separator: " ").map(String.init)
        )
        .scenario()
        #expect(unwrapped(Experiment(scenario).run().text).contains("converged after 565 ms"))
    }

    // MARK: Explanations

    @Test func `an explanation does not miss the nodes that are down`() throws {
        let scenario = try scenario("--topology 3D --node-count 27", fault: "kill n0-n8 at 0s")
        let journey = Experiment(scenario).journey(of: ValueID(0))
        let text = unwrapped(Explanation(scenario: scenario, journey: journey).text)
        #expect(text.contains("9 nodes do not count") && !text.contains("missing"), "\(text)")
    }

    @Test func `push-sum is not explained as anti-entropy`() throws {
        let options = "--dissemination push-sum --node-count 9 --time-limit 3 --rate 2"
        let scenario = try ScenarioOptions.parse(
            reading: options.split(separator: " ").map(String.init)
        )
        .scenario()
        let journey = Experiment(scenario).journey(of: ValueID(0))
        let text = unwrapped(Explanation(scenario: scenario, journey: journey).text)
        #expect(text.contains("all by push-sum") && !text.contains("anti-entropy"), "\(text)")
    }
}
