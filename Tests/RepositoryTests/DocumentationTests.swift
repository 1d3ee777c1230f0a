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

    @Test(arguments: ["README.md", "CONTRIBUTING.md", "CHANGELOG.md"])
    func linksWithinTheRepositoryLeadSomewhere(page: String) throws {
        try Self.checkLinks(of: SourceFile.read(page))
    }

    @Test func linksOfTheDocumentationLeadSomewhere() throws {
        for page in try SourceFile.all(in: "docs", suffix: ".md") { try Self.checkLinks(of: page) }
    }

    private static func checkLinks(of page: SourceFile) throws {
        let folder = SourceFile.root.appending(path: page.path).deletingLastPathComponent()
        for link in page.text.matches(of: /\]\(([^)#:]+)(?:#[^)]*)?\)/) {
            let target = folder.appending(path: String(link.1)).path(percentEncoded: false)
            #expect(FileManager.default.fileExists(atPath: target), "\(page.path): \(link.1)")
        }
    }
}
