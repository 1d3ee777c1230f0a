import ArgumentParser
import Drawing
import Engine
import Formats
import Lessons
import TestSupport
import Testing

@testable import GossipTUI

/// The intro at the start, and the cluster of a thousand nodes.
@Suite struct IntroTests {
    /// Returns the number of nodes that a value reaches in `hops` hops from a place in the square
    /// of 32 by 32 nodes, as far as column `last`.
    private func reached(in hops: Int, fromColumn column: Int, row: Int, last: Int = 31) -> Int {
        (0..<1_024).count { node in
            node % 32 <= last && abs(node % 32 - column) + abs(node / 32 - row) <= hops
        }
    }

    private func caption(at seconds: Int64) -> String {
        Intro.caption(for: Intro.scene.snapshot(at: .seconds(seconds)))
    }

    @Test(.needsOptimizedEngine)
    func captionsTellTheStoryWithTheNumbersOfTheRun() throws {
        #expect(caption(at: 0) == "1,024 nodes. Each talks only to its neighbours.")
        // A step takes 80 ms. The values come after 0.8 s and 5 s.
        let wave = reached(in: 1_200 / 80, fromColumn: 16, row: 16)
        #expect(
            caption(at: 2)
                == "One node gets a value, which floods the cluster. \(wave) have it.")
        // It is 32 steps from the middle to the farthest corner.
        #expect(caption(at: 4) == "After 2.6 seconds, every node has it.")
        let stopped = reached(in: 1_000 / 80, fromColumn: 6, row: 13, last: 18)
        #expect(
            caption(at: 6) == "The next value spreads on one side only. \(stopped) have it.")
        #expect(
            caption(at: 9)
                == "The partition has healed, but \(1_024 - 19 * 32) missed the value.")
        #expect(caption(at: 10).hasPrefix("Anti-entropy: nodes also gossip with random peers. "))
        #expect(caption(at: 14) == "1,024 nodes, and nobody in charge. That is gossip.")
    }

    @Test(.needsOptimizedEngine)
    func theSecondValueStopsAtTheWallAndGossipBringsItToEveryone() throws {
        func holders(at milliseconds: Int64) throws -> NodeSet {
            let run = Intro.scene.snapshot(at: .milliseconds(milliseconds))
            #expect(run.valueCount == 2)
            return try #require(run.recentValues.last).holders
        }
        let left = NodeSet((0..<1_024).filter { $0 % 32 < 19 }.map(NodeID.init))
        #expect(try holders(at: 7_900) == left)
        #expect(try holders(at: 9_700) == left, "the heal alone changes nothing")
        #expect(try holders(at: 10_800).count > left.count)
        #expect(try holders(at: 14_000).count == 1_024)
        #expect(Intro.end.sinceStart >= .seconds(14) && Intro.end.sinceStart <= .seconds(16))
    }

    @Test func `the help states the length of the intro`() {
        let help = GossipTUI.helpMessage(includeHidden: true, columns: 1_000)
        #expect(help.contains("a \(Int(Intro.end.sinceStart.inSeconds)) s introduction"))
    }

    @Test func anyKeyEndsTheOpeningWithTheClusterForFreePlay() {
        var opening = Scene.state(
            Intro.scene.snapshot(at: .seconds(2)), columns: 80, rows: 24)
        opening.run.mode = .intro(IntroMode())
        let mouse = Mouse(gesture: .press, column: 3, row: 3)
        for key in [Key.enter, .escape, " ", "t", "L", .up, .mouse(mouse)] {
            var state = opening
            #expect(state.action(for: key) == .run(.startPlayground))
            #expect(
                state.perform(.run(.startPlayground))
                    == .open(.interactiveDefault.withoutAntiEntropy))
            #expect(!state.isIntro && state.run.clock.speed == .opening)
            #expect(state.notice.text?.contains("t turns the grid into a heap") == true)
        }
        #expect(opening.action(for: "q") == .quit && opening.action(for: .control("c")) == .quit)
    }

    @Test func theCaptionIsBelowThePictureInAnySize() {
        let run = Intro.scene.snapshot(at: .seconds(10))
        for (columns, rows) in [(200, 60), (80, 24), (40, 12), (20, 8), (3, 2), (1, 1)] {
            var state = Scene.state(run, columns: columns, rows: rows)
            state.run.mode = .intro(IntroMode())
            let canvas = render(state)
            #expect((canvas.columns, canvas.rows) == (columns, rows))
            guard columns >= 40 else { continue }
            let lines = canvas.text.split(separator: "\n", omittingEmptySubsequences: false)
            let words = lines.suffix(5).joined(separator: " ").split(separator: " ")
                .joined(separator: " ")
            #expect(words.contains(Intro.caption(for: run)), "\(words)")
            #expect(words.hasSuffix("any key: try it yourself q: quit"))
            #expect(canvas[columns / 8, rows / 3].style == .informed)
        }
    }

    @Test(.needsOptimizedEngine)
    func theWaveHasAWallThatFallsAgain() {
        var state = Scene.state(Scene.quiet(), columns: 120, rows: 40)
        #expect(state.action(for: "w") == .run(.openThousandNodes))
        #expect(state.perform(.run(.openThousandNodes)) == .start([Intro.wave]))
        func sides(at seconds: Int64) -> Int {
            Set(Intro.wave.snapshot(at: .seconds(seconds)).sides).count
        }
        #expect([5, 7, 13, 15].map(sides) == [1, 2, 2, 1])
    }
}
