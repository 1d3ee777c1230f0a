import ArgumentParser
import Testing

@testable import GossipLab

@Suite struct RunCommandTests {
    @Test(arguments: [
        ["0"], ["-1"], ["100001"], ["five"], ["2", "--seed", "18446744073709551615"],
    ])
    func aWrongNumberOfSeedsIsRefused(words: [String]) throws {
        let error = try #require(throws: (any Error).self) {
            try GossipLab.parseAsRoot(["run", "--runs"] + words)
        }
        #expect(GossipLab.message(for: error).contains("--runs"))
    }
}
