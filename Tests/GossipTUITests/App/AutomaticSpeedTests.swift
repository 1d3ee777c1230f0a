import Drawing
import Engine
import Formats
import Testing

@testable import GossipTUI

/// Values at a fixed interval: the speed, and the words for the quiet times.
@Suite struct AutomaticSpeedTests {
    private func player() -> Player {
        var scenario = NamedScenario.ethereum.scenario
        scenario.nodeCount = 25
        var player = Player(scenario, columns: 80, rows: 24)
        player.state.preferences.hasAutomaticSpeed = true
        // A frame is never cut short.
        let instant = ContinuousClock.now
        player.model.wallClock = WallClock { instant }
        return player
    }

    /// Plays frames of 100 ms up to `seconds`, and returns the state after each.
    private func play(_ player: inout Player, to seconds: Int64) -> [DashboardState] {
        var states: [DashboardState] = []
        while player.now < .zero + .seconds(seconds), states.count < 1_000 {
            player.model.advancePlayback(by: .milliseconds(100), since: player.now)
            player.model.updateState()
            states.append(player.state)
        }
        return states
    }

    @Test func `Each value spreads in slow motion from its start, and the rest is real time`() {
        var player = player()
        let states = play(&player, to: 13)
        for value in [ValueID(0), ValueID(1)] {
            let spreading = states.filter {
                $0.run.cluster.snapshot.spread(of: value)?.holderCount ?? 25 < 25
            }
            #expect(spreading.count > 20)
            #expect(spreading.first?.run.cluster.snapshot.spread(of: value)?.holderCount == 1)
            #expect(
                spreading.allSatisfy {
                    $0.run.clock.speed.label == "x0.1" && $0.run.selection.focus == value
                })
        }
        #expect(states.count < 220 && player.state.run.clock.speed == .realTime)
    }

    @Test func `A speed that the user chooses stays`() {
        var player = player()
        _ = play(&player, to: 1)
        player.press("+")
        let labels = play(&player, to: 7).map(\.run.clock.speed.label)
        #expect(Set(labels) == ["x2"])
    }

    @Test func `An endless run has no value during its warm-up`() {
        var scenario = Scenario.interactiveDefault
        scenario.workload.warmUp = .seconds(2)
        var player = Player(scenario)
        player.play(to: .zero + .seconds(1))
        #expect(render(player.state).text.contains("Warm-up: values start in 1 s."))
    }

    @Test func `The caption counts down to the first and to the next value`() {
        var player = player()
        player.play(to: .zero + .milliseconds(2_500))
        #expect(render(player.state).text.contains("Warm-up: the mesh forms. Values in 3 s."))
        player.play(to: .zero + .seconds(7))
        #expect(render(player.state).text.contains("All 25 nodes have value 0. Next in 4 s."))
        player.play(to: .zero + .milliseconds(29_900))
        let last = render(player.state).text
        #expect(last.contains("All 25 nodes have value 4.") && !last.contains("Next in"))
    }
}
