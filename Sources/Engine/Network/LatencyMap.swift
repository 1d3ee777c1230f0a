/// Groups of nodes, such as data centres, and the mean latency between each pair of groups.
///
/// A `NetworkModel` with a map takes the mean of each link from the groups of its two nodes. The
/// map is a square matrix, with a row for each sending group and a column for each receiving group.
public struct LatencyMap: Hashable, Sendable {
    /// The name of the map, taken from its file.
    public let name: String
    package let namedGroups: NamedGroups
    /// The matrix as the file gives it, row by row, in whole milliseconds. The time from group a to
    /// group b is at index `a * groups.count + b`. It is a round-trip time if `isRoundTrip`.
    private let givenTimes: [Int]
    /// True if the map gives round-trip times, as cloud providers publish them. The mean latency is
    /// then half the round-trip time, rounded up.
    package var isRoundTrip = false
    /// The warnings about the file from which the map was read. `==` ignores them.
    package var warnings: [String] = []
    /// The evidence in that file; nil if the map was not read from a user's file. `==` ignores it.
    package var roundTripEvidence: RoundTripEvidence?

    /// Creates a map in which node i is in `groups[groupOfNode[i]]`, and `means[a][b]` is the mean
    /// latency from group a to group b in milliseconds, 0 or more.
    public init(name: String, groups: [String], groupOfNode: [Int], means: [[Int]]) {
        precondition(
            means.count == groups.count && means.allSatisfy { $0.count == groups.count },
            "the latencies of \(groups.count) groups need as many rows and columns")
        precondition(means.joined().allSatisfy { $0 >= 0 }, "a mean latency must be 0 or more")
        self.name = name
        namedGroups = NamedGroups(groups, groupOfNode: groupOfNode)
        givenTimes = Array(means.joined())
    }

    /// Returns the map for `nodeCount` nodes, split evenly among the groups in order. If there are
    /// fewer nodes than groups, the last groups are left out.
    public func divided(among nodeCount: Int) -> LatencyMap {
        // Keep the top left corner of the matrix.
        let keptCount = min(groups.count, nodeCount)
        let keptTimes = (0..<keptCount).map { row in
            (0..<keptCount).map { column in givenTime(fromGroup: row, toGroup: column) }
        }

        var map = LatencyMap(
            name: name, groups: Array(groups.prefix(keptCount)),
            groupOfNode: NamedGroups.evenSplit(keptCount, among: nodeCount), means: keptTimes)
        map.isRoundTrip = isRoundTrip
        map.warnings = warnings
        map.roundTripEvidence = roundTripEvidence
        return map
    }

    /// Returns true if both maps have the same name, groups and latencies.
    public static func == (left: LatencyMap, right: LatencyMap) -> Bool {
        left.name == right.name && left.namedGroups == right.namedGroups
            && left.givenTimes == right.givenTimes
            && left.isRoundTrip == right.isRoundTrip
    }

    /// Hashes the name and the groups.
    public func hash(into hasher: inout Hasher) {
        hasher.combine(name)
        hasher.combine(namedGroups)
    }

    /// The names of the groups.
    public var groups: [String] { namedGroups.names }

    /// The number of nodes in all groups.
    public var nodeCount: Int { namedGroups.nodeCount }

    /// The range of the mean one-way latencies, in milliseconds.
    public var meanMilliseconds: ClosedRange<Int> {
        oneWay(givenTimes.min() ?? 0)...oneWay(givenTimes.max() ?? 0)
    }

    private func givenTime(fromGroup row: Int, toGroup column: Int) -> Int {
        givenTimes[row * namedGroups.names.count + column]
    }

    private func oneWay(_ givenTime: Int) -> Int { isRoundTrip ? (givenTime + 1) / 2 : givenTime }

    /// The range of the means as text, such as `1 to 160`.
    public var meansText: String {
        let means = meanMilliseconds
        let areAllEqual = means.count == 1
        return areAllEqual ? "\(means.lowerBound)" : "\(means.lowerBound) to \(means.upperBound)"
    }

    /// Returns the mean latency of messages from `source` to `destination`, in milliseconds.
    ///
    /// A service, which is numbered after the nodes, counts as a member of the calling node's
    /// group.
    public func meanMilliseconds(from source: NodeID, to destination: NodeID) -> Int {
        let involvesService = max(source, destination).index >= nodeCount
        // If one end is a service, the end with the lower number is the node that calls it.
        let caller = min(source, destination)
        let row = namedGroups.group(of: involvesService ? caller : source)
        let column = namedGroups.group(of: involvesService ? caller : destination)
        return oneWay(givenTime(fromGroup: row, toGroup: column))
    }
}

extension LatencyMap: CustomStringConvertible {
    /// The map in its file format, without its name: a line with the nodes of each group, then a
    /// line with the latency for each pair of groups. Round-trip times are not halved.
    public var description: String {
        let nodes = groups.indices.map {
            "\(groups[$0]) \(NodeGroup.nodes(namedGroups.nodes(of: $0)))"
        }
        let latencies = groups.enumerated().flatMap { row, from in
            groups.enumerated().map { column, to in
                "\(from) \(to) \(givenTime(fromGroup: row, toGroup: column))"
            }
        }
        return (nodes + latencies).joined(separator: "\n")
    }
}
