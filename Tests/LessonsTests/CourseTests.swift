import ArgumentParser
import Engine
import Foundation
import TestSupport
import Testing

@testable import Lessons

/// The built-in courses, and the progress in them.
@Suite struct CourseTests {
    @Test(arguments: Course.all.map(\.name))
    func `A course has no mistakes`(name: String) throws {
        for chapter in try #require(try Lesson.named(name)).chapters {
            let mistakes = chapter.mistakes(in: try ChapterResult(chapter))
            #expect(mistakes.map { $0.diagnostic(in: name) } == [])
        }
    }

    @Test(arguments: Course.all.map(\.name))
    func `The right answer is never in the same place three times in a row`(name: String) throws {
        let places = try #require(try Lesson.named(name)).chapters.compactMap(
            \.question?.correctChoiceIndex)
        for index in places.indices.dropLast(2) {
            #expect(Set(places[index...index + 2]).count > 1, "\(places)")
        }
    }

    @Test func `No two chapters or courses have the same name`() {
        let names = Course.all.flatMap { [$0.name] + $0.lesson.chapters.flatMap(\.names) }
        #expect(Set(names).count == names.count)
    }

    /// The right answers by theory, for 25 nodes that are 100 ms apart, and phrases that the run
    /// must name. A flood without simultaneous messages costs 2E - (n - 1) of them for E links.
    @Test(
        arguments: [
            // Every way leads through the hub.
            (1, "by-hand", "only n7", []),
            (2, "flood", "more than 500", ["\(2 * 300 - 24) messages", "Each of the 24 told 23"]),
            (
                3, "grid", "after 800 ms",
                ["eight hops", "800 ms", "\(2 * 40 - 24) messages", "576"]
            ),
            (
                4, "ring", "slower, but with fewer messages",
                ["1,200 ms", "\(2 * 25 - 24) messages"]
            ),
            (5, "heap", "after 400 ms", ["1, 3, 7, 15, and all 25"]),
            // At most 80 batches in 100 ms for 10 operations, instead of 56 messages for each value
            // and thus for two operations.
            (6, "batches", "more than half", []),
            (7, "cut", "no", ["15 of 25 nodes"]),
            (8, "gossip", "all of its nodes", []),
            // 24 batches and at most 24 reports in 350 ms for 35 operations.
            (9, "hub", "about 1", []),
            (10, "successor", "everyone who is left", ["24 nodes"]),
            (11, "alive", "yes, for everyone", []),
        ] as [(Int, String, String, [String])])
    func `The released chapters keep their numbers, names and answers`(
        number: Int, name: String, answer: String, phrases: [String]
    ) throws {
        for word in [name, name.uppercased(), "\(number)"] {
            let (lesson, index) = try Lesson.find(word)
            #expect(lesson.name == "basics" && index == number - 1)
        }
        let chapter = Lesson.defaultCourse.chapters[number - 1]
        let (question, result) = (try #require(chapter.question), try ChapterResult(chapter))
        #expect(
            question.choices[
                try #require(result.confirms(question) ? question.correctChoiceIndex : nil)
            ].text
                .singleLineText([:]) == answer)
        let text = chapter.explanation.singleLineText(result.readings)
        for phrase in phrases { #expect(text.contains(phrase), "\(text)") }
    }

    @Test(arguments: Course.all.map(\.name))
    func `The puzzles of a course follow their chapters, which keep their order`(name: String)
        throws
    {
        let lesson = try #require(try Lesson.named(name))
        let exercises = lesson.steps.filter(\.isExercise)
        let names = exercises.map { step in
            (
                lesson.chapters[step.chapterIndex].name,
                step.source.lesson.chapters[step.source.index].name
            )
        }
        let found = Dictionary(uniqueKeysWithValues: names.map { ("\(name)/\($0)", $1) })
        #expect(found == LessonStep.puzzleNamesByChapter.filter { $0.key.hasPrefix("\(name)/") })
        #expect(
            lesson.steps.filter { !$0.isExercise }.map(\.chapterIndex)
                == Array(lesson.chapters.indices))
    }

    @Test func `Challenge 3e is not solved by an interval that passes only with some seeds`() throws
    {
        let (lesson, index) = try Lesson.find("challenge-3e")
        let chapter = lesson.chapters[try #require(index)]
        let attempt = try #require(chapter.puzzle).attempt(
            "dissemination hub, batch-interval 1850ms")
        let grade = try #require(try Grade(attempt, in: chapter))
        #expect(!grade.isSolved && grade.runCount == 10)
    }

    /// Each of these has fewer bytes than the sample solution, and meets the goal with some seeds.
    @Test(arguments: [
        "d 1, d-lazy 3", "d 2, d-lazy 1", "d 2, d-lazy 2", "d 3, d-lazy 0",
    ])
    func `A thinner mesh or less gossip than the best known is late or misses a node`(moves: String)
        throws
    {
        let (lesson, index) = try Lesson.find("fewest-bytes")
        let chapter = lesson.chapters[try #require(index)]
        let attempt = try #require(chapter.puzzle).attempt(moves + ", idontwant")
        let grade = try #require(try Grade(attempt, in: chapter))
        let missed = grade.findings.filter { !$0.isMet }.map(\.condition.quantity.text)
        #expect(!missed.isEmpty && !missed.contains("bytes"), "\(missed)")
    }

    @Test(arguments: [
        "value-size 1kB", "bandwidth 1Gbit", "topology total", "heartbeat-interval 1ms",
        "silent-nodes 0", "seed 1", "dissemination plumtree", "preset ethereum", "kill n3",
    ])
    func `The puzzle about bytes keeps its network, its value and its heartbeat`(move: String)
        throws
    {
        let (lesson, index) = try Lesson.find("fewest-bytes")
        let chapter = lesson.chapters[try #require(index)]
        let puzzle = try #require(chapter.puzzle)
        let error = #expect(throws: ValidationError.self) { try puzzle.attempt(move) }
        #expect(error?.description.contains("change only d, d-lazy, idontwant") == true)
    }

    @Test func `Words name chapters, courses and chapters of courses`() throws {
        let synonyms = [
            "star": 0, "batching": 5, "partition": 6, "anti-entropy": 7, "failover": 9, "swim": 10,
        ]
        for (word, index) in synonyms { #expect(try Lesson.find(word).1 == index) }
        #expect(try Lesson.find("puzzles").1 == nil)
        #expect(try Lesson.find("puzzles", chapter: "3").1 == 2)
        #expect(try Lesson.find("two-links").0.name == "puzzles")
        let error = #expect(throws: ValidationError.self) { try Lesson.find("puzzle") }
        #expect(
            error?.description == "there is no course or file 'puzzle'; did you mean 'puzzles'?")
    }

    @Test(arguments: ["0", "12", "", "gird", "telepathy", "-1", "\(Int.min)"])
    func `An unknown chapter is answered with those there are`(text: String) {
        let description =
            #expect(throws: ValidationError.self) { try Lesson.find(text) }?.description ?? ""
        #expect(description.contains("chapters are 1 to 11, or by-hand, flood, grid"))
        #expect(description.contains("perhaps 'grid'?") == (text == "gird"))
    }

    @Test func `Progress resumes at the first open chapter, and keeps lines that it cannot read`()
        throws
    {
        let stored = """
            {"format":1,"lesson":"basics","chapter":"flood","done":true,"attempt":null,"best":null}
            {"format":2,"something":"later"}
            {"format":1,"lesson":"puzzles","chapter":"two-links","done":true,"attempt":"","best":"link n0 n24"}
            {"format":1,"lesson":"basics","chapter":"by-hand","done":true,"attempt":null,"best":null}

            """
        let file = try TemporaryFile(stored)
        defer { file.remove() }
        let (progress, puzzles) = (LearnerProgress(path: file.path), try Lesson.find("two-links"))
        #expect(
            progress.chapterIndexToResume(in: .defaultCourse) == 2
                && LearnerProgress().chapterIndexToResume(in: .defaultCourse) == 0)
        let chapter = puzzles.0.chapters[try #require(puzzles.1)]
        #expect(progress[chapter, of: puzzles.0].bestSolution == "link n0 n24")
        _ = try LearnerProgress.update(chapter, of: puzzles.0, at: file.path) {
            $0.latestAttempt = "link n1 n3"
        }
        let saved = LearnerProgress(path: file.path)[chapter, of: puzzles.0]
        #expect(
            saved.isDone && saved.bestSolution == "link n0 n24"
                && saved.latestAttempt == "link n1 n3")
        let lines = try String(contentsOfFile: file.path, encoding: .utf8).split(separator: "\n")
        #expect(lines.count == 4 && lines[1].contains("later"))
    }
}
