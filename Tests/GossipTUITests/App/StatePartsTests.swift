import Engine
import Synchronization
import Testing

@testable import GossipTUI

@Suite struct StatePartsTests {
    /// Returns a paused dashboard in which every part of the run has been used.
    private func player() -> Player {
        var player = Player()
        player.press("t")
        player.wait(10)
        for line in ["select n20", "value 0", "log n20", "pause"] { player.type(line) }
        player.press("a")
        return player
    }

    @Test func `A new run forgets what refers to the previous run`() {
        let run = player().state.run
        #expect(run.selection.linkStart == NodeID(20) && run.views.log.filter.node == NodeID(20))

        var small = Scenario()
        small.nodeCount = 5
        let next = run.forNewRun(small)
        #expect(next.selection == Selection(node: NodeID(4), isNodeHighlighted: true))
        #expect(next.views.log.filter.node == nil && next.clock.playback == .playing)
        #expect(next.cluster.comparison == nil && next.cluster.demonstration == nil)
        #expect(next.exploration != run.exploration)
        #expect(run.forNewRun(small, keepsExploration: true).exploration == run.exploration)
    }

    @Test func `Undo restores the whole run`() {
        var player = player()
        let run = player.state.run
        player.type("node-count 5")
        #expect(player.state.run != run)

        player.press("u")
        #expect(player.state.run == run)
    }

    @Test func `An action returns its notice, and does not show it`() {
        var state = Player().state
        let result = state.apply(.cluster(.nextTopology))
        #expect(result == .perform(.commands([.change(.topology(.heap))]), notice: "topology heap"))
        #expect(state.notice.text == nil)
    }

    @Test func `A notice has its own time, whatever it replaces`() {
        let start = Player().model.wallClock.now
        var shown = ShownNotice()
        shown.show(.long("first"), at: start)
        shown.show(Notice("second"), at: start + .seconds(1))
        shown.expire(at: start + .seconds(3))
        #expect(shown.text == "second")
        shown.expire(at: start + .seconds(4))
        #expect(shown.text == nil)

        shown.show(Notice("third"), at: start)
        shown.show(Notice("until a key", for: nil), at: start)
        shown.expire(at: start + .seconds(100))
        #expect(shown.text == "until a key")
    }

    @Test func `The time of a notice begins after its effect, however long that takes`() {
        var player = Player()
        let start = player.model.wallClock.now
        let readCount = Atomic(0)
        player.model.wallClock = WallClock {
            let isBeforeEffect = readCount.add(1, ordering: .relaxed).oldValue == 0
            return isBeforeEffect ? start : start + .seconds(60)
        }

        player.press("R")
        #expect(player.state.notice.deadline == start + .seconds(63))
    }

    @Test func `A digit selects a partition only while the notice is shown`() {
        var player = Player()
        player.takeTurn(pressing: "p")
        #expect(player.state.action(for: "2") == .cluster(.partition(.minorityThird)))

        for _ in 0..<60 { player.takeTurn() }
        #expect(player.state.notice.text == nil)
        #expect(player.state.action(for: "2") == .view(.show(.node)))
    }
}
