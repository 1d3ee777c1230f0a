import Engine
import Formats
import Testing

@testable import Lessons

/// Arithmetic and settings in conditions, placeholders and scores. The flood of the grid takes
/// 800 ms and 56 messages, with 25 nodes and 40 links.
@Suite struct ArithmeticTests {
    private static let flood = "do: broadcast n0@0.3"
    private static let sizes = """
        scenario: --topology ring
        compare n-10: --node-count 10
        compare n = 40: --node-count 40
        do: broadcast n0@0.3
        until: 3
        """

    @Test(arguments: [
        ("messages = 2 * links - (nodes - 1)", true), ("messages = 2*links - nodes", false),
        ("max = diameter × --latency", true), ("max / 100ms = 8", true),
        ("messages / nodes ~ 2.2", true), ("messages / nodes > 224%", false),
        ("4 < log2(nodes) < 5", true), ("4 < ln(nodes) < 5", false), ("sqrt(nodes) = 5", true),
        ("nodes = 2^2 + 3 * 7", true), ("nodes - links ~ -14", true), ("900ms > max", true),
        ("reached >= 90% of nodes", true), ("reached at 0.45 / nodes = 12%", true),
        ("loss = 0% and node-count = nodes", true),
    ])
    func `A condition computes`(text: String, holds: Bool) {
        let mistakes = Example.mistakes(in: Example.source("\(Self.flood)\ncheck: \(text)"))
        #expect(holds ? mistakes.isEmpty : mistakes.contains { $0.hasPrefix("5: the run has") })
    }

    @Test(arguments: [
        ("max < 2 * nodes", "compares different units"), ("max + 1 < 2s", "added only to a time"),
        ("diameter < log(nodes)", "there is no function 'log': use ln, log2"),
        ("links < 2 * (nodes", "needs ')' at its end"), ("1 < 2", "has no metric"),
        ("topology = 1", "the setting 'topology' cannot be measured"),
        ("loss at 1 = 0", "a setting is taken at the start"),
        ("rounds / nodes < 1", "the run has no value for 'rounds'"),
        ("unreached / unreached = 1", "is undefined in this run"),
    ])
    func `Wrong arithmetic has its cause`(text: String, expected: String) {
        let mistakes = Example.mistakes(in: Example.source("\(Self.flood)\ncheck: \(text)"))
        #expect(mistakes.count == 1 && mistakes[0].contains(expected), "\(mistakes)")
    }

    @Test(arguments: [(75, true), (76, false)])
    func `The length of arithmetic is counted in characters`(termCount: Int, fits: Bool) {
        let sum = Array(repeating: "1µs", count: termCount).joined(separator: "+")
        let mistakes = Example.mistakes(in: Example.source("\(Self.flood)\ncheck: max > \(sum)"))
        #expect(mistakes.map { $0.contains("at most 300 characters") } == (fits ? [] : [true]))
    }

    @Test func `No name of a metric is taken for arithmetic`() throws {
        for metric in Metric.all { #expect(try Quantity(parsing: metric.name) == Quantity(metric)) }
    }

    @Test func `Placeholders compute, and keep their units`() throws {
        let text = "{2 * max}, {messages / nodes}, {1 / nodes^2}, {nodes / links * 100%}, {loss}"
        #expect(try Example.filled(text, Self.flood) == "1,600 ms, 2.24, 0.0016, 62.5 %, 0 %")
    }

    @Test func `Clusters of different sizes are compared`() throws {
        let text = "{nodes of n-10} {nodes of n = 40} {max of n = 40 / max of n-10}"
        #expect(try Example.filled(text, Self.sizes) == "10 40 4")
        let check = "\ncheck: max of n = 40 = 4 * max of n-10"
        #expect(Example.mistakes(in: Example.source(Self.sizes + check)) == [])
    }

    @Test func `A setting is the score of a puzzle`() throws {
        let chapter = try Example.chapter(
            """
            \(Self.flood)
            until: 5
            change: batch-interval
            goal: max <= 3s and messages / links < 2
            maximize: batch-interval
            solution: batch-interval 100ms
            """)
        let result = try ChapterResult(chapter)
        #expect(result.untouchedGrade?.score == 0 && result.solutionGrade?.score == 100)
        #expect(chapter.mistakes(in: result) == [])
    }
}
