import ArgumentParser
import Engine
import Formats
import TestSupport
import Testing

@testable import GossipTUI

/// The command that repeats a run.
struct ShortCommandTests {
    /// Returns the run that `command` repeats.
    private func repeated(_ command: String) throws -> ClusterRun {
        let words = try command.shellWords()
        #expect(words.first == "gossip-tui")
        let index = try #require(words.firstIndex(of: "--do"))
        let options = try ScenarioOptions.parse(reading: Array(words[1..<index]))
        let session = try SessionOptions.parse(Array(words[index...])).session(with: options)
        return ClusterRun(try #require(session))
    }

    @Test func tenActionsFitIntoAMessageThatRepeatsThemToTheBit() throws {
        var player = Player(ClusterRun(Scenario.dashboardBase))
        let actions: [Action] = [
            .cluster(.cutInHalves), .cluster(.heal), .cluster(.nextTopology),
            .cluster(.nextTopology), .cluster(.broadcast(at: nil)),
            .cluster(.cycleBatchInterval),
            .cluster(.killOrRestart), .cluster(.killOrRestart), .cluster(.pauseOrResume),
            .cluster(.pauseOrResume),
        ]
        for (step, action) in actions.enumerated() {
            // A frame ends at any microsecond.
            let moment = Instant(microseconds: 1_217_483 + Int64(step) * 1_301_177)
            player.play(to: moment)
            player.model.perform(action)
        }
        player.play(to: .zero + .microseconds(15_123_456))
        let run = player.clusters.first
        let command = try #require(run.shortCommand())
        let defaults = "--rate 2 --gossip-mode push "
        #expect(command.contains(defaults) && command.count - defaults.count <= 300, "\(command)")
        // Some have a value that shows what they did.
        #expect(run.history.entries.count > actions.count + 1)
        #expect(try repeated(command).session.digest == run.session.digest, "\(command)")
    }

    @Test(arguments: 0..<(LongTests.areWanted ? 30 : 10))
    func aRunThatFitsIntoACommandIsRepeatedByIt(seed: Int) throws {
        var random = RandomStream(seed: UInt64(seed), purpose: .workload)
        var scenario = random.pick([
            Scenario.dashboardBase, .interactiveDefault, NamedScenario.maelstromGrid.scenario,
            NamedScenario.blogHeapBatched.scenario,
        ])
        scenario.seed = random.pick([42, 7])
        scenario.nodeCount = random.pick([25, 9])
        // More often than not, several events are due at the same time.
        if random.pick([true, true, false]) { scenario.network.delivery = .ideal }
        var run = ClusterRun(scenario)
        for _ in 0..<4 {
            run.advance(to: run.now + .microseconds(Int64(random.integer(below: 900_000))))
            // Single steps end between two events of the same instant.
            for _ in 0..<random.integer(below: 4) {
                _ = run.advance(to: Waypoint(milestone: .single(.event), limit: .distantFuture)) {
                    _ in
                    true
                }
            }
            let line = TypedLine.random(nodeCount: scenario.nodeCount, &random)
            guard
                case .cluster(.commands(let commands))? = try? TypedCommand.action(
                    in: line.text, over: run.scenario)
            else { continue }
            for command in commands { run.apply(command) }
        }
        // Without this, the last step may have ended between two events of the same time.
        if random.pick([true, false]) { run.advance(to: run.now) }
        guard let command = run.shortCommand() else {
            let text = try #require(run.session.arguments).joined(separator: " ")
            var later = run
            later.advance(to: run.now)
            #expect(text.count > 180 || later.session.end != run.session.end)
            return
        }
        #expect(try repeated(command).session.digest == run.session.digest, "\(command)")
    }

    @Test func aSceneOfALessonNeedsAFile() {
        var run = ClusterRun(Intro.wave)
        run.advance(to: .zero + .seconds(7))
        #expect(run.shortCommand() == nil && !run.hasUserCommands)
        run.apply(.heal)
        #expect(run.hasUserCommands)
    }

    @Test(arguments: [
        ("heap", "'heap' has no time"), ("heap@2 ring@1", "in the order of their times"),
        ("heap@2 end@3 ring@4", "after the end"), ("dance@2", "no command 'dance'"),
        ("heap@soon", "after 'heap', expected a time"), ("kill n99@1", "n0 to n24"),
    ])
    func whatIsWrongWithCommandsIsSaid(text: String, reason: String) throws {
        let options = try SessionOptions.parse(["--do", text])
        #expect {
            try options.session(with: ScenarioOptions.parse(reading: []))
        } throws: { error in
            "\(error)".contains(reason)
        }
    }

    @Test func aLineMayBeSeveralCommands() throws {
        let options = try SessionOptions.parse(
            ["--do", "kill n3@1", "restart@2", "tree4 batch-interval 50ms@3"])
        let session = try #require(try options.session(with: .parse([]), defaults: .dashboardBase))
        #expect(session.entries.count == 1 + 1 + 25 + 2)
        #expect(session.history.run.currentScenario.topology == .tree4)
    }

    @Test func timesMayBeWrittenAsThoseOfFaults() throws {
        let texts = ["cut n0-n4|n5-n24 at 3.2s heal @ 5s", "cut n0-n4|n5-n24@3.2 heal@5"]
        let sessions = try texts.map {
            try SessionOptions.parse(["--do", $0]).session(
                with: .parse([]), defaults: .dashboardBase)
        }
        #expect(sessions[0] == sessions[1])
        #expect(sessions[0]?.end == nil && sessions[0]?.entries.count == 3)
    }
}
