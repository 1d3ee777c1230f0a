import Engine
import Files
import Formats
import Maelstrom
import TestSupport
import Testing

@testable import GossipLab

@Suite struct RunFileTests {
    /// Returns the report on a short run with this seed.
    private static func report(seed: UInt64) -> RunReport {
        var scenario = Scenario()
        scenario.nodeCount = 5
        scenario.workload.timeLimit = .seconds(1)
        scenario.recovery = .seconds(1)
        scenario.seed = seed
        return Experiment(scenario).run()
    }

    private static func verify(
        _ text: String,
        while shouldContinue: @escaping @Sendable (Int, Double) -> Bool = { _, _ in true }
    ) throws -> (runCount: Int, last: RunLine)? {
        let file = try TemporaryFile(text)
        defer { file.remove() }
        var lines = try NumberedLines(path: file.path)
        let first = try lines.readFirstEntry()
        var runs = RunFile(first, followedBy: lines)
        return try runs.verify(while: shouldContinue)
    }

    private static func failure(_ text: String) throws -> String {
        try #require(throws: InputFailure.self) { try verify(text) }.description
    }

    @Test func aReportOverSeveralLinesIsVerified() throws {
        let report = Self.report(seed: 3)
        let verified = try Self.verify(report.json.prettyDescription + "\n")
        #expect(verified?.runCount == 1)
        #expect(verified?.last.scenario == report.scenario)
        #expect(verified?.last.outcome == RunOutcome(report))
    }

    @Test(arguments: LongTests.areWanted ? [1, 2, 256, 257] : [1, 257])
    func reportsOnALineEachAreVerified(count: Int) throws {
        let line = Self.report(seed: 3).line + "\n"
        let last = Self.report(seed: 4)
        let text = String(repeating: line, count: count - 1) + last.line + "\n"
        let verified = try Self.verify(text)
        #expect(verified?.runCount == count)
        #expect(verified?.last.scenario == last.scenario)
        #expect(verified?.last.outcome == RunOutcome(last))
    }

    @Test func theFirstReportThatIsWrongIsNamed() throws {
        let lines = (1...4).map { Self.report(seed: $0).line + "\n" }
        var edited = lines
        edited[3] = "x\n"
        #expect(try Self.failure(edited.joined()).contains(", line 4: it is not JSON"))
        edited[2] = lines[2].replacing("\"recv-count\":", with: "\"recv-count\":1")
        let words = try Self.failure(edited.joined())
        #expect(words.contains(", line 3: it was edited"))
        #expect(words.contains("gossip-lab run --format ndjson") && words.contains("--seed 3'"))
        #expect(words.contains("\"recv-count\":1"))
        edited[1] = String(lines[1].dropLast(2))
        #expect(try Self.failure(edited[..<2].joined()).contains(", line 2: it is cut off"))
    }

    @Test func `an indented report after another report is not called cut off`() throws {
        let report = Self.report(seed: 3)
        let words = try Self.failure("\(report.line)\n\(report.json.prettyDescription)\n")
        #expect(words.contains(", line 2: it begins an indented report, which cannot follow"))
        #expect(try Self.failure("\(report.line)\n{").contains(", line 2: it is cut off"))
    }

    @Test func aLineOfALongReportThatIsWrongIsNamed() throws {
        let lines = Self.report(seed: 3).json.prettyDescription.split(separator: "\n")
        let index = try #require(lines.firstIndex { $0.contains("lost-count") })
        var edited = lines
        edited[index] += " "
        let words = try Self.failure(edited.joined(separator: "\n") + "\n")
        #expect(words.contains(", line \(index + 1): it was edited"))
        #expect(words.contains("gossip-lab run --format json"))
    }

    @Test func whatIsNoWholeRunOfThisProgramIsRefused() throws {
        let line = Self.report(seed: 3).line + "\n"
        for (text, reason) in [
            ("{\n", "cut off"), ("version,node-count\n", "not JSON"),
            ("[]\n", "not a run of gossip-lab"),
            (line.replacing("}\n", with: ",\"partial\":true}\n"), "ended early"),
            (line.replacing("\"version\":", with: "\"verse\":"), "'version' is missing"),
        ] {
            #expect(try Self.failure(text).contains(", line 1: it"))
            #expect(try Self.failure(text).contains(reason))
        }
    }

    @Test func whatIsNotWantedAnyMoreIsNotVerified() throws {
        let line = Self.report(seed: 3).line + "\n"
        #expect(try Self.verify(line) { _, _ in false } == nil)
    }
}

/// Replay of sessions that the dashboard exported.
@Suite struct SessionReplayTests {
    /// An exported session: a run without a time limit, with two commands.
    private static var text: String {
        var scenario = Scenario()
        scenario.nodeCount = 9
        scenario.workload.timeLimit = nil
        var history = RunHistory(scenario)
        history.advance(to: .zero + .milliseconds(700))
        history.apply(.change(.topology(.heap)))
        history.apply(.broadcast(at: NodeID(8)))
        history.advance(to: .zero + .seconds(2))
        let session = Session(
            scenario: scenario, entries: history.entries, end: history.end,
            digest: history.run.digest)
        return session.json(with: history.run.report).prettyDescription + "\n"
    }

    /// Replays the session in `text`.
    private static func verify(_ text: String) throws -> Session {
        let file = try TemporaryFile(text)
        defer { file.remove() }
        var lines = try NumberedLines(path: file.path)
        let first = try lines.readFirstEntry()
        return try Session(
            JSONValue(parsing: first.bytes[...]), replaying: first, of: lines)
    }

    private static func failure(_ text: String) throws -> String {
        try #require(throws: InputFailure.self) { try verify(text) }.description
    }

    @Test func aSessionIsTheSameRunAgain() throws {
        #expect(try Self.verify(Self.text).entries.count == 2)
    }

    @Test(arguments: [
        ("\"us\": 700000", "\"us\": 699999", "\"digest\""),
        ("\"complete-count\": ", "\"complete-count\": 9", "in the run:"),
        ("\"do\": \"heap\"", "\"do\": \"cube\"", "cube"),
        ("\"version\": \"", "\"verse\": \"", "'version' is missing"),
    ])
    func whatWasEditedIsSaid(old: String, new: String, words: String) throws {
        let edited = Self.text.replacing(old, with: new, maxReplacements: 1)
        try #require(edited != Self.text)
        #expect(try Self.failure(edited).contains(words))
    }
}
