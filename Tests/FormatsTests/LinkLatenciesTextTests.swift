import Engine
import Testing

@testable import Formats

/// The latencies of links as one word, as a stored run has them.
@Suite struct LinkLatenciesTextTests {
    @Test(arguments: [
        "net.csv:arcs:8000-x-8000:1=8000/0=8000", "net.csv:places:8000-8000:1,x,2,3/4,5,6",
    ])
    func aStrayPieceAmongTheNumbersIsDamage(text: String) throws {
        let error = try #require(throws: (any Error).self) { try LinkLatencies(text, called: "ms") }
        #expect("\(error)".contains("the latencies of the links are damaged"))
    }
}
