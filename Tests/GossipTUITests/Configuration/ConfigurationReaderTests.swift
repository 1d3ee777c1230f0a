import Drawing
import Engine
import Formats
import TestSupport
import Testing

@testable import GossipTUI

struct ConfigurationReaderTests {
    @Test func `The guide's example is read as it says`() throws {
        let example = try configuration(ConfigurationExample.text())
        #expect(example.theme == .highContrast)
        #expect(example.glyphs == .blocks)
        #expect(example.speed == .realTime)
        #expect(example.framesPerSecond == 30)
        let opening = try #require(example.scenario)
        #expect(opening.scenario.topology == .heap)
        #expect(opening.scenario.workload.rate == 100)
        #expect(opening.speed == .realTime)
        #expect(example.keys.label(for: .time(.togglePause)) == "p")
        #expect(example.keys.label(for: .cluster(.togglePartition)) == "P Ctrl-P")
    }

    @Test(arguments: ["", "\n", "# nothing\n", "[keys]\n"])
    func `A file that says nothing changes nothing`(text: String) throws {
        #expect(try configuration(text) == Configuration())
    }

    @Test(arguments: [
        ("speed = 1", "x1"), ("speed = 0.25", "x0.25"), ("speed = x2", "x2"),
        ("speed = \"100\"", "x100"), ("speed = 'x1000'", "x1000"), ("\"speed\" = 5", "x5"),
    ])
    func `A speed is a number or as --speed has it`(text: String, label: String) throws {
        #expect(try configuration(text).speed?.label == label)
    }

    @Test func `A combining mark hides no quote, comma or comment`() throws {
        let text = "a = [\"\u{301}x\",\u{301}y] #\u{301} z"
        let lines = try ConfigurationLine.lines(of: text, file: "f")
        #expect(lines.map(\.values) == [["\u{301}x", "\u{301}y"]])
    }

    @Test(arguments: Theme.allCases)
    func `Every theme can be chosen`(theme: Theme) throws {
        #expect(try configuration("theme = '\(theme.rawValue)'").theme == theme)
    }

    @Test(arguments: GlyphSet.allCases)
    func `Every set of signs can be chosen`(glyphs: GlyphSet) throws {
        #expect(try configuration("glyphs = '\(glyphs.rawValue)'").glyphs == glyphs)
    }

    @Test(arguments: [
        "partition = [\"P\", \"Ctrl-P\"]", "partition = [\n  \"P\",\n  \"Ctrl-P\"\n]",
        "partition = [ # two\n\n\"P\" , # one\n\"Ctrl-P\",\n] # both\npause = 'p'",
    ])
    func `A list may have any number of lines`(text: String) throws {
        let keys = try configuration("[keys]\n\(text)").keys
        #expect(keys.label(for: .cluster(.togglePartition)) == "P Ctrl-P")
    }

    @Test func `A scenario is split into words as by a shell`() throws {
        let text = """
            scenario = "--node-count 9 --fault 'cut n3|* at 2s for 4s'"
            """
        let scenario = try #require(try configuration(text).scenario).scenario
        #expect(scenario.nodeCount == 9)
        #expect(scenario.faults.count == 1)
        #expect(scenario.workload.rate == Scenario.dashboardBase.workload.rate)
    }

    /// Wrong files, and their errors without `config.toml:` at the start.
    static let mistakes: [(text: String, complaint: String)] = [
        (
            "\nthem = 3",
            "2: there is no 'them' in a configuration: did you mean 'theme'?"
        ),
        (
            "colour = 3",
            "1: there is no 'colour' in a configuration: there are theme, glyphs, speed, fps, intro, "
                + "scenario and the table [keys]"
        ),
        (
            "fps = 30\n[kesy]\npause = 'p'",
            "2: [kesy] is not a table of the configuration: use [keys]"
        ),
        ("[keys]\n[keys]", "2: [keys] is there already"),
        (
            "theme = \"dark\"",
            "1: 'theme' is \"dark\": it must be one of \"terminal\", \"high-contrast\", "
                + "\"colour-blind\", \"monochrome\""
        ),
        (
            "glyphs = \"braile\"",
            "1: 'glyphs' is \"braile\": it must be one of \"braille\", \"blocks\", \"ascii\"; "
                + "did you mean \"braille\"?"
        ),
        (
            "fps = 0",
            "1: 'fps' is \"0\": it must be a whole number from 1 to 60"
        ),
        (
            "fps = 29.97",
            "1: 'fps' is \"29.97\": it must be a whole number from 1 to 60"
        ),
        (
            "# slow\n\nspeed = 0",
            "3: 'speed' is \"0\": there is no speed '0': use a multiple from x0.01 to x1000, "
                + "such as 4 or x0.5"
        ),
        (
            "scenario = [\"--topology\", \"heap\"]",
            "1: 'scenario' is a list: it must be a single value"
        ),
        (
            "scenario = \"--rate -1\"",
            "1: 'scenario' is \"--rate -1\": The value '-1' is invalid for '--rate <number>': it "
                + "must be a number from 0.001 to 1000000, such as 100, or 0 for no clients at all"
        ),
        (
            "scenario = \"--print 80x24\"",
            "1: 'scenario' is \"--print 80x24\": Unknown option '--print'. Did you mean "
                + "'--preset'?"
        ),
        (
            "scenario = \"--help\"",
            "1: 'scenario' is \"--help\": it must have only options of a scenario"
        ),
        (
            "scenario = \"--fault 'kill n99 at 1s'\"",
            "1: 'scenario' is \"--fault 'kill n99 at 1s'\": --fault 'kill n99 at 1s' names "
                + "n99, which does not exist: with '--node-count 25' nodes are n0 to n24."
        ),
        ("fps = 1\nfps = 2", "2: 'fps' is in line 1 already: leave one out"),
        ("fps = ", "1: expected a value, such as \"x1\" or 30"),
        ("fps 30", "1: expected '='"),
        (
            "fps = 30 40",
            "1: '40' is unexpected: a line has one value, or a list such as [\"p\", \"P\"]"
        ),
        ("theme = \"ascii", "1: a quote is not closed: add \""),
        ("theme = \"as\\cii\"", "1: a backslash must come before a quote or another backslash"),
        ("\n [\t", "2: expected the name of a table, such as [keys]"),
        (
            "theme = [\"monochrome\"]", "1: 'theme' is a list: it must be a single value"
        ),
        ("= 3", "1: a line begins with a name, not '='"),
        (
            "[keys]\npause = [\"p\",",
            "2: the list must look like [\"p\", \"P\"], with a ']' at its end"
        ),
        (
            "[keys]\npause = [\n\"p\"\n\"P\"]\n",
            "2: the list must look like [\"p\", \"P\"], with a ']' at its end"
        ),
        (
            "[keys]\npause = [\n\"p\",\n]\nfps = 3",
            "5: there is no action 'fps': there are \(KeyMap.standard.mainScreen.compactMap(\.name).joined(separator: ", "))"
        ),
    ]

    @Test(.needsOptimizedEngine, arguments: mistakes)
    func `What is wrong is named with its line and what would be right`(
        text: String, complaint wanted: String
    ) {
        #expect(complaint(about: text) == "config.toml:\(wanted)")
    }

    @Test func `Of several mistakes the first in the file is named`() {
        #expect(complaint(about: "theme = 1\nfps = 0")?.hasPrefix("config.toml:1: 'theme'") == true)
        #expect(complaint(about: "fps = 0\ntheme = 1")?.hasPrefix("config.toml:1: 'fps'") == true)
    }
}
