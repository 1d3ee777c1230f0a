import Engine
import Foundation
import Testing

@testable import LibraryClient

/// The examples in the DocC catalogue of `Engine` are the files of `LibraryClient`.
@Suite struct CatalogTests {
    private func text(_ path: String) throws -> String {
        let directory = URL(filePath: #filePath).deletingLastPathComponent()
        return try String(contentsOf: directory.appending(path: path).standardized, encoding: .utf8)
    }

    private func article(_ name: String) throws -> String {
        try text("../../../Sources/Engine/Engine.docc/\(name).md")
    }

    @Test(arguments: ["RunScenario", "EmbedNode"])
    func anArticleShowsTheCodeThatIsTested(name: String) throws {
        let code = try text("../../LibraryClient/\(name)Example.swift")
        #expect(code.hasPrefix("import Engine\n\n"))
        #expect(try text("../../../docs/examples/swift/\(name)Example.swift") == code)
        #expect(try article(name).contains("```swift\n\(code)```\n"))
    }

    @Test func theScenarioGivesTheOutputInItsArticle() throws {
        let output = runScenario().joined(separator: "\n")
        #expect(try article("RunScenario").contains("```text\n\(output)\n```\n"))
    }

    @Test func theTableOfTheManualShowsCodeThatIsCompiled() throws {
        let code = try text("../../LibraryClient/ManualUses.swift")
        let rows = try text("../../../docs/reference/swift-library.md").split(separator: "\n")
            .filter { $0.hasPrefix("| `--") }
        #expect(rows.count == 9)

        for row in rows {
            for match in row.split(separator: "|")[1].matches(of: /`(.*?)`/) {
                #expect(code.contains(match.output.1.replacing("_:)", with: "")))
            }
        }
    }

    @Test(arguments: [ClusterTopology.heap, .chords, .torus])
    func aProgramSeesTheTopologyThatItChose(topology: ClusterTopology) {
        #expect(topologiesInTrace(afterSwitchTo: topology) == [topology, topology, topology])
    }

    @Test func aSimulatorGivesTheReportOfAnExperiment() {
        var scenario = Scenario(nodeCount: 5, protocol: .flood())
        scenario.workload.timeLimit = .seconds(1)
        #expect(Set(reports(on: scenario).map(summary)).count == 1)
        #expect(reachOfFirstValue(in: scenario) == 5)
    }

    @Test func everyEmbeddedNodeLearnsTheValue() {
        #expect(embedNodes() == Array(repeating: [ValueID(0)], count: 5))
    }
}
