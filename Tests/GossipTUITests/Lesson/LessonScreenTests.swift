import Drawing
import Engine
import Formats
import Lessons
import TestSupport
import Testing
import Text

@testable import GossipTUI

/// The screens and the keys of the lesson.
@Suite struct LessonScreenTests {
    @Test(arguments: LongTests.sample(Lesson.defaultCourse.chapters.indices, oneIn: 3))
    func aChapterAsksWaitsAndAnswers(index: Int) throws {
        let chapter = Lesson.defaultCourse.chapters[index]
        let (question, readings) = (
            try #require(chapter.question), try ChapterResult(chapter).readings
        )
        let choices = question.choices.map { $0.text.singleLineText(readings) }
        var room = Classroom(chapter: index)
        #expect(room.stage == .watching)
        #expect(room.text.contains("\(index + 1) of 11  \(chapter.title)"))
        room.play(.seconds(30))
        #expect(room.stage == .reading && !room.state.run.isClockRunning)
        room.press(.right)
        #expect(room.stage == .asking && !room.state.run.isClockRunning)
        #expect(room.text.contains("Esc leave"))
        #expect(room.state.run.cluster.now == question.instant)
        for (number, choice) in choices.enumerated() {
            #expect(room.text.contains("\(number + 1)  \(choice)"))
        }
        room.play(.seconds(30))
        #expect(room.state.run.cluster.now == question.instant, "nobody has chosen")
        room.press("1")
        #expect(room.stage == .playingToAnswer)
        #expect(room.text.contains("1  \(choices[0])"))
        room.play(.seconds(5))
        #expect(room.stage == .answered)
        let answer = try #require(question.correctChoiceIndex)
        #expect(room.text.contains("✓ \(choices[answer])"))
        #expect(room.text.contains("✗ \(choices[0])") == (question.correctChoiceIndex != 0))
    }

    @Test func aQuestionAtTheStartFollowsTheIntroduction() throws {
        let source = "# A\n## B\n```\ndo: broadcast n0@0\n```\nRead me.\n### D?\n- [ ] e\n"
        var room = Classroom(try Lesson(source + "- [x] f `max < 1s`", name: "a.md"))
        #expect(room.stage == .watching && room.text.contains("Read me."))
        room.press(.right)
        #expect(room.stage == .asking && room.text.contains("D?"))
    }

    @Test(arguments: [(9, 100), (100, 9)])
    func clustersOfDifferentSizesAreShownAndTheFirstIsKept(first: Int, second: Int) throws {
        let source = """
            # A
            ## B
            ```
            compare one: --node-count \(first)
            compare two: --node-count \(second)
            do: broadcast n0@0.3
            until: 3
            ```
            They have {reached of one} and {reached of two} nodes.
            """
        var room = Classroom(try Lesson(source, name: "a.md"), columns: 120, rows: 40)
        room.play(.seconds(3))
        #expect(room.text.contains("They have \(first) and \(second) nodes."))
        room.press("L")
        #expect(room.state.run.mode.chapter == nil && room.state.run.cluster.rivals.isEmpty)
        #expect(room.state.run.cluster.snapshot.scenario.nodeCount == first)
    }

    @Test func aMarkedAnswerThatTheRunContradictsIsNotCalledRight() throws {
        let source =
            "# A\n## B\n```\ndo: broadcast n0@1\n```\nC\n### D?\n- [ ] e\n- [x] f `max < 1ms`"
        var room = Classroom(try Lesson(source, name: "a.md"))
        room.press(.right, "2", .right)
        #expect(room.stage == .answered && !room.text.contains("✓"))
        #expect(room.text.contains("a.md:9: the marked answer is wrong"))
    }

    @Test(.needsOptimizedEngine, arguments: ["batches", "hub"])
    func theCostsDoNotGiveTheAnswerAway(name: String) throws {
        let index = try #require(Lesson.defaultCourse.chapters.firstIndex { $0.name == name })
        var room = Classroom(chapter: index)
        let cost = /: \d+\.\d msgs/
        room.press(.right)
        #expect(room.stage == .asking && !room.text.contains(cost))
        room.press("1")
        room.play(.seconds(30))
        #expect(room.stage == .answered && room.text.contains(cost))
    }

    @Test func aKeyGoesToTheQuestionToTheAnswerAndToTheNextChapter() {
        var room = Classroom()
        var stages: [ChapterState.Stage?] = []
        for key in [Key.right, " ", .enter] {
            room.press(key)
            stages.append(room.stage)
        }
        #expect(stages == [.asking, .playingToAnswer, .answered])
        #expect(room.state.run.mode.chapter?.choice == nil)
        room.press(.right)
        #expect(room.state.run.mode.chapter?.index == 1 && room.stage == .watching)
        room.press(.left)
        #expect(room.state.run.mode.chapter?.index == 0)
        room.press(.backspace)
        #expect(room.state.run.mode.chapter?.index == 0)
        // The last chapter has no next one.
        room = Classroom(chapter: 10)
        for _ in 0..<6 { room.press(.right) }
        #expect(room.state.run.mode.chapter?.index == 10 && room.stage == .answered)
        #expect(!room.text.contains("→"))
    }

    @Test func anAnswerAndTheKeysCanBeClicked() throws {
        var room = Classroom(chapter: 2)
        func action(at words: String) throws -> Action? {
            room.state.action(for: try room.click(on: words))
        }
        #expect(try action(at: "continue") == .lesson(.forward))
        #expect(try action(at: "flood the") == nil)
        room.press(.right)
        #expect(try action(at: "after 800 ms") == .lesson(.answer(1)))
        #expect(try action(at: "back") == .lesson(.back))
        #expect(try action(at: "? keys") == .lesson(.toggleHelp))
        #expect(try action(at: "Esc") == .run(.returnToPrevious))
    }

    @Test func digitsAnswerOnlyWhileTheLessonAsks() {
        var room = Classroom(chapter: 2)
        #expect(room.state.action(for: "2") == nil)
        room.press(.right)
        #expect(room.state.action(for: "2") == .lesson(.answer(1)))
        #expect(room.state.action(for: "4") == nil)
        room.press("2")
        #expect(room.state.action(for: "3") == nil)
        room.press(.right)
        #expect(room.state.action(for: "2") == nil)
        room.press("R")
        #expect(room.stage == .watching && room.state.run.mode.chapter?.choice == nil)
    }

    @Test func theLessonIsLeftForFreePlayOrForThePreviousCluster() {
        var room = Classroom(chapter: 3)
        #expect(room.state.action(for: .escape) == .run(.returnToPrevious))
        room.press("L")
        #expect(room.state.run.mode.chapter == nil)
        // The chapter's cluster goes on.
        #expect(room.state.run.cluster.snapshot.scenario.topology == .ring)
        #expect(room.text.contains("cluster ── 25 nodes, 25 links"))
        // The lesson goes on where it was left.
        room.press("L")
        #expect(room.state.run.mode.chapter?.index == 3)
    }

    @Test(
        .needsOptimizedEngine,
        arguments: LongTests.sample([(80, 24), (120, 40), (200, 60), (60, 20)], oneIn: 3))
    func aLargePictureIsAboveTheText(columns: Int, rows: Int) {
        for index in Lesson.defaultCourse.chapters.indices {
            var room = Classroom(chapter: index, columns: columns, rows: rows)
            room.press(.right)
            let lines = room.text.split(separator: "\n", omittingEmptySubsequences: false)
            let text = room.state.run.mode.chapter.flatMap {
                $0.chapter.question?.text.singleLineText($0.readings)
            }
            let question = lines.firstIndex {
                $0.contains(text?.prefix(30) ?? "?")
            }
            #expect(question == rows - 7)
            // Without the caption, which names a node.
            let picture = lines[1..<rows - 9].joined(separator: "\n")
            let words = picture.split { !($0.isLetter || $0.isNumber) }
            let scenes = Lesson.defaultCourse.chapters[index].scenes
            // Half of a small screen has no room for the names of a star or a tree.
            if columns < 120, scenes.contains(where: { $0.scenario.topology != .grid }),
                scenes.count > 1
            {
                continue
            }
            // The spread names only the nodes that have the value.
            if picture.contains("hop  ms new") { continue }
            let sceneCount = scenes.count
            // A heap also names nodes in the labels of its links.
            let hasLabels = scenes.contains { $0.scenario.topology.hasLinksOutsideTree }
            for node in 0..<25 {
                let count = words.count { $0 == "n\(node)" }
                #expect(
                    hasLabels ? count >= sceneCount : count == sceneCount,
                    "n\(node) of chapter \(index + 1)")
            }
        }
    }

    @Test(.needsOptimizedEngine)
    func smallScreensShowWhatTheyCan() {
        for (columns, rows) in [(60, 20), (40, 12), (20, 5), (10, 4), (3, 2), (1, 1)] {
            for index in [2, 5] {
                var room = Classroom(chapter: index, columns: columns, rows: rows)
                for _ in 0..<3 {
                    room.press(.right)
                    let canvas = render(room.state)
                    #expect((canvas.columns, canvas.rows) == (columns, rows))
                    #expect(!canvas.text.allSatisfy { $0.isWhitespace }, "\(columns)x\(rows)")
                }
            }
        }
    }

    // MARK: Autoplay

    @Test(.needsOptimizedEngine)
    func pagesTurnOnceThereWasTimeToRead() throws {
        var room = Classroom(chapter: 9)
        var autoplay = Autoplay()
        let start = ContinuousClock.now
        func turns(after seconds: Int) -> Bool {
            autoplay.pollPageTimer(
                room.state.run.mode.chapter, wallTime: start + .seconds(seconds),
                simulatedTime: room.state.run.cluster.snapshot.now)
        }
        #expect(!turns(after: 0) && autoplay.deadline == nil)
        room.play(.seconds(11))
        #expect(room.stage == .reading && !turns(after: 1) && turns(after: 30))
        room.press(.right)
        #expect(!turns(after: 31))
        let deadline = try #require(autoplay.deadline)
        #expect(deadline - start >= .seconds(35))
        #expect(turns(after: 100))
        room.press(.right)
        #expect(!turns(after: 101) && autoplay.deadline == nil)
        room.play(.seconds(11))
        #expect(!turns(after: 102) && turns(after: 200))
        room.press(.right)
        #expect(room.state.run.mode.chapter?.index == 10)
        for _ in 0..<3 { room.press(.right) }
        // The last page stays.
        #expect(!turns(after: 300) && autoplay.deadline == nil && !turns(after: 9_999))
    }
}
