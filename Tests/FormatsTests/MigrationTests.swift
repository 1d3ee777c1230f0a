import Engine
import JSON
import Testing

@testable import Formats

@Suite struct MigrationTests {
    @Test(arguments: [
        ("engine=4 probes legacy-memberlist@2 end@3", "engine=4 probes@2 end@3"),
        ("engine=4 endless legacy-memberlist@2 kill n1@3", "engine=4 endless kill n1@3"),
        ("heap@1 no-legacy-memberlist@2 end@3", "heap@1 end@3"),
        ("dissemination memberlist legacy-memberlist probes", "dissemination memberlist probes"),
        ("kill legacy-system@1", "kill legacy-system@1"),
    ])
    func `commands lose only the flags of removed models`(stored: String, expected: String) {
        #expect(Migration.commands(stored) == expected)
    }

    @Test func `a session keeps its other commands`() throws {
        let file: JSONValue = [
            "version": "0.15.0", "engine": 4, "digest": "0",
            "scenario": ["dissemination": "memberlist", "legacy-memberlist": true],
            "predecessor": ["legacy-restarts": true],
            "commands": [
                ["us": 1, "events": 1, "do": "no-legacy-memberlist"],
                ["us": 2, "events": 2, "do": "kill n3"],
            ],
        ]
        let session = try Session(file)
        #expect(session.scenario.detectsFailures && session.commandTexts == ["kill n3"])
        #expect(session.comparisonFacts.predecessor == Scenario())
    }

    @Test func `memberlist of version 0.5.0 has no probes, even after a switch`() throws {
        let file: JSONValue = [
            "version": "0.5.0", "engine": 2, "digest": "0", "scenario": [:],
            "commands": [["us": 1, "events": 1, "do": "dissemination memberlist"]],
        ]
        let last = try #require(try Session(file).plannedRun.successiveScenarios.last)
        #expect(last.usesMemberlist && !last.detectsFailures)
    }

    @Test func `the arguments of a sweep spell out what their version implied`() {
        let file: JSONValue = [
            "version": "0.15.0",
            "sweep": ["arguments": ["default-node", "--legacy-restarts", "--do", "kill n3@2"]],
        ]
        #expect(
            Migration.file(file).value(at: "sweep", "arguments")
                == ["default-node", "--no-hand-off", "--do", "version=0.15.0 kill n3@2"])
    }

    @Test(
        arguments: [
            ("0.6.0", ["dissemination": "memberlist"], true),
            ("0.7.0", ["dissemination": "memberlist", "legacy-memberlist": false], false),
            ("0.11.0", ["dissemination": "memberlist"], false),
            ("0.5.0", ["dissemination": "memberlist"], false),
            ("0.9.0", ["dissemination": "hub", "nemesis": "kill"], true),
            ("0.9.0", ["dissemination": "hub"], false),
            ("0.15.0", ["dissemination": "hub", "nemesis": "kill", "legacy-restarts": true], true),
            ("0.15.0", ["nemesis": "kill", "legacy-restarts": true], false),
        ] as [(String, JSONValue, Bool)])
    func `a removed model counts only where it made a difference`(
        version: String, scenario: JSONValue, expected: Bool
    ) throws {
        let file: JSONValue = ["version": .string(version), "scenario": scenario]
        #expect(try Migration.hasRemovedModel(file, in: Scenario(storedIn: file)) == expected)
    }
}
