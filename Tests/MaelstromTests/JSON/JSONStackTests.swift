import Foundation
import Maelstrom
import TestSupport
import Testing

/// The deepest values on a thread with half the stack that macOS gives it. A failure is a crash.
@Suite struct JSONStackTests {
    @Test(arguments: [("[", "]", 1), (#"{"a":"#, "}", 1), (#"[0,{"a":"#, #","b":[]}]"#, 2)])
    func `the deepest value is read, written, compared and hashed`(
        opening: String, closing: String, levels: Int
    ) async throws {
        let count = JSONValue.depthLimit / levels - 1
        let texts = ["[1]", "[1]", "[2]"].map {
            String(repeating: opening, count: count) + $0 + String(repeating: closing, count: count)
        }

        let found = try await Thread.run(withStackOf: 256) {
            let values = try texts.map { try JSONValue(parsing: Array($0.utf8)[...]) }
            return (
                texts: values.map(\.description),
                pretty: values[0].prettyDescription.filter { !$0.isWhitespace },
                depth: values[0].depth,
                equalities: values.map { $0 == values[0] },
                distinctCount: Set(values).count
            )
        }

        #expect(found.texts == texts && found.pretty == texts[0])
        #expect(found.depth == count * levels + 1)
        #expect(found.equalities == [true, true, false])
        #expect(found.distinctCount == 2)
    }
}
