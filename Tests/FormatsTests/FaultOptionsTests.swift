import ArgumentParser
import Engine
import TestSupport
import Testing

@testable import Formats

@Suite struct FaultOptionsTests {
    /// Returns the faults of the scenario that `options` and a `--fault` for each of `texts`
    /// describe.
    private static func faults(
        _ texts: [String], _ options: String = "", base: Scenario = Scenario(),
        knowsNodeCount: Bool = true
    ) throws -> [String] {
        let arguments =
            options.split(separator: " ").map(String.init) + texts.flatMap { ["--fault", $0] }
        return try ScenarioOptions.parse(reading: arguments)
            .scenario(base: base, knowsNodeCount: knowsNodeCount).faults.map(\.description)
    }

    @Test func faultsAreInTheOrderOfStart() throws {
        #expect(
            try Self.faults(["kill n1 at 9s", "cut n3|* at 2s for 4s", "pause n1 at 9s"])
                == ["cut n3|* at 2s for 4s", "kill n1 at 9s", "pause n1 at 9s"])
    }

    /// The texts of several `--fault` options, and the faults that they describe together.
    static let schedules: [([String], [String])] = [
        (["cut n3|* at 2s", "heal n3|* at 6s"], ["cut n3|* at 2s for 4s"]),
        (["heal *|n3 at 6s", "cut n3|* at 2s"], ["cut n3|* at 2s for 4s"]),
        (
            ["cut n3|* at 2s", "cut n4|* at 3s", "heal n3|* at 6s"],
            ["cut n3|* at 2s for 4s", "cut n4|* at 3s"]
        ),
        (
            ["cut n3|* at 1s", "loss 0.5 n3|* at 2s", "clog 1s n3>* at 3s", "heal n3|* at 6s"],
            ["cut n3|* at 1s for 5s", "loss 0.5 n3|* at 2s for 4s", "clog 1s n3>* at 3s"]
        ),
        (
            [
                "partition one at 1s", "duplicate 1 n0>n1 at 2s", "clog 1s *|* at 3s for 9s",
                "kill one at 3s", "heal at 6s",
            ],
            [
                "partition one at 1s for 5s", "duplicate 1.0 n0>n1 at 2s for 4s",
                "clog 1s *|* at 3s for 9s", "kill one at 3s",
            ]
        ),
        (
            ["cut n3|* at 2s", "heal at 6s", "cut n3|* at 6s", "heal n3|* at 7s"],
            ["cut n3|* at 2s for 4s", "cut n3|* at 6s for 1s"]
        ),
        (
            ["kill one at 2s", "kill n3 at 3s", "pause n3 at 4s", "restart n3 at 6s"],
            ["kill one at 2s", "kill n3 at 3s for 3s", "pause n3 at 4s"]
        ),
        (
            [
                "kill one at 2s", "kill one at 3s", "restart at 6s", "pause n3 at 4s",
                "resume at 5s",
            ],
            ["kill one at 2s for 4s", "kill one at 3s for 3s", "pause n3 at 4s for 1s"]
        ),
    ]

    @Test(arguments: schedules)
    func endsEndWhatIsOpenThen(texts: [String], faults: [String]) throws {
        #expect(try Self.faults(texts) == faults)
    }

    /// Other options, the texts of wrong `--fault` options, and words that the error must contain.
    static let wrong: [(String, [String], [String])] = [
        ("", ["cut n30|* at 2s"], ["'cut n30|* at 2s'", "n30", "'--node-count 25'", "n0 to n24"]),
        ("", ["kill n3 at 2s", "restart n99 at 3s"], ["'restart n99 at 3s'", "n99", "n0 to n24"]),
        ("", ["pause * at 2s", "resume n20-n25 at 3s"], ["n25", "n0 to n24"]),
        ("", ["cut *|* at 2s", "heal n0|n25 at 3s"], ["n25", "n0 to n24"]),
        ("--node-count 3", ["loss 0.5 n0>n2-n4 at 2s"], ["n3", "'--node-count 3'", "n0 to n2"]),
        ("--node-count 1", ["kill n1 at 2s"], ["n1", "the only node is n0"]),
        ("--preset blog-fault-tolerant", ["pause n5 at 2s"], ["n5", "n0 to n4"]),
        ("", ["cut n3|n3 at 2s"], ["'cut n3|n3 at 2s'", "no link", "'n3|*'"]),
        ("--node-count 1", ["clog 1s *|* at 2s"], ["one node has none", "--node-count"]),
        ("--node-count 3", ["kill minority-third at 2s"], ["affects no node", "4 or more"]),
        ("--node-count 1", ["pause minority at 2s"], ["affects no node", "2 or more"]),
        ("--node-count 3", ["partition minority-third at 2s"], ["cuts no link", "4 or more"]),
        ("--node-count 2", ["partition majorities-ring at 2s"], ["cuts no link", "3 or more"]),
        ("--node-count 1", ["partition one at 2s"], ["cuts no link", "2 or more"]),
        ("--node-count 5001", ["partition majorities-ring at 2s"], ["at most 5000"]),
        (
            "", ["cut n3|* at 20s"],
            ["begins too late", "at 20s", "begin earlier", "'--time-limit'"]
        ),
        ("--time-limit 5", ["kill one at 4s for 2s"], ["ends", "at 5s", "leave out its end"]),
        ("", ["kill one at 4s", "restart at 21s"], ["'restart at 21s'", "leave it out"]),
        (
            "", ["heal n3|* at 6s"],
            ["'heal n3|* at 6s' ends nothing", "no cut, partition, loss", "at 6s", "leave it out"]
        ),
        ("", ["cut n3|* at 2s for 2s", "heal n3|* at 6s"], ["ends nothing", "without 'for'"]),
        ("", ["cut n3|* at 6s", "heal n3|* at 6s"], ["ends nothing", "no cut"]),
        ("", ["cut n3|* at 2s", "heal at 6s", "heal at 7s"], ["'heal at 7s' ends nothing"]),
        (
            "", ["cut n3|* at 2s", "partition one at 3s", "heal n4|* at 6s"],
            ["'heal n4|* at 6s' ends nothing", "by 'heal n3|* at 6s' or 'heal at 6s'"]
        ),
        ("", ["cut n3>* at 2s", "heal *>n3 at 6s"], ["ends nothing", "'heal n3>* at 6s'"]),
        ("", ["pause n3 at 2s", "restart n3 at 6s"], ["ends nothing", "no kill without an end"]),
        ("", ["kill n3 at 2s", "restart n4 at 6s"], ["ends nothing", "'restart n3 at 6s'"]),
        ("", ["kill n3 at 2s", "heal at 6s"], ["ends nothing", "by 'restart n3 at 6s'"]),
        ("", ["kill one at 2s", "resume at 6s"], ["ends nothing", "no pause without an end"]),
    ]

    @Test func theSameFaultMayBeInForceTwice() throws {
        let texts = ["loss 0.5 n3>n4 at 2s", "loss 0.5 n3>n4 at 2s for 4s"]
        #expect(try Self.faults(texts, "") == texts)
    }

    @Test(arguments: LongTests.sample(wrong, oneIn: 2))
    func whatCannotHappenIsRefused(
        options: String, texts: [String], parts: [String]
    ) throws {
        let error = try #require(throws: (any Error).self) { try Self.faults(texts, options) }
        let message = ScenarioOptions.message(for: error)
        #expect(message.contains("--fault '"), "\(message)")
        for part in parts { #expect(message.contains(part), "\(message)") }
    }

    @Test(arguments: UInt64(0)..<8)
    func anEndUndoesItsFaultWhereItsNodesAre(seed: UInt64) throws {
        var random = RandomStream(seed: seed, purpose: .faults)
        for _ in 0..<5 {
            let nodeCount = 4 + random.integer(below: 30)
            let fault = RandomFaults.fault(nodeCount: nodeCount, &random)
            let end = "\(FaultEnd(of: fault)) at 2s"
            let faults = try Self.faults(["\(fault) at 1s", end], "--node-count \(nodeCount)")
            #expect(faults == ["\(fault) at 1s for 1s"], "seed \(seed)")
            guard let highest = end.matches(of: /n(\d+)/).compactMap({ Int($0.output.1) }).max(),
                highest > 0
            else { continue }
            let error = try #require(throws: (any Error).self, "seed \(seed): \(end)") {
                try FaultBounds(nodeCount: highest, timeLimit: nil)
                    .check(FaultStatement(end, nodes: NodeResolver(Scenario())))
            }
            #expect("\(error)".contains("n\(highest)"), "seed \(seed): \(error)")
        }
    }

    @Test func whatFollowsItsLikeOrHasRoomBesideItIsFine() throws {
        let fine: [(String, [String])] = [
            ("", ["cut n3|* at 2s for 4s", "cut n3|* at 6s"]),
            ("", ["cut n3>* at 2s", "cut *>n3 at 2s"]),
            ("", ["loss 0.5 *|* at 2s", "loss 0.4 *|* at 2s"]),
            ("", ["kill one at 2s", "kill one at 2s"]),
            ("", ["partition one at 2s", "partition one at 3s"]),
            ("", ["kill n3 at 2s", "pause n3 at 2s"]),
            ("--time-limit 5", ["kill one at 4.999s for 1ms"]),
            ("--node-count 4", ["kill minority-third at 2s", "partition minority-third at 2s"]),
            ("--node-count 2", ["cut n0>n1 at 2s", "partition majority at 2s"]),
            ("--node-count 1", ["kill one at 2s", "pause majority at 2s"]),
            ("--node-count 5000", ["partition majorities-ring at 2s"]),
        ]
        for (options, texts) in fine {
            #expect(try Self.faults(texts, options).count == texts.count)
        }
    }

    @Test func whereClientsNeverStopAFaultMayBeginAtAnyTime() throws {
        var endless = Scenario()
        endless.workload.timeLimit = nil
        #expect(try Self.faults(["kill n3 at 1000000s for 5s"], base: endless).count == 1)
    }

    @Test(arguments: [("--node-count 20", "n0 to n19"), ("--time-limit 2", "at 2s")])
    func aScenariosOwnFaultsAreHeldAgainstWhatChangesIt(options: String, part: String) throws {
        var base = Scenario()
        base.faults = [
            ScheduledFault(.kill(.nodes(.nodes(NodeSet([NodeID(20)])))), from: .seconds(3))
        ]
        let error = try #require(throws: (any Error).self) {
            try Self.faults([], options, base: base)
        }
        let message = ScenarioOptions.message(for: error)
        #expect(
            message.contains("--fault 'kill n20 at 3s'") && message.contains(part), "\(message)")
        #expect(try Self.faults([], "--node-count 21 --time-limit 4", base: base).count == 1)
        #expect(try Self.faults([], options, base: base, knowsNodeCount: false).count == 1)
    }

    @Test func aNodeUnderMaelstromTakesAnyClustersFaults() throws {
        let texts = ["cut n300|* at 90s", "kill minority-third at 2s"]
        #expect(try Self.faults(texts, "--node-count 3", knowsNodeCount: false).count == 2)
        #expect(throws: (any Error).self) { try Self.faults(["heal at 2s"], knowsNodeCount: false) }
    }

    @Test func faultsStandInTheOptionsAsAList() throws {
        let scenario = try ScenarioOptions.parse(
            reading: [
                "--fault", "kill n1 at 3s", "--fault", "heal at 4s", "--fault", "cut n1|* at 2s",
            ]
        ).scenario()
        let options = Dictionary(
            uniqueKeysWithValues: scenario.settingValues.map { ($0.name, $0.value) })
        #expect(options["fault"] == .texts(["cut n1|* at 2s for 2s", "kill n1 at 3s"]))
        #expect(options["nemesis-interval"] == .absent)
        #expect(
            scenario.arguments
                == ["--fault", "cut n1|* at 2s for 2s", "--fault", "kill n1 at 3s", "--seed", "42"])
    }
}
