import Drawing
import Testing

@testable import GossipTUI

struct NarrowHeaderTests {
    @Test(arguments: 50...90)
    func `the header claims no gossip for push-sum, which has no anti-entropy`(columns: Int) throws
    {
        let player = try Player(options: "--protocol push-sum", columns: columns)

        let header = try #require(render(player.state).text.split(separator: "\n").first)

        #expect(header.contains("push-sum") && !header.contains("gossip"))
    }

    @Test func `a fault matters more than the words on repair`() throws {
        let player = try Player(options: "--protocol push-sum --nemesis kill", columns: 76)

        let header = try #require(render(player.state).text.split(separator: "\n").first)

        #expect(header.contains("nemesis") && !header.contains("repair"), "\(header)")
    }
}
