import Engine
import Formats
import Testing

struct EventWordsTests {
    @Test(arguments: [(0.3, "30"), (0.07, "7"), (0.001, "0.1"), (0.125, "12.5"), (1, "100")])
    func `a share of lost messages keeps its decimals`(share: Double, percent: String) {
        let links = LinkGroup(from: .everyone, to: .everyone, isMutual: true)
        let phrase = TraceEvent.impaired([.loss(links, share: share)]).phrase()
        #expect(phrase == "\(percent) % of the messages between all nodes get lost")
    }
}
