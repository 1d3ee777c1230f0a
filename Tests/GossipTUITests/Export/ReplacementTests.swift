import Files
import Foundation
import TestSupport
import Testing

@testable import GossipTUI

/// The user's own files, which may begin like ours.
@Suite struct ReplacementTests {
    @Test func `No export replaces a file that only begins like ours`() throws {
        let kinds =
            Exports.Kind.allCases.flatMap(\.replaceableFileKinds)
            + [DiagramExport.mermaidFileKind, DiagramExport.svgFileKind]
        let diagram = "sequenceDiagram\n    title Messages#58; all\n    participant p0 as n0\n"
        let texts = [
            "{\n  \"version\": \"0.2.0\",\n  \"configurations\": []\n}\n",
            "{\n  \"version\": \"1.0\",\n  \"scenario\": {\n    \"name\": \"mine\"\n  }\n}\n",
            "sequenceDiagram\n    Alice->>Bob: my own diagram\n",
            diagram + "    p0->>p0: my own line\n",
            "<svg xmlns=\"http://www.w3.org/2000/svg\" viewBox=\"-10 -10 20 20\"></svg>\n",
            "<svg class=\"messages\" xmlns=\"http://www.w3.org/2000/svg\"></svg>\n",
            "{\"version\":2,\"width\":80,\"height\":24,\"timestamp\":1}\n",
            "start-seconds,end-seconds,speaker\n0,1,me\n",
            "start-seconds,end-seconds,node-count,topology,rate,my notes\n",
            " GossipTUI  notes for the lecture\n",
        ]
        for text in texts {
            let file = try TemporaryFile(text)
            defer { file.remove() }
            #expect(throws: SystemFailure.self, "\(text)") {
                _ = try AtomicFile(path: file.path, mayReplaceKinds: kinds)
            }
        }
    }
}
