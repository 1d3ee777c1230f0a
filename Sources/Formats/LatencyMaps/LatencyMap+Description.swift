import Engine

/// Reads a map back from its `description`, which is how runs store it.
///
/// The rules for people's files would refuse some of these texts: a filled gap may exceed the limit
/// for a latency, and the name of a group may look like other syntax, as `[eu]` or `a|b` does.
extension LatencyMap {
    /// A bound on a filled gap in milliseconds: a path through all groups, with 1,000 s per hop.
    private static var maximumMilliseconds: Int { LatencyMapParser.maximumGroupCount * 1_000_000 }

    /// Creates the map; nil unless `description` has exactly the lines that a map writes.
    init?(description: String, name: String) {
        let lines = description.utf8.split(separator: UInt8.lineFeed)
        func words(inLine index: Int) -> [Substring] {
            lines[index].split(separator: UInt8(ascii: " ")).map(Substring.init)
        }

        // There is a line for each group, and one for each pair of groups.
        let groupCounts = 1...LatencyMapParser.maximumGroupCount
        guard let count = groupCounts.first(where: { $0 + $0 * $0 == lines.count }) else {
            return nil
        }
        let groupLines = (0..<count).map(words(inLine:))
        guard let groupOfNode = Self.groupOfEachNode(in: groupLines) else { return nil }
        let groups = groupLines.map { String($0[0]) }

        var means = [[Int]](repeating: [], count: count)
        for pair in 0..<(count * count) {
            guard let last = words(inLine: count + pair).last, let mean = Int(digits: last),
                mean <= Self.maximumMilliseconds
            else { return nil }
            means[pair / count].append(mean)
        }

        self.init(name: name, groups: groups, groupOfNode: groupOfNode, means: means)
        guard Set(groups).count == count, self.description == description else { return nil }
    }

    /// Reads lines such as `eu n0-n8`; nil unless each node up to the last is in exactly one.
    private static func groupOfEachNode(in lines: [[Substring]]) -> [Int]? {
        var ranges: [(nodes: ClosedRange<Int>, group: Int)] = []
        for (group, words) in lines.enumerated() {
            let nodeWords = words.dropFirst().flatMap { $0.split(separator: ",") }
            guard !nodeWords.isEmpty else { return nil }
            for word in nodeWords {
                guard let nodes = try? NodeRangeText(word).nodeIndices else { return nil }
                ranges.append((nodes, group))
            }
        }

        var groupOfNode: [Int] = []
        for (nodes, group) in ranges.sorted(by: { $0.nodes.lowerBound < $1.nodes.lowerBound }) {
            guard nodes.lowerBound == groupOfNode.count else { return nil }
            groupOfNode += repeatElement(group, count: nodes.count)
        }
        return groupOfNode
    }
}
