import ArgumentParser
import Engine
import Formats
import TestSupport
import Testing

@testable import Lessons

/// Moves, and their grades.
@Suite struct PuzzleTests {
    private static let ring = "scenario: --topology ring --node-count 6\n"
    private static let everything = """
        scenario: --node-count 9
        do: broadcast n0@0.3
        change: links, drops, crashes, topology, dissemination, batch-interval, gossip-mode, gossip-relay
        goal: unreached = 0
        solution: kill n8
        """

    private func grade(_ moves: String, _ fields: String) throws -> Grade {
        let chapter = try Example.chapter(fields)
        let puzzle = try #require(chapter.puzzle)
        return try #require(try Grade(puzzle.attempt(moves), in: chapter))
    }

    @Test(arguments: [
        ("", ""), ("link n8 n0; link n0 n4", "link n0 n4, link n0 n8"),
        ("link n0 n8@0 unlink n0 n1@0", "link n0 n8, unlink n0 n1"),
        ("link n0 n8, unlink n8 n0", ""), ("Link n0 n8.", "link n0 n8"),
        ("kill n5, kill n2-n3, kill n5", "kill n2, kill n3, kill n5"),
        ("kill n2,n5, n3; link n0-n8 at 0s", "link n0 n8, kill n2, kill n3, kill n5"),
        ("drop next n0>n1, drop n0>n1", "drop n0>n1"),
        (
            "link n0 n4, ring, ––batch-interval 50 ms",
            "topology ring, batch-interval 50ms, link n0 n4"
        ),
        ("heap, link n3>n0", "topology heap, link n3>n0"), ("batch-interval 0ms", ""),
        ("gossip-mode push, no-gossip-relay", "gossip-mode push, no-gossip-relay"),
    ])
    func `Moves have one form, which gives the same attempt`(moves: String, line: String) throws {
        let puzzle = try #require(try Example.chapter(Self.everything).puzzle)
        let attempt = try puzzle.attempt(moves.replacing("––", with: "–"))
        #expect(attempt.movesText == line)
        let again = try puzzle.attempt(line)
        #expect(again.movesText == line && again.counts == attempt.counts)
    }

    @Test(arguments: [
        ("kill n0", "n0 gets the value"), ("kill one", "must name nodes"),
        ("drop message 3", "must name nodes"),
        ("link n0>n8", "links go both ways"), ("link n0 n1", "has a link to n1 already"),
        ("latency 1", "not latency"), ("link n0 n8@0.3", "leave out the time"),
        ("link n0 n8 link n1 n7", "with commas"), ("drop n0>n8", "n0 has no link to n8"),
        ("batch-interval 5ms latency 1", "not latency"),
        ("batch-interval 5ms latency=1", ""), ("seed 3", "not seed"),
        ("heal", "'heal' is not allowed"),
        ("add-node n1", "is not allowed"), ("broadcast n8", "is not allowed"),
        ("topology grid+n0-n8", "a plain name"), ("topology /etc/hosts", "none is read here"),
    ])
    func `A move outside the rules is refused`(moves: String, reason: String) throws {
        let puzzle = try #require(try Example.chapter(Self.everything).puzzle)
        let error = #expect(throws: ValidationError.self) { try puzzle.attempt(moves) }
        #expect(
            reason.isEmpty || error?.description.contains(reason) == true,
            "\(error?.description ?? "")")
    }

    @Test func `An attempt is graded by its distance from the goal, and its score`() throws {
        let untouched = try grade("", Example.puzzle)
        #expect(
            untouched.shortfall == "max 600 ms, needs <= 300 ms"
                && untouched.findings[0].closeness == 0.5)
        let (one, two) = (
            try grade("link n0 n6", Example.puzzle),
            try grade("link n0 n4, link n0 n8", Example.puzzle)
        )
        #expect(one.isSolved && two.isSolved && (one.score, two.score) == (1, 2))
        let puzzle = try #require(try Example.chapter(Example.puzzle).puzzle)
        #expect(
            one.beats(two, in: puzzle) && !two.beats(one, in: puzzle) && !one.beats(one, in: puzzle)
        )
        #expect(two.beats(untouched, in: puzzle) && !untouched.beats(nil, in: puzzle))
    }

    @Test(arguments: [
        // 6 origins without a fault, and 5 for each crash.
        ("any", "survive: any crash", 36, true), ("n0", "survive: any crash", 6, true),
        ("n0", "survive: any two crashes", 11, false),
        ("n0", "survive: any link failure\nseeds: 2", 14, true),
        ("n0", "survive: kill n1@0 kill n3@0.1", 2, false),
    ])
    func `A ring survives one fault, and not two`(
        origin: String, faults: String, runCount: Int, survives: Bool
    ) throws {
        let fields =
            Self.ring
            + "do: broadcast \(origin)@0.3\nchange: links\ngoal: unreached = 0\nsolution: -\n"
            + faults
        let ring = try grade("", fields)
        #expect(ring.runCount == runCount && ring.isSolved == survives)
        #expect(try !grade("unlink n2 n3", fields).isSolved)
    }

    @Test func `The worst run is the one to show`() throws {
        let fields =
            Self.ring + "do: broadcast any@0.3\nchange: links\ngoal: max <= 3s\nsolution: -\n"
        let line = try grade("unlink n2 n3", fields)
        #expect(line.isSolved && line.sceneToShow.name == "from n2")
        #expect(line.sceneToShow.cues.map(\.command) == [.broadcast(at: NodeID(2))])
        let broken = try grade("unlink n2 n3", fields + "survive: any crash")
        #expect(
            broken.shortfall
                == "some nodes are never reached, needs max <= 3 s (from n1, n0 crashes)")
        #expect(
            broken.findings.map(\.sentence)
                == ["A value never reaches some nodes. The time must be at most 3 s."])
    }

    @Test func `A mean time is not called a number`() {
        #expect(Quantity(Metric.meanDeliveryLatency).noun == "mean delivery latency")
    }

    @Test func `A dropped message is that of the first on its link`() throws {
        let fields =
            Self.ring + "do: broadcast n0@0.3\nchange: drops\ngoal: unreached >= 1\nsolution: -"
        #expect(try !grade("drop n2>n3", fields).isSolved)
        #expect(try grade("drop n2>n3, drop n4>n3", fields).isSolved)
        #expect(try !grade("drop n3>n2, drop n3>n4", fields).isSolved)
    }

    @Test(arguments: [
        (
            "link n0 n6", "link n0 n2",
            "9: the solution misses the goal: max 500 ms, needs <= 300 ms"
        ),
        (
            "link n0 n6", "kill n3",
            "9: 'kill n3' is not allowed: this puzzle lets you change only links"
        ),
        ("solution: link n0 n6", "", "7: a puzzle needs a sample solution"),
        (
            "change: links", "change: link",
            "6: 'link' cannot be changed in a puzzle; did you mean 'links'?"
        ),
        ("change: links", "change: seed", "6: 'seed' cannot be changed"),
        ("n0@0.3", "n0@0.3 unlink n1 n2@1", "5: a puzzle's commands cannot change the topology"),
        ("n0@0.3", "any@0.3 broadcast n1@1", "5: with 'broadcast any', write every broadcast"),
        (
            "minimize: added-links", "minimize: added links",
            "8: there is no metric 'added'; did you mean 'added-links'?"
        ),
        ("minimize: added-links", "optimal: trust me", "8: 'optimal' needs a score"),
        ("minimize: added-links", "survive: any storm", "8: write 'any crash'"),
        ("300ms", "600ms", "7: the goal is met without a move"),
    ])
    func `A mistake in a puzzle has its line`(old: String, new: String, expected: String) {
        #expect(Example.mistakes(in: Example.source(Example.puzzle)) == [])
        let fields = Example.puzzle.replacing(old, with: new)
        let source = Example.source(
            new == "600ms" ? fields.replacing("minimize: added-links", with: "") : fields)
        let mistakes = Example.mistakes(in: source)
        #expect(mistakes.count == 1 && mistakes[0].hasPrefix(expected), "\(mistakes)")
    }

    @Test func `A fault to survive always happens, and spares the origin`() throws {
        let start = Self.ring + "change: links\ngoal: unreached = 0 and max <= 3s\nsolution: -\n"
        let late = try grade(
            "unlink n0 n5", start + "do: broadcast n0@0.3\nsurvive: kill n1@5 restart n1@6")
        #expect(!late.isSolved && late.end == .zero + .seconds(8))
        let early = try grade("", start + "do: broadcast any@0.3\nsurvive: kill n3@0\nuntil: 600")
        #expect(early.isSolved && early.runCount == 11)
    }

    @Test func `The run that is shown has the number that is shown`() throws {
        let fields =
            "scenario: --topology line --node-count 6\ndo: broadcast any@0\nchange: links\n"
        let line = try grade("", fields + "goal: unreached = 0\nsurvive: any crash\nsolution: -")
        #expect(line.shortfall == "unreached 4, needs 0 (from n0, n1 crashes)")
        #expect(line.sceneToShow.name == "from n0, n1 crashes")
    }

    @Test func `Moves have the names of the map, if those can be read back`() throws {
        let file = try TemporaryFile("Zürich,Bad Ems\nBad Ems,all\nall,St John's\n", ending: ".csv")
        defer { file.remove() }
        let fields =
            "scenario: --topology \(file.path)\nchange: links, drops, crashes\ngoal: links = 9\nsolution: -"
        let lesson = try Lesson(Example.source(fields), name: "a", files: .anywhere)
        let puzzle = try #require(lesson.chapters[0].puzzle)
        let attempt = try puzzle.attempt("link n0 n3, unlink n1 n0, kill n0, drop n1>n2")
        #expect(
            attempt.moves.prefix(3) == ["link n0 n3", "unlink Zürich \"Bad Ems\"", "kill Zürich"])
        #expect(try puzzle.attempt(attempt.movesText) == attempt)
    }
}
