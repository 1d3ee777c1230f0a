import Testing

@testable import Lessons

/// The claims of a chapter with many seeds.
@Suite struct SeedSensitivityTests {
    /// A rumour that misses some of 50 nodes; their number depends on the seed.
    private static let rumor = """
        scenario: --preset epidemic --gossip-peers all --node-count 50 --dissemination rumor \\
          --rumor-counter 1
        """

    private func sensitivity(_ fields: String, _ text: String = "Watch.") throws -> SeedSensitivity
    {
        let chapter = try Example.chapter(fields, text)
        return SeedSensitivity(
            chapter, ownSeedResult: try ChapterResult(chapter), seedCount: 20)
    }

    @Test func `The claims about a flood hold with every seed`() throws {
        let result = try sensitivity("do: broadcast n0@0.3\ncheck: messages = 56", Example.question)
        #expect(result.claims.map(\.kind) == [.check, .answer, .number])
        #expect(result.claims.map(\.passingSeedCount) == [20, 20, 20])
        #expect(result.claims.map(\.valueRange) == [56...56, 800...800, 800...800])
        #expect(result.mistakes.isEmpty)
    }

    @Test func `A claim holds with as many seeds as in separate runs`() throws {
        let counts = try (1...20).map {
            Int(try Example.filled("{unreached}", "\(Self.rumor) --seed \($0)")) ?? -1
        }
        let expected = counts.count { $0 == counts[0] }
        let fields = "\(Self.rumor) --seed 1\ncheck: unreached = \(counts[0])"
        let result = try sensitivity(fields)
        #expect(result.claims.map(\.passingSeedCount) == [expected])
        #expect(result.claims[0].valueRange?.upperBound == counts.max().map(Double.init))
        #expect(result.mistakes.map(\.line) == [6])
        #expect(result.mistakes.first?.message.contains("with \(expected) of 20 seeds") == true)
        #expect(try sensitivity(fields, "In this\nrun, few miss it.").mistakes.isEmpty)
    }

    @Test(arguments: [("How many?", 1), ("How many in this run?", 0)])
    func `Only the question itself can qualify its answer`(question: String, mistakeCount: Int)
        throws
    {
        let text = """
            Watch.
            ### \(question)
            - [x] few `unreached <= 8`
            - [ ] many `unreached > 8`

            In this run, {unreached}.
            """
        #expect(try sensitivity(Self.rumor, text).mistakes.count == mistakeCount)
    }

    @Test func `A sample solution is graded with each seed`() throws {
        let result = try sensitivity(Example.puzzle)
        #expect(result.claims.map(\.kind) == [.solution] && result.claims[0].passingSeedCount == 20)
    }
}
