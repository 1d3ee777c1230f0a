import Drawing
import Engine
import Lessons
import TestSupport
import Testing

@testable import GossipTUI

/// The three still frames of a chapter: its text, its question and its answer.
struct ChapterFrameTests {
    private func open(_ course: String, _ chapter: String) throws -> Classroom {
        let place = try Lesson.find(course, chapter: chapter)
        return Classroom(place.0, chapter: try #require(place.1))
    }

    private func frames(of course: String, _ chapter: String) throws -> [Canvas] {
        var room = try open(course, chapter)
        return (0..<3).map { _ in
            room.play(.seconds(600))
            #expect(!room.state.isMoving)
            defer { room.press("1") }
            return render(room.state)
        }
    }

    @Test(Golden.slowTest, arguments: 1...7)
    func `The frames of the article look as approved`(number: Int) throws {
        var sheet = Canvas(columns: 80, rows: 3 * 24)
        for (index, frame) in try frames(of: "article", "\(number)").enumerated() {
            sheet.draw(frame, column: 0, row: index * 24)
        }
        try Golden.expect(sheet, matches: "article-\(number)-80x24")
    }

    @Test func `The run plays at once, and then waits with its text and its picture`() throws {
        var room = try open("basics", "heap")
        for _ in 0..<60 { room.player.takeTurn() }
        let text = room.text
        #expect(text.contains("The picture is the spread") && text.contains("7 of 25"))
        for _ in 0..<600 { room.player.takeTurn() }
        #expect(room.text == text && text.contains("→ question"))
    }

    @Test(.needsOptimizedEngine)
    func `Under load, a frame is the same whether the run was played or skipped`() throws {
        var room = try open("basics", "batches")
        while room.state.isMoving { room.player.takeTurn() }
        #expect(try render(room.state) == frames(of: "basics", "batches")[0])
    }

    @Test func `An answer shows its own value at any speed`() throws {
        var room = try open("article", "4")
        while room.state.isMoving { room.player.takeTurn() }
        room.player.press(.right)
        room.player.press("1")
        for _ in 0..<5 { room.player.press("+") }
        while room.state.isMoving { room.player.takeTurn() }
        #expect(room.text.contains("Value 1 was lost in a crash"))
    }

    @Test func `A sequence diagram has its lifelines before the first message`() throws {
        let text = try open("failure-detection", "probe").text
        #expect(text.contains(/n0 +n1 +n2 +n3/) && !text.contains("filter"))
    }

    @Test(arguments: [
        ("cut", "lost at a cut"), ("ring", "1.2 s"), ("flood", "552 messages in flight"),
    ])
    func `Only the last frame has the answer`(chapter: String, words: String) throws {
        #expect(
            try frames(of: "basics", chapter).map { $0.text.contains(words) } == [
                false, false, true,
            ])
    }

    @Test func `Two spreads side by side have one form`() throws {
        for frame in try frames(of: "gossipsub", "mesh-or-flood") {
            #expect(frame.text.ranges(of: "arrival times").count == 2)
        }
    }

    @Test(arguments: [("detection-time", 0), ("suspicion", 7)])
    func `Either all live members have a check mark, or none`(chapter: String, count: Int) throws {
        #expect(
            try frames(of: "failure-detection", chapter)[0].text.ranges(of: "✓n").count == count)
    }

    @Test func `A map of shared cells is not full until the last node has the value`() throws {
        var room = try open("epidemics", "push")
        room.press(.right, "1")
        while room.state.isMoving {
            #expect(room.text.contains(/[▄▀]/) != room.text.contains("All 400"), "\(room.text)")
            room.play(.milliseconds(250))
        }
        #expect(room.text.contains("All 400"))
    }
}
