import Engine
import Formats
import Search
import Testing
import Text

@testable import GossipLab

/// Questions for settings, and their answers.
struct AdviceTests {
    private static func question(
        _ arguments: [String], _ goals: [String], under: String? = nil
    ) throws -> AdviceQuestion {
        try AdviceQuestion(
            arguments: ["--time-limit", "3"] + arguments, under: under,
            goals: goals.flatMap(GoalText.parse),
            cost: Quantity(.messagesPerOperation), seedCount: 2)
    }

    private static func answer(
        _ arguments: [String], _ goals: [String], under: String? = nil
    ) throws -> String {
        let question = try question(arguments, goals, under: under)
        return try AdviceReport(answering: question, with: RunCache { _ in true }).text(
            isUTF8: false)
    }

    @Test func `a protocol without an interval is referred to the sweep`() {
        let error = #expect(throws: (any Error).self) {
            try Self.question(["--dissemination", "gossipsub"], ["p99 <= 1s"])
        }
        #expect("\(error, default: "")".contains("compare its settings with 'gossip-lab sweep'"))
    }

    @Test func `the answer has the names of the user's system, and fits on a screen`() throws {
        let text = try Self.answer(["--node-count", "20"], ["p99 <= 300ms"])
        for words in [
            "99 % of the values are at all nodes within 300 ms", "ANSWER       gossip_interval",
            "gossip_nodes", "Consul       gossip_lan = { gossip_interval = \"",
            "Mimir, Loki  -memberlist.gossip-interval=", "Alertmanager ",
            "(with up to 7 --cluster.peer options",
            "Nomad        does not meet the goal (", "repeat       gossip-lab run --runs 2 ",
        ] {
            #expect(text.contains(words), "\(text)")
        }
        #expect(text.hasPrefix("goal "))
        #expect(text.split(separator: "\n").count <= 27)
    }

    @Test func `defaults that suffice are the answer`() throws {
        let text = try Self.answer(["--node-count", "5"], ["median <= 20s"])
        #expect(text.hasPrefix("Keep the defaults: they suffice in 2 of 2 runs.\n"), "\(text)")
        #expect(text.contains("ANSWER       gossip_interval 200ms, gossip_nodes 3"))
        for name in ["Consul", "Mimir, Loki", "Alertmanager", "Nomad"] {
            #expect(text.contains(name.padded(to: 12) + " keep the defaults (median "))
        }
        #expect(!text.contains("gossip_lan"))
    }

    @Test func `a given setting stays, and is in the lines of the programs that have it`() throws {
        let text = try Self.answer(
            ["--node-count", "5", "--batch-interval", "100ms"], ["median <= 20s"])
        #expect(
            text.hasPrefix("Keep these settings in Consul, Mimir, Loki, Alertmanager: they"),
            "\(text)")
        #expect(text.contains("Consul       gossip_lan = { gossip_interval = \"100ms\" }\n"))
        #expect(text.contains("Mimir, Loki  -memberlist.gossip-interval=100ms\n"))
        #expect(text.contains("Alertmanager --cluster.gossip-interval=100ms\n"))
        #expect(text.contains("Nomad        keep the defaults"))
    }

    @Test func `a given setting that is too slow does not hide the defaults`() throws {
        let text = try Self.answer(
            ["--node-count", "5", "--batch-interval", "20s"], ["median <= 500ms"])
        #expect(text.contains("NONE         no settings meet the goal."), "\(text)")
        #expect(text.contains("Mimir, Loki  none of its settings meet the goal with your settings"))
        #expect(text.contains("Nomad        keep the defaults"))
    }

    @Test func `what is given stays, and a list restricts the choice`() throws {
        let text = try Self.answer(
            [
                "--node-count", "9", "--dissemination", "infect-and-die", "--dissemination-fanout",
                "4", "--batch-interval", "50ms,100ms",
            ], ["median <= 2s"])
        #expect(text.contains("ANSWER       batch-interval 100ms, dissemination-fanout 4"))
        #expect(!text.contains("200ms"))
    }

    @Test func `every condition counts`() throws {
        let question = try Self.question(
            ["--node-count", "5,9", "--latency", "1,20"], ["max <= 5s"], under: "pause")
        #expect(question.conditionScenarios.map(\.nodeCount) == [5, 5, 9, 9, 5, 5, 9, 9])
        #expect(
            question.conditionScenarios.map { $0.nemesis.families.count } == [
                0, 0, 0, 0, 1, 1, 1, 1,
            ])
    }

    @Test func `failure detection is answered in the same format`() throws {
        let text = try Self.answer(
            ["--node-count", "8"], ["detect <= 20s", "false-deaths <= 0"], under: "pause")
        #expect(text.hasPrefix("Keep the defaults of Consul, Alertmanager: they"), "\(text)")
        #expect(text.contains("ANSWER       probe_interval 1s, suspicion_mult 4\n"))
        #expect(text.contains(/0 false-deaths, 2.00 packets.s\n +meets all goals in 2 of 2 runs\n/))
        #expect(text.contains("Alertmanager keep the defaults (detect "))
    }

    @Test func `no headline keeps defaults that no program has`() throws {
        let text = try Self.answer(["--node-count", "8", "--tcp"], ["detect <= 12s"])
        #expect(!text.lowercased().contains("keep"), "\(text)")
        #expect(text.contains("Mimir, Loki  does not meet the goal (detect "))
    }

    @Test func `an answer names the time-out that goes with its probe interval`() throws {
        let text = try Self.answer(["--node-count", "8"], ["detect <= 2s"])
        #expect(text.contains(/ANSWER +probe_interval 200ms, .*, probe_timeout 100ms/), "\(text)")
    }

    @Test func `Alertmanager has no line for changes that it does not gossip`() throws {
        let text = try Self.answer(["--node-count", "5", "--value-size", "800"], ["median <= 20s"])
        #expect(text.hasPrefix("Keep the defaults of Consul, Mimir, Loki, Nomad:"), "\(text)")
        #expect(text.contains("Alertmanager not simulated: "))
    }

    @Test func `for failure detection, lists mean what they mean elsewhere`() throws {
        let question = try Self.question(
            ["--node-count", "5,9", "--probe-interval", "2s,5s"], ["detect <= 9s"])
        #expect(question.conditionScenarios.map(\.nodeCount) == [5, 9])
        #expect(question.search.space.period.values == ["2s", "5s"])
    }

    @Test func `a goal may be any condition of a lesson`() throws {
        let goal = "diameter <= 2 and unreached = 0 and reached-share at 2 > 50%"
        let text = try Self.answer(["--topology", "ring,star", "--node-count", "9"], [goal])
        #expect(
            text.contains("topology star") && text.contains("2 diameter, 0 unreached"), "\(text)")
    }

    @Test func `an impossible goal has a nearest answer`() throws {
        let text = try Self.answer(["--topology", "ring", "--node-count", "9"], ["max <= 1ms"])
        #expect(text.contains("NONE         no settings meet the goal. Nearest: batch-interval"))
        #expect(text.contains("Nothing repairs losses here"))
    }

    @Test(arguments: [
        ("p99 <= 1s", 1_000.0), ("p99<250ms", 250), ("near-max <= 2.5s", 2_500),
        ("msgs/op <= 20", 20), (" median  <=  10ms ", 10),
    ])
    func `goals are read as people write them`(text: String, limit: Double) throws {
        #expect(try GoalText.parse(text).map(\.upperLimit) == [limit])
    }

    @Test(arguments: [
        ("p98 <= 1s", "did you mean 'p9"), ("p99 <= 1", "with its unit, as in 'p99 <= 800ms'"),
        ("p99", "as in 'max <= 800ms'"), ("msgs/op <= many", "no metric 'many'"),
        ("", "as in 'p99 <= 1s'"), ("p99 <= -1s", "must end with a value"),
        ("max of a <= 1s", "must be 'max' or 'max at 1.5'"),
    ])
    func `a wrong goal says what would be right`(text: String, reason: String) {
        let error = #expect(throws: (any Error).self) { try GoalText.parse(text) }
        #expect("\(error.map { "\($0)" } ?? "")".contains(reason))
    }
}
