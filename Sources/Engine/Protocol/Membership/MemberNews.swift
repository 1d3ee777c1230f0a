/// A claim of one node about another, or about itself.
package enum MemberClaim: Int, CaseIterable, Sendable {
    case alive
    case suspect
    case dead
}

/// News about a node.
struct MemberNews: Hashable, Sendable {
    let claim: MemberClaim
    let node: NodeID
    /// The number by which newer claims are told from older ones. Only the node itself raises it.
    let incarnation: Int
    /// The node that claims it.
    let source: NodeID

    /// The bytes in a packet of memberlist, with names of nine letters.
    var size: Int { claim == .alive ? 67 : 47 }
}

extension Clause {
    /// The clause of a node that finds out who is alive, in words: `ping, n7 suspect`. Nil for all
    /// others.
    package var memberWords: String? {
        MemberNode.news(in: self).map { news in
            let words = news.map { "\($0.node) \($0.claim)" }
            return ((verb == MemberNode.Verb.news ? [] : [verb]) + words).joined(separator: ", ")
        }
    }
}

extension [MemberNews] {
    /// Creates the news from the numbers of a clause; nil if they are none.
    init?(_ numbers: ArraySlice<Int>) {
        guard numbers.count.isMultiple(of: 4) else { return nil }
        self = []
        for place in stride(from: numbers.startIndex, to: numbers.endIndex, by: 4) {
            guard let claim = MemberClaim(rawValue: numbers[place]) else { return nil }
            append(
                MemberNews(
                    claim: claim, node: NodeID(numbers[place + 1]),
                    incarnation: numbers[place + 2], source: NodeID(numbers[place + 3])))
        }
    }

    /// The news as numbers of a clause.
    var numbers: [Int] {
        flatMap { [$0.claim.rawValue, $0.node.index, $0.incarnation, $0.source.index] }
    }

    /// The bytes in a packet.
    var size: Int { reduce(0) { $0 + $1.size } }
}

/// The news that waits to be sent, each piece several times.
struct NewsQueue: Sendable {
    private struct Item: Sendable {
        let news: MemberNews
        let number: Int
        var sentCount = 0
    }

    private var items: [Item] = []
    private var newsCount = 0

    var isEmpty: Bool { items.isEmpty }

    /// Adds news, which takes the place of older news about the same node.
    mutating func insert(_ news: MemberNews) {
        items.removeAll { $0.news.node == news.node }
        newsCount += 1
        items.append(Item(news: news, number: newsCount))
    }

    /// Returns the news for a packet with `room` bytes: the least-sent first, of these the longest,
    /// and then the newest. A piece leaves the queue when it has been sent `limit` times.
    mutating func next(room: Int, limit: Int) -> [MemberNews] {
        if items.isEmpty { return [] }
        var room = room
        items.sort {
            ($0.sentCount, $1.news.size, $1.number) < ($1.sentCount, $0.news.size, $0.number)
        }
        var taken: [MemberNews] = []
        for place in items.indices where items[place].news.size <= room {
            room -= items[place].news.size
            items[place].sentCount += 1
            taken.append(items[place].news)
        }
        items.removeAll { $0.sentCount >= limit }
        return taken
    }
}
