import Engine
import Formats
import Testing

@testable import GossipTUI

struct DefaultScenarioTests {
    private func scenario(_ line: String, with options: String...) throws -> Scenario {
        try DefaultScenario(line: line).scenario(with: ScenarioOptions.parse(reading: options))
    }

    @Test func `The command line goes on top of the file's scenario`() throws {
        let line = "--topology heap --batch-interval 50ms"
        let changed = try scenario(line, with: "--node-count", "9")
        #expect(changed.nodeCount == 9)
        #expect(changed.topology == .heap)
        #expect(try scenario(line, with: "--topology", "ring").topology == .ring)
        // This option needs batches, which the file's scenario has.
        #expect(throws: Never.self) { try scenario(line, with: "--send-empty-batches") }
    }

    @Test func `A preset of the command line takes the place of the file's scenario`() throws {
        let preset = try scenario(
            "--topology heap --seed 7 --node-count 9", with: "--preset", "maelstrom-grid")
        #expect(preset == NamedScenario.maelstromGrid.scenario)
    }

    @Test func `A preset is watched at its own pace, anything else slowly`() throws {
        #expect(try DefaultScenario(line: "--preset maelstrom-grid").speed == .realTime)
        #expect(try DefaultScenario(line: "--topology heap").speed == .opening)
        #expect(try DefaultScenario(line: "") == .standard)
    }

    @Test func `The file's faults must have their nodes`() throws {
        let line = "--fault 'kill n12 at 2s'"
        let message = """
            --fault 'kill n12 at 2s' names n12, which does not exist: with '--node-count 9' nodes are \
            n0 to n8. The rest of the scenario is the configuration file's: '--no-config' and \
            '--preset' leave it out.
            """
        let error = #expect(throws: (any Error).self) {
            try scenario(line, with: "--node-count", "9")
        }
        #expect(error.map { "\($0)" } == message)
        #expect(try scenario(line, with: "--node-count", "13").faults.count == 1)
        let anew = try scenario(line, with: "--node-count", "9", "--fault", "kill n3 at 2s")
        #expect(anew.faults.count == 1)
    }

    @Test func `Options that are wrong on their own have nothing to do with the file`() {
        let error = #expect(throws: (any Error).self) {
            try scenario("--topology heap", with: "--node-count", "9", "--fault", "kill n12 at 2s")
        }
        #expect(error.map { "\($0)" }?.contains("configuration file") == false)
    }
}
