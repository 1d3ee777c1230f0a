import Engine
import Foundation
import JSON
import Search
import Synchronization
import TestSupport
import Testing

@testable import Formats
@testable import GossipLab

@Suite struct RaceTests {
    private static let short = ["--time-limit", "1", "--node-count", "9"]

    private static func race(_ a: String, _ b: String, _ common: [String] = []) throws -> RacePlan {
        try RacePlan(arguments: [a, b] + short + common, seedCount: 4)
    }

    @Test func `a flag both ways makes two contenders, and large values are judged by bytes`()
        throws
    {
        let options = "--idontwant --no-idontwant --preset ethereum --node-count 30 --time-limit 12"
        let race = try RacePlan(
            arguments: options.split(separator: " ").map(String.init), seedCount: 3)
        let report = race.run { _ in true }
        #expect(report.verdictText.hasPrefix("idontwant wins: it needs "), "\(report.verdictText)")
        #expect(report.verdictText.contains("% fewer bytes"))
        for start in ["mean delivery, ms ", "duplicates per node ", "by kind B    push "] {
            #expect(report.text.contains("\n" + start))
        }
    }

    @Test func aScenarioIsTheSameByNameByOptionsAndFromAFile() throws {
        let byName = try Self.race("blog-heap", "grid")
        let byOptions = try Self.race("--preset blog-heap", "--topology 'grid'")
        #expect(byName.a.scenario == byOptions.a.scenario)
        #expect(byName.b.scenario == byOptions.b.scenario)
        var scenario = byName.a.scenario
        scenario.seed = 7
        let report = Experiment(scenario).run()
        let texts = [
            report.json.prettyDescription, report.json.description,
            NDJSONTrace(scenario).header + "{\"at-us\":0}\nno JSON",
        ]
        for text in texts {
            let file = try TemporaryFile(text)
            defer { file.remove() }
            let fromFile = try Self.race(file.path, "grid")
            #expect(fromFile.a.scenario == byName.a.scenario)
            #expect(fromFile.run { _ in true }.heats == byName.run { _ in true }.heats)
        }
    }

    @Test func aSessionWhoseCommandsChangedTheClusterIsRefused() throws {
        var history = RunHistory(Scenario())
        history.advance(to: .zero + .seconds(1))
        history.apply(.change(.topology(.heap)))
        let session = Session(
            scenario: Scenario(), entries: history.entries, end: history.end,
            digest: history.run.digest)
        let file = try TemporaryFile(session.json(with: history.run.report).prettyDescription)
        defer { file.remove() }
        #expect {
            try Self.race(file.path, "tree4")
        } throws: { "\($0)".contains("would leave out the session's commands") }
    }

    @Test func ofASessionOnlyTheScenarioRaces() throws {
        var scenario = Scenario()
        scenario.workload.timeLimit = nil
        var history = RunHistory(scenario)
        history.advance(to: .zero + .seconds(1))
        history.apply(.broadcast(at: NodeID(3)))
        let session = Session(
            scenario: scenario, entries: history.entries, end: history.end,
            digest: history.run.digest)
        let file = try TemporaryFile(session.json(with: history.run.report).prettyDescription)
        defer { file.remove() }
        let race = try Self.race(file.path, "tree4")
        #expect(race.a.scenario.topology == .grid)
        #expect(race.a.scenario.workload.timeLimit == .seconds(1))
        #expect {
            try Contenders([file.path, "heap"], program: "race")
        } throws: { error in
            "\(error)".contains("'--time-limit' none and 20")
                && "\(error)".contains("'--time-limit 20'")
        }
        #expect {
            try Contenders([file.path, file.path.appending(" ")], program: "race")
        } throws: { "\($0)".contains("is not a contender") }
        let own = try TemporaryFile(
            session.json(with: history.run.report).prettyDescription.replacing("grid", with: "ring")
        )
        defer { own.remove() }
        #expect {
            try Contenders([file.path, own.path], program: "race")
        } throws: { "\($0)".contains("give one for both") }
        let endless = try Contenders(
            [file.path, own.path], program: "race", isInteractive: true)
        #expect(endless.scenarios.allSatisfy { $0.workload.timeLimit == nil })
    }

    @Test func aContendersOwnOptionsGoBeforeThoseForBothAndTheseBeforeThePreset() throws {
        let common = ["--preset", "maelstrom-grid", "--batch-interval", "70ms", "--loss", "0.5"]
        let race = try Self.race(
            "blog-heap-batched", "--batch-interval 20ms --no-send-empty-batches --loss=0.25",
            common)
        #expect(race.a.scenario.topology == .heap)
        #expect(
            race.a.scenario.broadcastProtocol.batching
                == .every(.milliseconds(70), sendsEmpty: true))
        #expect(race.a.scenario.network.loss == 0.5)
        #expect(race.b.scenario.topology == .grid)
        #expect(
            race.b.scenario.broadcastProtocol.batching
                == .every(.milliseconds(20), sendsEmpty: false))
        #expect(race.b.scenario.network.loss == 0.25)
    }

    @Test func faultsOfBothAndItsOwnAddUp() throws {
        let race = try Self.race(
            "grid", "--fault 'kill n3 at 500ms'", ["--fault", "cut n1|* at 200ms"])
        #expect(race.a.scenario.faults.map(\.description) == ["cut n1|* at 200ms"])
        #expect(race.b.scenario.faults.count == 2)
    }

    @Test func theRunsAreThoseOfEachScenarioAlone() throws {
        let race = try Self.race("grid", "heap", ["--loss", "0.02", "--seed", "9"])
        let report = race.run { _ in true }
        #expect(report.heats.map(\.seed) == [9, 10, 11, 12])
        #expect(!report.isPartial)
        for heat in report.heats {
            for side in RaceReport.Side.allCases {
                var scenario = report[side].scenario
                scenario.seed = heat.seed
                #expect(heat[side] == RunOutcome(Experiment(scenario).run()))
            }
        }
    }

    @Test func swappingTheTwoMirrorsTheMetrics() throws {
        let there = try Self.race("grid", "heap").run { _ in true }
        let back = try Self.race("heap", "grid").run { _ in true }
        #expect(there.heats == back.heats.map { RaceReport.Heat(a: $0.b, b: $0.a) })
        #expect(there.verdict.winner == back.verdict.winner?.other)
        #expect(there.verdictText == back.verdictText)
    }

    @Test func anEndedRaceHasTheSeedsThatBothFinished() throws {
        let race = try RacePlan(
            arguments: ["grid", "heap", "--time-limit", "1"], seedCount: 50)
        let report = race.run { progress in progress().finishedCount < 5 }
        #expect(report.isPartial && report.heats.count < 10)
        let whole = try RacePlan(
            arguments: ["grid", "heap", "--time-limit", "1"], seedCount: 6
        ).run { _ in true }
        #expect(report.heats.allSatisfy { $0.seed >= 48 || whole.heats.contains($0) })
        #expect(report.text.contains("PARTIAL      ended after \(report.heats.count) of 50 seeds"))
        #expect(report.json.value(at: "partial") == true)
    }

    static let names: [([String], [String])] = [
        (["grid", "blog-heap"], ["grid", "blog-heap"]),
        (
            ["grid", "--topology tree4 --batch-interval 50ms"], ["grid", "tree4 50ms"]
        ),
        (["--loss 0.1", "--loss 0.2"], ["loss 0.1", "loss 0.2"]),
        (
            [
                "heap",
                "--dissemination infect-and-die --batch-interval 50ms --gossip-mode push-pull",
            ], ["heap", "B"]
        ),
    ]

    @Test(arguments: names)
    func aContenderIsCalledByItsNameOrByWhatTellsItFromTheOther(
        words: [String], names: [String]
    ) throws {
        let race = try Self.race(words[0], words[1])
        #expect([race.a.name, race.b.name] == names)
    }
}

/// A race of two.
extension RacePlan {
    var a: RaceReport.Contender { contenders[0] }
    var b: RaceReport.Contender { contenders[1] }

    func run(while isWanted: @escaping @Sendable (() -> RunPool.Progress) -> Bool) -> RaceReport {
        runPairs(while: isWanted)[0]
    }
}
