import ArgumentParser
import Files
import Formats
import TestSupport
import Testing

@testable import Engine
@testable import GossipLab

@Suite struct TraceFileTests {
    private static func scenario(_ arguments: [String] = []) throws -> Scenario {
        try ScenarioOptions.parse(
            reading: ["--node-count", "4", "--time-limit", "1", "--recovery", "1s"] + arguments
        ).scenario()
    }

    /// Returns the lines of a whole trace, each with its line break.
    private static func lines(_ scenario: Scenario) -> [String] {
        var run = TracedRun(scenario)
        let encoder = NDJSONTrace(scenario)
        var bytes = Array(encoder.header.utf8)
        while let entries = run.nextPiece() {
            for entry in entries { encoder.append(entry, to: &bytes) }
        }
        bytes += encoder.footer(of: run).utf8
        return String(decoding: bytes, as: UTF8.self).split(separator: "\n").map { "\($0)\n" }
    }

    private static func open(_ path: String) throws -> TraceFile {
        var lines = try NumberedLines(path: path)
        let first = try lines.readFirstEntry()
        return try TraceFile(first, followedBy: lines)
    }

    /// Verifies a file that contains `text`. Returns the result, and the events that were handed
    /// over.
    private static func verify(
        _ text: String, while shouldContinue: (RunProgress) -> Bool = { _ in true }
    ) throws -> (verified: (eventCount: Int, digest: UInt64)?, entries: [TimedEvent]) {
        let file = try TemporaryFile(text)
        defer { file.remove() }
        var trace = try Self.open(file.path)
        var entries: [TimedEvent] = []
        let verified = try trace.verify(while: shouldContinue) { entries.append($0) }
        return (verified, entries)
    }

    private static func failure(_ text: String) throws -> String {
        try #require(throws: InputFailure.self) { try verify(text) }.description
    }

    @Test(arguments: [
        ["--rate", "30"], ["--rate", "0"],
        ["--gossip-mode", "push-pull-digest", "--gossip-interval", "100ms"],
        ["--nemesis", "partition,kill,pause,loss,duplicate,clog", "--nemesis-interval", "0.1"],
        ["--network", "ideal", "--fault", "cut n3|* at 200ms for 300ms", "--loss", "0.1"],
    ])
    func aTraceIsVerifiedAndItsEventsHandedOver(arguments: [String]) throws {
        let scenario = try Self.scenario(arguments)
        let (verified, entries) = try Self.verify(Self.lines(scenario).joined())
        var simulator = Simulator(scenario, sink: RecordedTrace())
        simulator.runToEnd()
        #expect(entries == simulator.sink.entries)
        #expect(verified?.eventCount == entries.count)
        #expect(verified?.digest == Experiment(scenario).run().digest)
    }

    @Test func aLatencyMapIsInTheTrace() throws {
        var options = try ScenarioOptions.parse(reading: ["--node-count", "4", "--time-limit", "1"])
        try options.useLatencyMap(
            "us n1-n2\neu n0,n3\nus us 3\neu us 80\neu eu 1", called: "no.map")
        let scenario = try options.scenario()
        let file = try TemporaryFile(Self.lines(scenario).joined())
        defer { file.remove() }
        var trace = try Self.open(file.path)
        #expect(trace.scenario == scenario)
        #expect(try trace.verify() != nil)
    }

    @Test func whatIsNotWantedAnyMoreIsNotVerified() throws {
        let lines = Self.lines(try Self.scenario(["--rate", "3"]))
        let (verified, entries) = try Self.verify(lines.joined()) { _ in false }
        #expect(verified == nil)
        #expect(!entries.isEmpty)
    }

    @Test func aFileThatEndsAnywhereElseIsRefused() throws {
        let lines = Self.lines(try Self.scenario(["--rate", "3"]))
        let command =
            "--node-count 4 --rate 3 --time-limit 1 --recovery 1s --seed 42'."
        for count in stride(from: lines.count - 1, to: 0, by: -9) {
            let words = try Self.failure(lines[..<count].joined())
            #expect(words.contains("ends after line \(count), and its trace does not: "))
            #expect(
                words.contains("again with 'gossip-lab trace --output ") && words.hasSuffix(command)
            )
            let cut = lines[..<count].joined() + lines[count].dropLast(2)
            #expect(try Self.failure(cut).contains(", line \(count + 1): it is cut off: "))
        }
        #expect(try Self.failure("").contains("is empty"))
    }

    @Test func everyLineThatWasEditedIsFound() throws {
        let lines = Self.lines(try Self.scenario(["--rate", "3"]))
        for index in stride(from: lines.count - 1, to: 0, by: -9) {
            var edited = lines
            edited[index] = edited[index].replacing("\"at-us\":", with: "\"at-us\":1")
            let words = try Self.failure(edited.joined())
            #expect(words.contains(", line \(index + 1): it was edited or belongs to another"))
            #expect(words.contains("\n  in the file: \(edited[index].prefix(30))"))
            #expect(words.contains("\n  in the run:  \(lines[index].prefix(30))"))
        }
        // A missing line, a repeated line and a line with an extra character are edits too.
        for (index, other) in [(7, ""), (7, lines[7] + lines[7]), (7, " " + lines[7])] {
            var edited = lines
            edited[index] = other
            #expect(try Self.failure(edited.joined()).contains("it was edited"))
        }
    }

    @Test func theDifferenceBetweenLongLinesIsShown() throws {
        let scenario = try Self.scenario(["--gossip-mode", "push", "--gossip-interval", "500ms"])
        let lines = Self.lines(scenario)
        let index = try #require(lines.lastIndex { $0.contains("\"values\":[0,1,2") })
        var edited = lines
        edited[index] = lines[index].replacing("39,40", with: "39,\u{1b}41")
        try #require(edited[index] != lines[index])
        let words = try Self.failure(edited.joined())
        #expect(words.contains("39,\u{1b}41") && words.contains("39,40"))
        let shown: [Substring] = words.split(separator: "\n")
        #expect(shown.dropFirst().allSatisfy { $0.count < 160 })
    }

    @Test func aHeadThatIsOfNoUseSaysWhy() throws {
        let lines = Self.lines(try Self.scenario(["--rate", "3"]))
        let edits: [(of: String, to: String, reasons: [String])] = [
            ("\"trace\":1", "\"trace\":2", ["line 1: it is of trace format 2", "knows format 1"]),
            (
                "\"version\"", "\"verse\"",
                ["'version' is missing or wrong", "as 'gossip-lab trace' wrote"]
            ),
            ("\"topology\":\"grid\"", "\"topology\":\"telepathy\"", ["it must be one of grid"]),
            ("\"rate\":3,", "", ["line 1: it was edited"]),
            ("\"rate\":3,", "\"speed\":3,", ["'speed', which is no option of version"]),
            ("{\"trace\"", "{ \"trace\"", ["line 1: it was edited", "in the file: { \"trace"]),
            (
                "{\"trace\"", "{\"track\"",
                ["line 1: it is not the first line of a trace", "gossip-lab trace"]
            ),
            ("{\"trace\"", "{\"trace", ["line 1: it is not the first line of a trace"]),
            ("\"seed\":42", "\"seed\":43", ["it was edited", "--seed 43"]),
        ]
        for edit in edits {
            let head = lines[0].replacing(edit.of, with: edit.to, maxReplacements: 1)
            #expect(head != lines[0], "\(edit)")
            let words = try Self.failure(head + lines[1...].joined())
            for reason in edit.reasons { #expect(words.contains(reason), "\(words)") }
        }
    }

    @Test func nothingMayComeAfterTheEnd() throws {
        let lines = Self.lines(try Self.scenario(["--rate", "3"]))
        for rest in ["x", lines.joined()] {
            let words = try Self.failure(lines.joined() + rest)
            #expect(words.contains("line \(lines.count + 1): it comes after the end of the trace"))
        }
    }
}
