import Charts
import Engine
import Files
import Formats
import Foundation
import Lessons
import Testing

@testable import GossipLab
@testable import GossipTUI

/// The exports, the progress and the courses of released versions.
@Suite struct StoredDashboardFileTests {
    private static func run() throws -> ClusterRun {
        ClusterRun(try StoredFile.session(at: StoredFile.path("0.7.0/session.json")))
    }

    /// Returns the lines of a stored table, without the columns of removed models.
    private static func rows(ofTable name: String) throws -> [Substring] {
        let cell = /(?:^|,)("[^"]*"|[^,]*)/
        let rows = try StoredFile.text(name).split(separator: "\n").map { line in
            line.matches(of: cell).map(\.output.1)
        }
        let kept = rows[0].indices.filter { !rows[0][$0].hasPrefix("legacy-") }
        return rows.map { row in kept.map { row[$0] }.joined(separator: ",")[...] }
    }

    @Test func `The table of a session keeps its columns and cells`() throws {
        let stored = try Self.rows(ofTable: "0.7.0/session.csv")
        let lines = MetricsTable(try Self.run().stretches).text.split(separator: "\n")
        let cells = { (line: Substring) in
            line.split(separator: ",", omittingEmptySubsequences: false)
        }
        try #require(lines.count == stored.count && lines[0].hasPrefix(stored[0]))
        for (line, old) in zip(lines, stored).dropFirst() {
            for (name, pair) in zip(cells(stored[0]), zip(cells(line), cells(old)))
            where pair.0 != pair.1 {
                // Version 0.7.0 took quantiles from the buckets of a histogram.
                let error = abs((Double(pair.0) ?? 0) / (Double(pair.1) ?? 1) - 1)
                #expect(name.contains("latencies.0.") && error < 0.008, "\(name): \(pair)")
            }
        }
    }

    @Test func `The diagram of a session keeps its messages`() throws {
        let records = try Self.run().history.run.messages(400, near: nil, .value(ValueID(12)))
        let diagram = SequenceDiagram(title: "Messages: value 12", records, names: NodeNames())
        let stored = try StoredFile.text("0.7.0/messages.mmd")
        #expect(diagram.mermaid + "\n" == stored)
    }

    @Test func `The progress has its chapters and solutions`() throws {
        let lesson = try Lesson(path: StoredFile.path("0.7.0/lesson.md"))
        let text = try StoredFile.text("0.7.0/progress.ndjson")
            .replacing("/home/user/lesson.md", with: lesson.id)
        let progress = try StoredFile.withFile(text) { LearnerProgress(path: $0) }
        let done = [lesson, try #require(try Lesson.named("puzzles"))].flatMap { lesson in
            lesson.chapters.map { progress[$0, of: lesson] }.filter(\.isDone)
        }
        let expected = [
            "flood: ", "bridge: link \"Bad Ems\" Gera", "lose: kill n4, drop n0>n1",
            "lose: drop n1>n0, drop n5>n0", "two-links: link n0 n24, link n4 n20",
            "challenge-3e: dissemination hub, batch-interval 1s",
        ]
        let solutions = done.map { "\($0.chapter): \($0.bestSolution ?? "")" }
        #expect(solutions == expected)
        #expect(
            done.dropFirst(2).first?.latestAttempt == "batch-interval 50ms, kill n4, drop n0>n1")
    }

    @Test func `The progress has its right answers`() throws {
        let lesson = try Lesson(path: StoredFile.path("0.8.0/lesson.md"))
        let text = try StoredFile.text("0.8.0/progress.ndjson").replacing(
            "FOLDER/lesson.md", with: lesson.id)
        let progress = try StoredFile.withFile(text) { LearnerProgress(path: $0) }
        let done = lesson.chapters.map { progress[$0, of: lesson] }.filter(\.isDone)
        #expect(done.map(\.isCorrect) == [true, false] && done.last?.bestSolution == "link n0 n4")
    }

    @Test func `The progress has its chapters of a course`() throws {
        let lesson = try #require(try Lesson.named("article"))
        let text = try StoredFile.text("0.15.0/progress.ndjson")
        let progress = try StoredFile.withFile(text) { LearnerProgress(path: $0) }
        let done = lesson.chapters.filter { progress[$0, of: lesson].isDone }
        #expect(Set(done.map(\.name)) == ["trade-off", "four-designs"])
    }

    @Test(arguments: [
        "0.8.0/session-gossipsub", "0.9.0/session-partition", "0.10.0/session-origin",
        "0.11.0/session-default-node", "0.12.0/session-durable", "0.13.0/session-control",
        "0.13.0/session-partition", "0.13.0/session-reset", "0.14.0/session-closed",
        "0.14.0/session-predecessor", "0.14.0/session-steady", "0.14.0/session-steady-off",
        "0.15.0/session-faults", "0.15.0/session-intervals", "0.15.0/session-large",
    ])
    func `The table of a session keeps its cells`(name: String) throws {
        let run = ClusterRun(
            try StoredFile.session(at: StoredFile.path("\(name).json")))
        let stored = try Self.rows(ofTable: "\(name).csv")
        let lines = MetricsTable(run.stretches).text.split(separator: "\n")
        #expect(lines.count == stored.count)
        for (line, old) in zip(lines, stored) { #expect(line.hasPrefix(old)) }
    }

    @Test(arguments: ["0.7.0", "0.8.0"])
    func `The chapters of the courses keep their names`(version: String) throws {
        struct Expected: Decodable { let courses: [String: [String]] }
        let text = try StoredFile.text("\(version)/expected.json")
        for (course, names) in try JSONDecoder().decode(Expected.self, from: Data(text.utf8))
            .courses
        {
            let chapters = try Lesson.named(course)?.chapters.map(\.name) ?? []
            #expect(Set(names).subtracting(chapters) == [], "\(course)")
        }
    }

    @Test func `A stored file is replaced by its own kind only`() throws {
        let kinds: [String: [FileKind]] = [
            "session": Exports.Kind.json.replaceableFileKinds,
            "table": Exports.Kind.csv.replaceableFileKinds,
            "screen": Exports.Kind.svg.replaceableFileKinds, "trace": NDJSONTrace.kinds,
            "mermaid": [DiagramExport.mermaidFileKind], "diagram": [DiagramExport.svgFileKind],
        ]
        let files: [String: [String]] = [
            "0.4.0/session.json": ["session"], "0.5.0/session.json": ["session"],
            "0.6.0/session.json": ["session"], "0.7.0/session-graph.json": ["session"],
            "0.6.0/session.csv": ["table"], "0.7.0/session.csv": ["table"],
            "0.4.0/trace.ndjson": ["trace"], "0.7.0/trace.ndjson": ["trace"],
            "0.7.0/messages.mmd": ["mermaid"], "0.7.0/store-graph/messages.svg": ["diagram"],
            "0.7.0/store-stress/messages.svg": ["diagram"], "0.7.0/store-graph/log.ndjson": [],
            "0.6.0/report-seeds.json": [], "0.7.0/report-graph.json": [], "0.7.0/saved.json": [],
            "0.7.0/sweep.csv": [], "0.7.0/sweep.ndjson": [],
        ]
        for (name, expected) in files {
            let replacing = try StoredFile.withFile(StoredFile.text(name)) { path in
                kinds.filter { _, kinds in
                    do { _ = try AtomicFile(path: path, mayReplaceKinds: kinds) } catch {
                        return false
                    }
                    return true
                }
            }
            #expect(Array(replacing.keys) == expected, "\(name)")
        }
    }
}
