import Drawing
import Engine
import Formats
import TestSupport
import Testing
import Text

@testable import GossipTUI

@Suite struct ExtremeNumberTests {
    @Test(arguments: [
        (1.5e70, "1.5e70"), (-2e19, "-2e19"), (.infinity, "inf"), (.nan, "nan"),
        (1e15, "1000000000000000.00"),
    ])
    func `Any number can be printed`(number: Double, text: String) {
        #expect(number.fixed(2) == text)
    }

    /// A cut drains the weights, so that a new input gives an estimate of up to 10^270.
    @Test(.needsOptimizedEngine, arguments: [20, 60, 400] as [Int64])
    func `All views show push-sum after a broadcast at a drained node`(seconds: Int64) {
        var scenario = Scenario.dashboardBase
        scenario.nodeCount = 4
        scenario.workload.rate = 0
        scenario.broadcastProtocol.switchRule(.pushSum())
        var player = Player(scenario)
        player.type("cut n2|*")
        player.play(to: .zero + .seconds(seconds))

        for command in ["broadcast n2", "heal"] {
            player.type(command)
            player.play(to: player.now + .seconds(1))
            for view in ViewKind.typeableKinds {
                var state = player.state
                state.run.views.open(view)
                #expect(render(state).text.contains("push-sum"))
            }
        }
    }
}
