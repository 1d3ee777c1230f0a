import Drawing
import Engine
import Lessons
import TestSupport
import Testing

@testable import GossipTUI

/// A lesson in front of a class: with a remote, on a projector.
struct PresenterTests {
    @Test(.needsOptimizedEngine, arguments: Course.all.map(\.name), [(80, 24), (120, 40)])
    func `The arrows alone show the same frames forward and backward`(
        course: String, size: (Int, Int)
    ) throws {
        var room = try Classroom(course, "1", columns: size.0, rows: size.1)
        let forward = room.frames(pressing: .right)
        #expect(room.state.run.mode.chapter?.step.next == nil && room.stage == .answered)

        let backward = room.frames(pressing: .left)
        #expect(backward.count == forward.count)
        for (first, second) in zip(forward, backward.reversed()) {
            let isSame = first == second
            #expect(isSame, "\(first.text)\n\(second.text)")
        }
    }

    @Test func `The left arrow goes to the question, the text and the previous answer`() {
        var room = Classroom(chapter: 1)
        room.press(.right, "1", .right)
        for (index, stage) in [(1, ChapterState.Stage.asking), (1, .reading), (0, .answered)] {
            room.press(.left)
            #expect(room.state.run.mode.chapter?.index == index && room.stage == stage)
        }
    }

    @Test func `After a step back, the answer plays again`() {
        var room = Classroom(chapter: 2)
        room.press(.right, "1", .right, .left, "2")
        #expect(room.stage == .playingToAnswer)
        while room.state.run.isClockRunning { room.player.takeTurn() }
        #expect(room.text.contains("✓ after 800 ms") && !room.text.contains("✗"))
    }

    @Test(arguments: [Key.right, " "])
    func `Space pauses a playing chapter, and keeps its text`(next: Key) {
        var room = Classroom(chapter: 2)
        room.press(" ")
        for _ in 0..<100 { room.player.takeTurn() }
        #expect(room.stage == .watching && room.text.contains("space resume"))

        room.press(next)
        #expect(room.state.run.clock.playback == .playing)
    }

    @Test func `In a puzzle, the arrows select nodes once the keyboard has selected one`() throws {
        var room = try Classroom("puzzles", "two-links")
        room.press(.up, .right)
        #expect(room.state.run.selection.node == NodeID(8) && room.text.contains("n skip"))
    }

    @Test func `The right arrow passes a puzzle that was played with the mouse`() throws {
        var room = try Classroom("puzzles", "two-links")
        try room.drag(from: 0, to: 24)
        room.press(.right)
        #expect(room.state.run.mode.chapter?.chapter.name == "bridges")

        room.press(.left)
        #expect(room.state.run.mode.chapter?.attempts?.current.attempt.movesText == "link n0 n24")
    }

    @Test(arguments: [false, true])
    func `Page Down moves by a chapter, and on a projector by a frame`(isForProjector: Bool) {
        var room = Classroom()
        room.player.state.preferences.isForProjector = isForProjector
        room.press(.pageDown)
        #expect(room.state.run.mode.chapter?.index == (isForProjector ? 0 : 1))
        #expect(room.stage == (isForProjector ? .asking : .watching))
    }

    @Test func `A projector shows the title in large letters, and then the answer`() {
        var room = Classroom(chapter: 2, columns: 120, rows: 40)
        room.player.state.preferences.isForProjector = true
        room.press(.right)
        #expect(room.showsLarge("A GRID: FLOOD THE NEIGHBOURS") && !room.showsLarge("800 MS"))

        room.press(.right, .right)
        #expect(room.showsLarge("AFTER 800 MS"))
    }

    @Test func `A title that the font cannot spell becomes the chapter's number`() throws {
        let lesson = try Lesson("# A\n## Größe\n```\ndo: broadcast n0@0\n```\nText.", name: "a.md")
        var room = Classroom(lesson, columns: 120, rows: 40)
        room.player.state.preferences.isForProjector = true
        #expect(room.showsLarge("CHAPTER 1"))
    }

    @Test func `A projector shows the score of a race`() {
        var room = Classroom(columns: 120, rows: 40)
        room.player.state.preferences.isForProjector = true
        room.press(.escape, "r", .enter)
        #expect(room.showsLarge("WINS: GRID 0, HEAP 0"), "\(room.text)")
    }
}

extension Classroom {
    /// Returns the still frames that `key` leads through, until it changes nothing.
    fileprivate mutating func frames(pressing key: Key) -> [Canvas] {
        var frames: [Canvas] = []
        while frames.count < 100 {
            play(.seconds(600))
            let frame = render(state)
            if frame == frames.last { break }
            frames.append(frame)
            press(key)
        }
        return frames
    }

    fileprivate func showsLarge(_ words: String) -> Bool {
        let large = LargeText(words)
        var canvas = Canvas(columns: large.columns, rows: LargeText.rows)
        large.draw(on: &canvas, in: canvas.bounds, style: .title)
        return canvas.text.split(separator: "\n").allSatisfy { text.contains($0) }
    }
}
