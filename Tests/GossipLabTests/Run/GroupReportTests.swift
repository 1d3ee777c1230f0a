import ArgumentParser
import Engine
import Formats
import Maelstrom
import TestSupport
import Testing

@testable import GossipLab

/// The part of a report about the groups of a latency map.
@Suite struct GroupReportTests {
    private static func run(groupCount: Int, _ arguments: String...) throws -> (
        RunReport, GroupReport
    ) {
        let names = (0..<groupCount).map { "group-\($0)" }
        let rows = names.map { from in
            "\(from)," + names.map { $0 == from ? "1" : "40" }.joined(separator: ",")
        }
        var options = try ScenarioOptions.parse(
            reading: ["--node-count", "24", "--time-limit", "6"] + arguments)
        try options.useLatencyMap(
            (["ms," + names.joined(separator: ",")] + rows).joined(separator: "\n"), called: "g.csv"
        )
        let (report, groups) = Experiment(try options.scenario()).runByGroups()
        return (report, try #require(groups))
    }

    @Test func theTextHasALineForEachGroupAndTheMessagesBetweenThem() throws {
        let (report, groups) = try Self.run(
            groupCount: 3, "--fault", "cut group-2|* at 1s for 3s", "--gossip-mode", "push",
            "--gossip-interval", "500ms")
        let lines = groups.lines
        #expect(lines.count == 10 && lines.allSatisfy { $0.count <= 80 })
        #expect(lines[0].hasSuffix("; groups share the nodes evenly"))
        #expect(lines[1].hasSuffix("missing when a fault ended"))
        #expect(lines[4].hasPrefix("group-2 "))
        #expect(lines[4].contains(#/ 8 .* \d+ values, all there \d+ ms later$/#))
        #expect(lines[6].split(separator: " ") == ["group-0", "group-1", "group-2"])
        var results = RunResults(report)
        results.groups = groups
        let text = results.text(for: RunRequest(report.scenario))
        #expect(text.contains("\n\(lines.joined(separator: "\n"))\nscenario "))
        #expect(
            report.text.split(separator: "\n").count + 10
                == text.split(separator: "\n").count)
    }

    @Test func ofManyGroupsTheSlowestAreShown() throws {
        let lines = try Self.run(groupCount: 12).1.lines
        #expect(lines.count == 13 && lines.allSatisfy { $0.count <= 80 })
        #expect(!lines[1].contains("missing"))
        #expect(lines[8].hasSuffix(" 6 more groups were faster"))
    }

    @Test func theReportAsJSONCanBeRepeated() throws {
        let (report, groups) = try Self.run(groupCount: 2)
        let json = report.json(with: groups)
        guard case .array(let members)? = json.value(at: "groups") else {
            return #expect(json.value(at: "groups") != nil)
        }
        #expect(members.count == 2)
        #expect(members[1].value(at: "name") == "group-1")
        let sent = try members.map { member in
            try ["group-0", "group-1"].map {
                try #require(member.value(at: "sent", $0, "byte-count")?.integer)
            }.reduce(0, +)
        }
        #expect(sent.reduce(0, +) == report.traffic.sentBytes)
        let file = try TemporaryFile("\(json)\n", ending: ".ndjson")
        defer { file.remove() }
        let words = try ReplayCommand.parse([file.path]).replay().map(\.line)
        #expect(words.contains { $0.contains("as in the file") })
    }

    @Test func aSeriesSaysWhereTheMetricsOfGroupsAre() throws {
        let scenario = try Self.run(groupCount: 2).0.scenario
        let text = SeriesReport(running: scenario, seedCount: 2) { _ in true }.text
        #expect(text.contains("a run without --runs has statistics per group"))
        #expect(
            !SeriesReport(running: Scenario(), seedCount: 1) { _ in false }.text
                .contains("statistics per group"))
    }
}
