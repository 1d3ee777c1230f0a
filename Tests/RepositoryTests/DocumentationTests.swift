import Foundation
import Testing

@Suite struct DocumentationTests {
    @Test func theChangelogKnowsTheVersion() throws {
        let release = try SourceFile.read(
            "Sources/Formats/Options/Release.swift"
        ).text
        let version = try #require(release.firstMatch(of: /version = "(.*)"/)).1
        #expect(try SourceFile.read("CHANGELOG.md").text.contains("## \(version)"))
    }

    @Test(arguments: ["README.md", "CONTRIBUTING.md", "CHANGELOG.md", "Benchmarks/README.md"])
    func linksWithinTheRepositoryLeadSomewhere(page: String) throws {
        try Self.checkLinks(of: SourceFile.read(page))
    }

    @Test func linksOfTheDocumentationLeadSomewhere() throws {
        for page in try SourceFile.all(in: "docs", suffix: ".md") { try Self.checkLinks(of: page) }
    }

    @Test func theExampleOfAProtocolIsRealCode() throws {
        let page = try SourceFile.read("docs/development/architecture.md").text
        let example = try #require(page.firstMatch(of: #/```swift([^`]+)```/#)).1
        let code = try SourceFile.read("Sources/Engine/Protocols/DirectNode.swift").text
        #expect(code.filter { !$0.isWhitespace }.contains(example.filter { !$0.isWhitespace }))
    }

    private static func checkLinks(of page: SourceFile) throws {
        let folder = SourceFile.root.appending(path: page.path).deletingLastPathComponent()
        for link in page.text.matches(of: /\]\(([^)#:]*)(?:#([^)]*))?\)/) {
            let target =
                link.1.isEmpty
                ? SourceFile.root.appending(path: page.path)
                : folder.appending(path: String(link.1))
            let exists = FileManager.default.fileExists(atPath: target.path(percentEncoded: false))
            #expect(exists, "\(page.path): \(link.0)")
            guard exists, let anchor = link.2 else { continue }
            let known = anchors(in: try String(contentsOf: target, encoding: .utf8))
            #expect(known.contains(String(anchor)), "\(page.path): \(link.0)")
        }
    }

    /// Returns the anchors that GitHub gives the headings of a page.
    private static func anchors(in text: String) -> [String] {
        text.split(separator: "\n").filter { $0.hasPrefix("#") }.map { heading in
            heading.drop { $0 == "#" || $0 == " " }.lowercased().replacing(" ", with: "-")
                .filter { $0.isLetter || $0.isNumber || $0 == "-" }
        }
    }
}
