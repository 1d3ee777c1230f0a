import Drawing
import Engine
import Lessons
import TestSupport
import Testing

@testable import GossipTUI

/// Playing puzzles, the list of courses, and the screens of all courses.
@Suite struct PuzzleScreenTests {
    private func room(_ fields: String, columns: Int = 80, rows: Int = 24) throws -> Classroom {
        let source =
            "# Mine\n## One\n```\n\(fields)\n```\nTask.\n### Hint\nClue.\n### Answer\nReason."
        return Classroom(try Lesson(source, name: "mine.md"), columns: columns, rows: rows)
    }

    private static let links = """
        do: broadcast any@0.3
        change: links
        goal: max <= 400ms
        minimize: added-links
        solution: link n0 n24, link n4 n20
        """

    @Test(.needsOptimizedEngine, arguments: [(80, 24), (160, 50)])
    func `Each drag is graded at once, and the worst run is shown`(columns: Int, rows: Int) throws {
        var room = try room(Self.links, columns: columns, rows: rows)
        for words in ["✗ The max time to all nodes is 800 ms,", "Not solved.", "known is 2."] {
            #expect(room.text.contains(words), "\(room.text)")
        }
        try room.drag(from: 0, to: 24)
        #expect(
            room.text.contains("The worst of 25 runs: from n4")
                && room.state.run.cluster.now == .zero)
        room.press("m")
        #expect(room.text.contains("Clue.") && !room.text.contains("Task."))
        try room.drag(from: 20, to: 4)
        for words in [
            "✓ The max time to all nodes is 400 ms,", "Solved.", "The number of added links is 2,",
            "Reason.", "link n0 n24, link n4 n20",
        ] {
            #expect(room.text.contains(words), "\(room.text)")
        }
        room.press("s")
        let line = "lesson mine.md one --solution 'link n0 n24, link n4 n20'"
        #expect(room.player.model.exporter.copiedText?.hasSuffix(line) == true)
        // A link of the grid is removed, and not cut.
        try room.drag(from: 0, to: 1)
        #expect(room.moves == "link n0 n24, link n4 n20, unlink n0 n1")
        room.press("R")
        #expect(room.moves == "" && room.text.contains("best is 2"))
        room.press("u", "u")
        #expect(room.moves == "link n0 n24, link n4 n20")
        #expect(try room.player.model.exitMessage(after: []).last?.hasSuffix(line) == true)
    }

    @Test(
        .needsOptimizedEngine,
        arguments: [
            "x", "t", "i", ":node-count 36", ":broadcast n3", ":latency 1", ":again",
            ":add-node n1",
            ":drop n0>n1",
        ])
    func `A move outside the rules changes nothing`(input: String) throws {
        var room = try room(Self.links)
        room.player.type("link n0 n24")
        if input.count == 1 {
            room.press(.character(Character(input)))
        } else {
            room.player.type(String(input.dropFirst()))
        }
        #expect(room.state.notice.text?.contains("this puzzle lets you change only links") == true)
        #expect(room.moves == "link n0 n24" && !room.state.input.popup.isOpen)
        #expect(room.player.clusters.first.scenario.topology.name == "grid+n0-n24")
    }

    @Test func `Drags and keys drop messages, and clicks crash nodes`() throws {
        var room = try room(
            "do: broadcast n12@0.3\nchange: drops, crashes\ngoal: unreached > 0\nsolution: kill n1, kill n5"
        )
        try room.drag(from: 1, to: 0)
        #expect(room.moves == "drop n1>n0" && room.text.contains("╳"))
        try room.drag(from: 5, to: 5)
        #expect(room.moves == "kill n5, drop n1>n0" && room.text.contains("Solved"))
        room.press("x", "d", .up, "d")
        #expect(room.moves == "drop n1>n0, drop n5>n0")
        try room.drag(from: 1, to: 0)
        room.play(.milliseconds(350))
        room.press("o", "d")
        #expect(room.moves == "drop n5>n0, drop n12>n7")
    }

    @Test(.needsOptimizedEngine)
    func `The menu has the settings of the puzzle, also after the run is over`() throws {
        var room = try room(
            "scenario: --rate 50 --time-limit 1 --recovery 2s\nchange: batch-interval, durable\ngoal: msgs/op < 20\nsolution: batch-interval 1s"
        )
        room.play(.seconds(60))
        #expect(room.state.run.cluster.isOver && room.stage == .answered)
        room.press(.enter)
        #expect(room.state.menu.rows.map(\.name) == ["batch-interval", "durable"])
        room.press(.right, .right, .down, .right, "w")
        #expect(room.state.input.popup == .menu && room.moves == "batch-interval 20ms, durable")
        room.press(.escape, .escape)
        #expect(room.state.run.mode.chapter == nil)
    }

    @Test(.needsOptimizedEngine)
    func `Progress and attempts are there in the next session`() throws {
        let file = try TemporaryFile("")
        defer { file.remove() }
        func session(_ lesson: Lesson, chapter: Int? = nil) -> Classroom {
            var room = Classroom()
            room.player.model.useProgressFile(at: file.path)
            room.player.model.startLesson(lesson, chapter: chapter)
            return room
        }
        var room = session(.defaultCourse)
        room.press(.right, .right, .right)
        #expect(session(.defaultCourse).state.run.mode.chapter?.index == 1)
        let (puzzles, index) = try Lesson.find("two-links")
        room = session(puzzles, chapter: index)
        for move in ["link n0 n24", "link n4 n20", "unlink n0 n24"] { room.player.type(move) }
        room = session(puzzles, chapter: index)
        #expect(room.moves == "link n4 n20" && room.text.contains("your best is 2"))
        room.player.type("shortest")
        #expect(
            room.state.run.mode.chapter != nil
                && room.state.notice.text?.contains("needs a run") == true)
        room.press("c")
        #expect(room.text.ranges(of: " 1/11").count == 2)
    }

    @Test(.needsOptimizedEngine)
    func `Two dashboards keep the better solution`() throws {
        let file = try TemporaryFile("")
        defer { file.remove() }
        var rooms = [try room(Self.links), try room(Self.links)]
        for index in rooms.indices { rooms[index].player.model.useProgressFile(at: file.path) }
        rooms[0].player.type("link n0 n24, link n4 n20")
        rooms[1].player.type("link n0 n24, link n4 n20, link n2 n22")
        rooms[1].player.model.perform(.lesson(.openChapter(0)))
        #expect(rooms[1].text.contains(" is 3; your best is 2"))
    }

    @Test func `Enter and Esc do not leave a puzzle by accident, and a key lists the keys`() throws
    {
        var room = Classroom(try #require(try Lesson.named("puzzles")))
        room.press("a", .up, .enter, "m", .escape, "u", .enter, .enter)
        #expect(
            room.state.run.mode.chapter?.index == 0
                && room.state.run.mode.chapter?.showsMore == false)
        room.press("?")
        #expect(room.text.contains("add or remove a link") && !room.text.contains("crash"))
        room.press("n")
        #expect(room.state.run.mode.chapter?.index == 0 && !room.text.contains("any key closes"))
    }

    @Test(.needsOptimizedEngine)
    func `The list of courses opens any chapter, by keys and by clicks`() throws {
        var room = Classroom()
        room.press("c")
        #expect(!room.state.run.isClockRunning)
        for course in Course.all { #expect(room.text.contains(course.lesson.title)) }
        room.press(.up, .down, .right, .down, .enter)
        #expect(
            room.state.run.mode.chapter?.lesson.name == "article"
                && room.state.run.mode.chapter?.index == 1)
        room.press("c")
        room.press(try room.click(on: "Gossip in eleven"))
        room.press(try room.click(on: "A ring"))
        #expect(room.text.contains("4 of 11  A ring"))
        room.press("c", .escape, "n")
        #expect(room.state.run.mode.chapter?.index == 4)
    }

    @Test(.needsOptimizedEngine, arguments: 0..<3)
    func `No keys, clicks or sizes make a puzzle show another attempt than it grades`(seed: Int)
        throws
    {
        var random = RandomStream(seed: UInt64(seed), purpose: .workload)
        var room = try room(
            "scenario: --node-count 9\ndo: broadcast n0@0.1\ngoal: unreached = 2\nsolution: kill n1, kill n5\n"
                + "change: \(["links", "drops", "topology, batch-interval"][seed]), crashes")
        let keys: [Key] =
            [.up, .down, .left, .right, .enter, .backspace] + "aadxxtiouR ms?".map(Key.character)
        for _ in 0..<(LongTests.areWanted ? 300 : 75) {
            let roll = Int.random(in: 0..<keys.count + 5, using: &random)
            let (column, row) = (
                Int.random(in: 1...130, using: &random), Int.random(in: 1...40, using: &random)
            )
            if roll < keys.count {
                room.press(keys[roll])
            } else if roll == keys.count {
                (room.player.state.display.columns, room.player.state.display.rows) = (column, row)
            } else if row < room.state.rows {
                room.press(
                    .mouse(
                        Mouse(
                            gesture: roll.isMultiple(of: 2) ? .press : .release, column: column,
                            row: row - 1)))
            }
            room.play(.milliseconds(60))
            #expect(render(room.state).rows == room.state.rows)
            let attempt = try #require(
                room.state.run.mode.chapter?.attempts?.current.attempt, "seed \(seed)")
            #expect(room.player.clusters.first.scenario == attempt.scenario, "seed \(seed)")
        }
    }

    /// The checker and the screen must agree on what fits.
    @Test(.needsOptimizedEngine, arguments: Course.all.map(\.name))
    func `Every chapter shows its whole text at 80x24, and survives any size`(name: String) throws {
        let lesson = try #require(try Lesson.named(name))
        for (index, chapter) in LongTests.sample(lesson.chapters.enumerated(), oneIn: 4) {
            var room = Classroom(lesson, chapter: index)
            let progress = try #require(room.state.run.mode.chapter)
            func expect(_ prose: Prose) {
                let text = room.text
                for line in prose.lines(width: 76, progress.readings) {
                    #expect(text.contains(line), "\(text)")
                }
            }
            expect(chapter.introduction)
            let seconds =
                (progress.end - progress.start).inSeconds * 1_000
                / Double(room.state.run.clock.speed.thousandths)
            #expect(seconds <= 20, "\(chapter.name)")
            room.play(.seconds(600))
            if chapter.puzzle == nil {
                expect(chapter.introduction)
                room.press(.right)
            }
            if let question = chapter.question {
                expect(question.text)
                room.press(question.correctChoiceIndex == 0 ? "2" : "1")
                room.play(.seconds(600))
            }
            #expect(room.stage == .answered && !room.state.run.isClockRunning)
            if chapter.puzzle == nil { expect(chapter.explanation) }
            room.press("m")
            expect(chapter.furtherReadingOrHint)
            for (columns, rows) in [(60, 20), (24, 11), (3, 2)] {
                (room.player.state.display.columns, room.player.state.display.rows) = (
                    columns, rows
                )
                #expect(render(room.state).columns == columns)
            }
        }
    }
}

extension Classroom {
    fileprivate var moves: String? { state.run.mode.chapter?.attempts?.current.attempt.movesText }
}
