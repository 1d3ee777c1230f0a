import Engine
import Testing

@testable import Formats

/// The commands of `--do` as a part of a scenario.
@Suite struct ScriptTests {
    private func session(_ line: String, _ options: [String] = []) throws -> Session {
        try Session(
            commandText: line, in: GivenSettings(arguments: options).scenario(base: .dashboardBase))
    }

    @Test(
        "a script with another seed has the commands of the line with that seed",
        arguments: [
            ("kill 30%@1 restart 10%@2 restart@3", []), ("pause 50%@1 resume 20%@2 resume@3", []),
            ("cut 20%|*@1 loss 0.5 n1>40%@1 heal 20%|*@2", []),
            ("cut 4%|n1@1", ["--node-count", "2"]),
            ("unlink n0 n1@1 link n0 n1@2", ["--topology", "small-world:4:0.5"]),
            ("heal@1", ["--protocol", "rumor", "--fault", "kill 50% at 0s"]),
        ])
    func reseeding(line: String, options: [String]) throws {
        let line = line + " end@4"
        let first = try session(line, options).scenarioWithCommandsAsScript()
        #expect(first.script?.lines.joined(separator: " ") == line)

        var variants: Set<[ClusterCommand]> = []
        for seed in UInt64(1)...8 {
            let single = try session(line, options + ["--seed", "\(seed)"])
            let commands = first.seeded(seed).scriptedCommands.map(\.command)
            #expect(try single.scenarioWithCommandsAsScript() == first.seeded(seed))
            #expect(commands == single.entries.map(\.command))
            variants.insert(commands)
        }
        #expect(variants.count > 1)
    }

    @Test(
        "equal commands have one text, whatever the cluster",
        arguments: [[], ["--node-count", "100"], ["--loss", "0.1"], ["--protocol", "hub"]])
    func spelling(options: [String]) throws {
        let line = "kill random 30% at 1s, restart all@2000ms loss 10%@3 resume n1,n2@3 end@4"
        #expect(
            try session(line, options).scenarioWithCommandsAsScript().script?.lines
                == ["kill 30%@1", "restart@2", "loss 0.1@3", "resume n1-n2@3", "end@4"])
    }

    @Test("the dashboard prints one restart for all nodes")
    func printedRestart() throws {
        let typed = try session("kill n3@1 restart@2 resume n0@3")
        let recorded = Session(scenario: typed.scenario, entries: typed.entries)
        #expect(recorded.timedLines == ["kill n3@1", "restart@2", "resume n0@3"])
    }
}
