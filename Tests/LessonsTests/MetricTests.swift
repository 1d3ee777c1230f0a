import Engine
import Foundation
import Testing

@testable import Lessons

/// The metrics against theory, for nodes that are 100 ms apart.
@Suite struct MetricTests {
    @Test(arguments: [
        // A flood costs 2E - (n - 1) messages, of which n - 1 are useful.
        (
            "{max} {latency} {messages} {redundant} {msgs/value}", "do: broadcast n0@0.3",
            "800 ms 800 ms 56 32 56"
        ),
        (
            "{reached at 0.45} {max at 0.45} {reached-share at 0.45}", "do: broadcast n0@0.3",
            "3 never 12 %"
        ),
        ("{nodes} {links} {diameter} {min-degree} {max-degree}", "until: 1", "25 40 8 2 4"),
        (
            "{cut-vertices} {bridges} {mean-hops}", "scenario: --topology line --node-count 5",
            "3 4 2"
        ),
        (
            "{diameter at 0.5} {diameter}",
            "scenario: --topology ring\ndo: unlink n0 n1@0.2 unlink n5 n6@1", "24 infinite"
        ),
        (
            "{reached} {unreached} {missing} {values}",
            "scenario: --topology line\ndo: broadcast n0@0 kill n5@3 broadcast n0@3.1", "5 19 1 2"
        ),
        ("{values}", "do: broadcast n0@0.3 broadcast n0@0.3", "2"),
        (
            "{max of a} {max of b at last}",
            "compare a: --topology ring\ncompare b at last:\ndo: broadcast n0@0\ndo a: kill n1@0",
            "never 800 ms"
        ),
        (
            "{mean} {error}", "scenario: --dissemination push-sum --node-count 9\nuntil: 200",
            "5 0 %"
        ),
    ])
    func `Placeholders have the numbers of the run`(text: String, fields: String, expected: String)
        throws
    {
        #expect(try Example.filled(text, fields) == expected)
    }

    @Test func `A crash is suspected, declared and detected, and a pause is a false death`() {
        let start = "scenario: --preset memberlist-lan --rate 0 --node-count 8\nuntil: 20\n"
        let crash = """
            do: kill n3@1
            check: first-suspicion < first-death and first-death <= detect and detect < 12s
            check: dead = 1 and false-deaths = 0 and suspicions = 1 and sides = 1 and dead at 1 = 0
            """
        let pause = "do: pause n3@1 resume n3@15\ncheck: false-deaths = 1 and dead = 0"
        let quiet = "check: first-suspicion = never and suspicions = 0"
        for fields in [crash, pause, quiet] {
            #expect(Example.mistakes(in: Example.source(start + fields)) == [])
        }
    }

    @Test(arguments: [
        ("links <= 40", true), ("links < 40", false), ("links ≥ 40", true), ("links > 40", false),
        ("links == 40", true), ("links ~ 44", true), ("links ~ 45", false), ("links > nodes", true),
        ("max = 0.8s, max < never", true), ("max ≤ 1,200 ms", true), ("reached-share >= 99%", true),
        ("reached >= 99%", true), ("reached at 0.15 < 20%", true), ("links < = 40", true),
        ("rounds < 9", false),
        ("rounds >= 0", false),
    ])
    func `A condition compares`(text: String, holds: Bool) {
        let source = Example.source("do: broadcast n0@0\ncheck: \(text)")
        #expect(Example.mistakes(in: source).isEmpty == holds)
    }

    @Test func `The guide explains every key`() throws {
        let root = URL(fileURLWithPath: #filePath).deletingLastPathComponent().path + "/../.."
        let guide = try String(
            contentsOfFile: "\(root)/docs/reference/lesson-format.md", encoding: .utf8)
        for key in ChapterFields.keys { #expect(guide.contains("`\(key)"), "\(key)") }
    }
}
