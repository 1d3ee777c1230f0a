import Engine
import Foundation
import Testing

/// The examples in the DocC catalogue of `Engine` are the files next to this one.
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
        let code = try text("\(name)Example.swift")
        #expect(code.hasPrefix("import Engine\n\n"))
        #expect(try text("../../../docs/examples/swift/\(name)Example.swift") == code)
        #expect(try article(name).contains("```swift\n\(code)```\n"))
    }

    @Test func theScenarioGivesTheOutputInItsArticle() throws {
        let output = runScenario().joined(separator: "\n")
        #expect(try article("RunScenario").contains("```text\n\(output)\n```\n"))
    }

    @Test func everyEmbeddedNodeLearnsTheValue() {
        #expect(embedNodes() == Array(repeating: [ValueID(0)], count: 5))
    }
}
