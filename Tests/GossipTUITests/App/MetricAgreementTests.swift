import Drawing
import Engine
import Formats
import Lessons
import TestSupport
import Testing
import Text

@testable import GossipTUI

/// The dashboard, a race, a report, a goal and a lesson give the same number for the same name.
struct MetricAgreementTests {
    private static let seeds = 0..<(LongTests.areWanted ? 150 : 10)

    /// Returns the options of a random scenario that ends after 5 s.
    private static func options(seed: Int) -> String {
        var random = RandomStream(seed: UInt64(seed), purpose: .network)
        let choices = [
            ["grid", "heap", "ring", "tree3", "small-world"].map { "--topology \($0)" },
            [9, 12, 16].map { "--node-count \($0)" }, [4, 40].map { "--rate \($0)" },
            ["", "--latency 30 --latency-dist exponential", "--network ideal"],
            [
                "", "", "--batch-interval 50ms", "--batch-interval 100ms --send-empty-batches",
                "--gossip-mode push --gossip-interval 300ms", "--dissemination plumtree",
                "--dissemination rumor", "--dissemination push-sum", "--dissemination memberlist",
                "--dissemination gossipsub --value-size 10kB --bandwidth 10Mbit",
            ],
            ["", "", "--loss 0.05", "--fault 'kill n3 at 1s'", "--fault 'cut n1|* at 1s for 1s'"],
        ]
        return choices.map { $0[random.integer(below: $0.count)] }.joined(separator: " ")
            + " --time-limit 3 --recovery 2s --seed \(seed)"
    }

    /// Returns the values of all metrics in a lesson that runs for `seconds`.
    private static func lesson(_ options: String, until seconds: Int) throws -> [Metric: Double] {
        let text = Metric.all.map { "{\($0.name)}" }.joined(separator: " ")
        let source = "# A\n## B\n```gossip\nscenario: \(options)\nuntil: \(seconds)\n```\n\(text)\n"
        let readings = try ChapterResult(Lesson(source, name: "a.md").chapters[0]).readings
        return Dictionary(uniqueKeysWithValues: readings.map { ($0.key.metric, $0.value) })
    }

    private static func scenario(_ options: String) throws -> Scenario {
        let source = "# A\n## B\n```gossip\nscenario: \(options)\n```\nText.\n"
        return try Lesson(source, name: "a.md").chapters[0].scenes[0].scenario
    }

    @Test(.needsOptimizedEngine, arguments: seeds)
    func `All agree at the end of a run`(seed: Int) throws {
        let options = Self.options(seed: seed)
        let scenario = try Self.scenario(options)
        let lesson = try Self.lesson(options, until: 30)
        let report = Experiment(scenario).run()
        let json = report.json
        let goals = try #require(Experiment(scenario).readings(of: Metric.all.map { Quantity($0) }))
        var player = Player(scenario)
        player.play(to: .zero + .seconds(30))
        var race = RaceLoadTest([scenario, scenario])
        race.advance { true }
        let (screen, contender) = (player.state.run.cluster.snapshot, race.snapshots[1])
        for metric in Metric.all {
            let comment: Comment = "\(metric.name) with \(options)"
            let expected = lesson[metric]
            #expect(goals[Quantity(metric)] == expected, comment)
            let others = [metric.value(in: report), screen[metric], contender[metric]]
            #expect(others.allSatisfy { $0 == nil || $0 == expected }, "\(others): \(comment)")
            guard !metric.jsonPath.isEmpty else { continue }
            #expect(metric.value(inReport: json) == expected, comment)
            #expect(metric.value(in: RunOutcome(report)) == expected, comment)
        }
        for metric in Self.shown { #expect(screen[metric] == lesson[metric], "\(options)") }
    }

    /// The metrics that the dashboard always has.
    private static let shown: [Metric] = [
        .latency(0.5), .latency(1), .messagesPerOperation, .messagesPerValue, .missing, .incomplete,
        .redundantShare, .meanDeliveryLatency, .deliveryLatency(0.95), .duplicatesPerNode,
    ]

    @Test(.needsOptimizedEngine, arguments: seeds)
    func `The screens show a lesson's numbers while values spread`(seed: Int) throws {
        let options = Self.options(seed: seed)
        let lesson = try Self.lesson(options, until: 2)
        var player = Player(try Self.scenario(options))
        player.play(to: .zero + .seconds(2))
        let snapshot = player.state.run.cluster.snapshot
        for metric in Self.shown {
            #expect(snapshot[metric] == lesson[metric], "\(metric.name) with \(options)")
        }
        guard snapshot.valueOnceSpread(.messagesPerValue) != nil,
            let cost = lesson[.messagesPerValue]
        else {
            return
        }
        var canvas = Canvas(columns: 80, rows: 14)
        let area = Rect(column: 0, row: 0, columns: 80, rows: 13)
        RaceTable(names: ["a", "b"], snapshots: [snapshot, snapshot]).draw(on: &canvas, in: area)
        TrafficCounter(snapshot: snapshot).draw(
            on: &canvas, in: Rect(column: 0, row: 13, columns: 80, rows: 1))
        let lines = canvas.text.split(separator: "\n", omittingEmptySubsequences: false)
        let row = lines.first { $0.hasPrefix("messages per value") }
        #expect(row?.contains(" \(cost.withTwoDecimals) ") == true, "\(options)")
        let number = cost < 10 ? ((cost * 10).rounded() / 10).grouped : cost.withNoDecimals
        let messages = number == "1" ? "1 message" : "\(number) messages"
        #expect(lines[13].contains(" \(messages) per value"), "\(options)")
    }
}
