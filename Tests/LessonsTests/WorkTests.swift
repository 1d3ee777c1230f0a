import Testing

@testable import Engine
@testable import Lessons

/// The limit on work. The budgets are small, so that the tests are cheap.
@Suite struct WorkTests {
    private static let limit = 10_000
    private static let refusal =
        "this takes more than 10,000 events, or as much work: use fewer nodes, fewer messages or "
        + "less time"

    /// Returns the error of running the chapter; nil if there is none.
    private func message(_ fields: String, _ text: String = "Watch.") throws -> String? {
        let chapter = try Example.chapter(fields, text)
        do {
            _ = try ChapterResult(
                chapter, within: WorkBudget(chapterLimit: Self.limit, otherWorkFactor: 1))
            return nil
        } catch {
            return error.message
        }
    }

    @Test func `The work of a flood is its messages`() throws {
        let chapter = try Example.chapter("scenario: --topology total\ndo: broadcast n0@0.3")
        let budget = WorkBudget()
        _ = try ChapterResult(chapter, within: budget)
        // 2E - (n - 1) messages, which are nearly all in flight at once and then count twice.
        #expect((576..<3 * 576).contains(budget.spent), "\(budget.spent)")
    }

    @Test func `A run stops near its limit, even within one instant`() throws {
        let fields =
            "scenario: --node-count 100 --batch-interval 1us --send-empty-batches --latency 10"
        var run = MeteredRun(try Example.chapter(fields).scenes[0].scenario)
        let isDone = run.run(until: .zero + .seconds(2), workLimit: 2_000)
        let work = run.work
        #expect(!isDone && (2_000..<3_000).contains(work), "\(work)")
        #expect(try message(fields) == Self.refusal)
    }

    /// Each chapter has far fewer events than the limit.
    @Test(arguments: [
        // Batches of many values.
        "scenario: --topology total --node-count 30 --rate 900 --batch-interval 400ms\nuntil: 1.3",
        // Timers that visit all neighbours, and send nothing.
        "scenario: --topology total --node-count 200 --batch-interval 1ms --no-send-empty-batches"
            + "\nuntil: 0.025",
        // Heartbeats that look for more peers than there are.
        "scenario: --topology total --node-count 60 --dissemination gossipsub --d 100 "
            + "--heartbeat-interval 10ms --latency 1\nuntil: 0.7",
        // Faults in a large cluster.
        "scenario: --node-count 1000\ndo: cut n0|n1@0.1 heal@0.2 cut n0|n1@0.3 heal@0.4",
        // The links of many runs.
        "scenario: --topology total --node-count 60\ndo: broadcast any@0.3\nuntil: 0.31\n"
            + "change: links\ngoal: links > 1\nsolution: unlink n0 n1",
        // The nodes of many runs.
        "scenario: --node-count 100\nseeds: 100\nchange: links\ngoal: links > 1\n"
            + "solution: unlink n0 n1",
        // Shortest paths.
        "scenario: --node-count 1000\ncheck: diameter > 1",
    ])
    func `Work other than events counts`(fields: String) throws {
        #expect(try message(fields) == Self.refusal)
    }

    @Test func `A set of values costs more as it grows`() throws {
        let fields =
            "scenario: --node-count 2 --dissemination none --gossip-mode push-pull "
            + "--gossip-interval 10ms --latency 1"
        let scenario = try Example.chapter(fields).scenes[0].scenario
        let work = [0, 2_560].map { valueCount in
            var run = MeteredRun(scenario)
            for _ in 0..<valueCount { run.apply(.broadcast(at: NodeID(0))) }
            _ = run.run(until: .zero + .milliseconds(100), workLimit: .max)
            let before = run.work
            _ = run.run(until: .zero + .milliseconds(600), workLimit: .max)
            return run.work - before
        }
        // 100 exchanges of a timer and two messages, which have 40 words each in the second run.
        #expect((250...350).contains(work[0]) && work[1] > 500, "\(work)")
    }

    @Test func `Each time at which a metric is taken counts`() throws {
        let text = (1...400).map { "{nodes at \($0)ms}" }.joined(separator: " ")
        #expect(try message("scenario: --node-count 100", "{nodes}") == nil)
        #expect(try message("scenario: --node-count 100", text) == Self.refusal)
    }

    @Test func `Each chapter has a budget of its own`() throws {
        let chapter = try Example.chapter("scenario: --node-count 400")
        let budget = WorkBudget(chapterLimit: 2_000, otherWorkFactor: 1)
        for _ in 0..<20 { _ = try ChapterResult(chapter, within: budget) }
        #expect(budget.spent > 6_000)
    }

    @Test func `The links of a complete graph do not outweigh the events of an epidemic`() throws {
        let chapter = try Example.chapter(
            "scenario: --preset epidemic --topology complete --node-count 1000")
        let budget = WorkBudget()
        _ = try ChapterResult(chapter, within: budget)
        #expect(budget.spent < WorkBudget.chapterLimit / 100)
    }

    @Test(arguments: [
        String(repeating: "scenario: --seed 1\n", count: 20),
        "scenario: --topology total --node-count 200\ndo: "
            + (1...5).map { "unlink n0 n\($0)@1" }.joined(separator: " "),
        "do: broadcast" + String(repeating: " %", count: 2_000) + "@1",
    ])
    func `Reading has a budget too, and stops at the first chapter that exceeds it`(fields: String)
    {
        let source = Example.source(fields) + "## Without code\n"
        let error = #expect(throws: InvalidLesson.self) {
            try Lesson(
                source, name: "mine.md",
                within: WorkBudget(chapterLimit: Self.limit, otherWorkFactor: 1))
        }
        #expect(
            error?.errors.map { $0.message.prefix(33) } == ["the lesson takes more than 30,000"])
    }

    @Test func `The moves of a solution count before they are made`() throws {
        let fields = "scenario: --topology total --node-count 100\nchange: links\ngoal: links > 1\n"
        let puzzle = try #require(try Example.chapter(fields + "solution: unlink n0 n1").puzzle)
        let moves = (1...20).map { "unlink n0 n\($0)" }.joined(separator: ", ")
        let error = #expect(throws: (any Error).self) {
            try puzzle.attempt(
                moves, within: WorkBudget(chapterLimit: Self.limit, otherWorkFactor: 1))
        }
        #expect(error.map { "\($0)" } == Self.refusal)
    }

    @Test func `A metered run has the report of a watched run`() throws {
        let fields = "scenario: --node-count 6 --rate 50 --time-limit 1 --recovery 0.5 --loss 10%"
        let scenario = try Example.chapter(fields).scenes[0].scenario
        var (metered, watched) = (MeteredRun(scenario), WatchedRun(scenario))
        while !metered.run(until: .zero + .seconds(2), workLimit: metered.work + 1) {}
        watched.run(until: .zero + .seconds(2))
        let (report, holders) = (metered.report(), metered.holders())
        #expect(RunOutcome(report) == RunOutcome(watched.report))
        #expect(holders == watched.spreads(of: 0..<Int.max).map(\.holders))
    }

    // MARK: Long texts

    @Test func `The screen lays out only the start of a long text`() throws {
        let table = String(repeating: "| a | b |\n", count: 2_000)
        let paragraph = String(repeating: "word ", count: 10_000)
        let texts = try [table, paragraph].map { try Example.chapter("", $0).introduction }
        #expect(
            texts[0].visibleLines(width: 76, [:]).map(\.text)
                == Array(repeating: "a   b", count: 20))
        #expect(texts[0].lines(width: 76, [:]).count == 2_000)
        #expect(texts[1].singleLineText([:]).count == 3_999)
    }

    @Test func `One wide cell does not widen all rows beyond any screen`() throws {
        let wide = "| \(String(repeating: "x", count: 2_000)) | b |\n"
        let text = try Example.chapter("", wide + "| a | b |").introduction
        #expect(text.lines(width: 76, [:]).map(\.count) == [2_001, 201])
    }
}
