import ArgumentParser
import Engine
import Foundation
import Harness
import HarnessUI
import Testing

@testable import Formats
@testable import GossipLab
@testable import GossipTUI
@testable import MaelstromNode

/// The pages of the manual that are generated from tables. `GOSSIP_RECORD_GOLDEN=1` writes them.
@Suite struct ReferenceTests {
    private static let marker = "<!-- ReferenceTests generates the rest of this page. -->\n"

    private static func check(_ name: String, _ parts: [String]) throws {
        let path = "docs/reference/\(name).md"
        let text = try SourceFile.read(path).text
        let end = try #require(text.firstRange(of: marker)).upperBound
        let expected = "\(text[..<end])\n\(parts.joined(separator: "\n\n"))\n"
        guard ProcessInfo.processInfo.environment["GOSSIP_RECORD_GOLDEN"] == nil else {
            return try expected.write(
                to: SourceFile.root.appending(path: path), atomically: true, encoding: .utf8)
        }
        let isCurrent = text == expected
        #expect(
            isCurrent,
            "run 'GOSSIP_RECORD_GOLDEN=1 swift test --filter ReferenceTests' to update \(path)")
    }

    private static func table(_ heads: [String], _ rows: [[String]]) -> String {
        ([heads, heads.map { _ in "---" }] + rows)
            .map {
                "| " + $0.map { $0.replacing("|", with: "\\|") }.joined(separator: " | ") + " |"
            }
            .joined(separator: "\n")
    }

    private static func table(_ entries: [HelpEntry]) -> String {
        table(["option", "meaning"], entries.map { ["`\($0.label)`", $0.summary] })
    }

    @Test func options() throws {
        var parts =
            ["## Scenario"]
            + HelpPage.scenarioSections.flatMap { ["### \($0.title)", Self.table($0.entries)] }
        let screens: [any FirstWordCommand.Type] = [
            WatchRaceCommand.self, WatchTestCommand<TestOptions>.self, WaveCommand.self,
        ]
        var pages = [GossipTUI.helpPage(), GossipLab.helpPage()]
        pages += GossipLab.configuration.subcommands.filter { $0.configuration.shouldDisplay }.map {
            GossipLab.helpPage(for: $0.configuration.commandName)
        }
        pages += (screens + FirstWordCommands.commands.filter { $0.word == "lesson" }).map {
            $0.helpPage()
        }
        var titles = Set(["Test"])
        for page in pages + [MaelstromBroadcast.helpPage()] {
            // The dashboard's subcommands share whole sections.
            let sections = page.sections.filter {
                titles.insert($0.title).inserted || !page.name.hasPrefix("gossip-tui ")
                    || ["Options", "Arguments"].contains($0.title)
            }
            let shared =
                page.takesScenario ? " It also takes the options of a [scenario](#scenario)." : ""
            parts += ["## \(page.name)", page.configuration.abstract + shared]

            let commands = page.subcommands.entries.map { ["`\($0.label)`", $0.summary] }
            if !commands.isEmpty { parts.append(Self.table(["subcommand", "purpose"], commands)) }
            parts.append(Self.table(sections.flatMap(\.entries) + page.overriddenEntries))
        }
        try Self.check("options", parts)
    }

    @Test func presets() throws {
        let rows = NamedScenario.all.map { preset in
            let options = preset.scenario.usualSpelling(of: preset.scenario.arguments).shellCommand
            return ["`\(preset.name)`", preset.summary, "`\(options)`"]
        }
        try Self.check(
            "presets", [Self.table(["preset", "scenario", "options of `gossip-lab run`"], rows)])
    }

    @Test func keys() throws {
        let parts = KeyBinding.Group.allCases.flatMap { group -> [String] in
            let rows = KeyTable.mainScreen.filter { $0.group == group }.map {
                ["`\($0.label)`", "`\($0.name ?? "")`", $0.summary]
            }
            return rows.isEmpty
                ? [] : ["## \(group.rawValue)", Self.table(["key", "action", "meaning"], rows)]
        }
        let digits = KeyTable.partitionMenu.filter { $0.action != .close }.map {
            ["`\($0.label)`", $0.summary]
        }
        let afterPartition = [
            "## Digits after `p`", Self.digitsIntroduction, Self.table(["key", "meaning"], digits),
        ]
        let commands = ["## Commands", Self.commandIntroduction, try commandTable()]
        try Self.check("keys", parts + afterPartition + commands)
    }

    private static let digitsIntroduction = """
        For a few seconds after `p`, the line above the keys offers other partitions. Until that
        line goes, a digit chooses one, as it does in the menu that `C` opens. At any other time,
        `1` to `5` open a view.
        """

    private static let commandIntroduction =
        "Type these after `:`. [Cluster commands](cluster-commands.md) and settings work there too."

    private static let commandMeanings = [
        "save": "save the topology", "play": "resume the clock",
        "reset": "back to the opening cluster",
        "again": "run again with the same seed", "shortest": "shrink to a minimal run",
        "step": "step forward", "back": "step back", "seek": "go to a time",
        "value": "follow a value",
        "messages": "list the messages of the value, all, those in flight, or those of some nodes",
        "message": "select a message", "log": "filter the log by kind of event, or by nodes",
        "view": "open a view",
        "tab": "show a pane", "uplink": "show the queue of the selected node",
        "zoom": "show the main pane on the whole screen",
        "histogram": "choose the measure of the histogram", "speed": "set the playback speed",
        "theme": "choose the colours; also `:colours`",
        "glyphs": "choose the symbols; also `:symbols`",
        "race": "race the cluster against a topology, a protocol, a preset or a file",
        "select": "select a node", "lesson": "open a course or a lesson file, at any chapter",
        "export": "write files", "share": "give the command that repeats the session",
        "help": "open the help", "quit": "quit",
    ]

    private func commandTable() throws -> String {
        let rows = try TypedCommand.dashboardCommands.map { command in
            let hasFewChoices = (command.example == nil ? 1...16 : 3...16).contains(
                command.choices.count)
            let arguments =
                hasFewChoices ? command.choices.joined(separator: ", ") : command.example
            let meaning = try #require(Self.commandMeanings[command.name])
            return ["`:\(command.name)`", meaning, arguments ?? ""]
        }
        return Self.table(["command", "meaning", "arguments"], rows)
    }

    /// Neighbours with the same definition share a row.
    @Test func metrics() throws {
        #expect(Set(Metric.all.map(\.name)).count == Metric.all.count)
        var rows: [(names: [String], definition: String)] = []
        for metric in Metric.all {
            if rows.last?.definition != metric.definition { rows.append(([], metric.definition)) }
            rows[rows.count - 1].names.append("`\(metric.name)`")
        }
        try Self.check(
            "metrics",
            [
                Self.table(
                    ["metric", "definition"],
                    rows.map { [$0.names.joined(separator: ", "), $0.definition] })
            ])
    }
}
