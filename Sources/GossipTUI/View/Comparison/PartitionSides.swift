import Drawing
import Engine
import Text

/// The live nodes of a partitioned cluster in two groups, named as the user sees them. With more
/// than two sides, the groups are the side of a value's origin and all other sides.
///
/// A group is called `left` or `right` if the map shows it there. Otherwise it is named by its
/// members or, if their list is too long, by the first of them, as in `n0's side`.
struct PartitionSides {
    struct Side {
        var name: String
        /// The members that are not down.
        let nodes: NodeSet
    }

    /// The number of sides of the partition, which may be more than the two groups.
    let count: Int
    /// The two groups; if there are two sides, in the order of `ClusterSnapshot.sides`.
    private(set) var both: [Side]
    /// The index in `both` of the origin's group.
    private let homeIndex: Int
    /// True if the map shows `both[0]` to the right of `both[1]`.
    private var isFirstOnTheRight = false
    /// True if the sides are called left and right.
    private(set) var arePlaces = false

    /// The largest cluster whose sides may be called left and right. Finding that out takes a
    /// layout of the map, and compares each node of one side with each node of the other.
    private static let maxPlacedNodes = 400
    /// The width of the longest list of members that serves as a name.
    private static let maxListColumns = 10

    /// Groups the nodes. `map` is the frame of the map; nil if the map is not on the screen.
    /// `origin` is the node at which the value in question was broadcast.
    init(_ snapshot: ClusterSnapshot, map: Rect?, origin: NodeID) {
        let sideOfNode = snapshot.sides
        let sideOfOrigin = sideOfNode[origin.index]
        count = (sideOfNode.max() ?? 0) + 1

        // Two sides keep their order. Otherwise, the origin's side is the first group.
        let sideOfFirstGroup = count == 2 ? 0 : sideOfOrigin
        homeIndex = count == 2 ? sideOfOrigin : 0
        let firstGroup = sideOfNode.indices.filter { sideOfNode[$0] == sideOfFirstGroup }
        let secondGroup = sideOfNode.indices.filter { sideOfNode[$0] != sideOfFirstGroup }
        both = [firstGroup, secondGroup].map { Self.side(of: $0.map(NodeID.init), in: snapshot) }

        if count > 2 {
            both[1].name = "the others"
        } else if sideOfNode.count <= Self.maxPlacedNodes, let map {
            let picture = ClusterPane.pictureArea(in: map.inner)
            let layout = ClusterLayout(snapshot, columns: picture.columns, rows: picture.rows)
            nameByPlace(layout.positions)
        }
    }

    /// Both groups in the order in which one reads the map.
    var inReadingOrder: [Side] { isFirstOnTheRight ? both.reversed() : both }

    /// The side of the origin, and the other group.
    var home: Side { both[homeIndex] }
    var far: Side { both[1 - homeIndex] }

    private static func side(of members: [NodeID], in snapshot: ClusterSnapshot) -> Side {
        let live = members.filter { snapshot.nodeStates[$0.index] != .down }
        return Side(name: name(of: members, snapshot.names), nodes: NodeSet(live))
    }

    /// Returns the list of the `members` if it is short, and otherwise a name such as `n0's side`.
    private static func name(of members: [NodeID], _ names: NodeNames) -> String {
        guard let first = members.first else { return "" }
        let list = names.naming("\(NodeGroup.nodes(NodeSet(members)))")
        let isShort = list.columns <= maxListColumns || members.count == 1
        return isShort ? list : "\(names[first])'s side"
    }

    /// Calls the sides left and right if the map clearly shows them so, which takes the three
    /// conditions below. `positions` has the cell of each node.
    private mutating func nameByPlace(_ positions: [Point]) {
        let first = both[0].nodes.map { positions[$0.index] }
        let second = both[1].nodes.map { positions[$0.index] }
        func meanColumn(of points: [Point]) -> Int {
            points.reduce(0) { $0 + $1.column } / max(1, points.count)
        }

        // 1. Each side has at least a third of the nodes.
        guard min(first.count, second.count) * 3 >= positions.count else { return }

        // 2. Their centres are more than a third of the map's width apart.
        let columns = positions.map(\.column)
        let width = columns.reduce(0, max) - columns.reduce(.max, min)
        let offset = meanColumn(of: first) - meanColumn(of: second)
        guard abs(offset) * 3 > width else { return }

        // 3. The sides stand next to each other, and do not mix: some row has nodes of both sides,
        // and in each such row, all nodes of the left side come before those of the right side.
        let isFirstOnTheLeft = offset < 0
        var sharesRow = false
        for point in first {
            for other in second where other.row == point.row {
                guard (point.column < other.column) == isFirstOnTheLeft else { return }
                sharesRow = true
            }
        }
        guard sharesRow else { return }

        arePlaces = true
        isFirstOnTheRight = offset > 0
        both[0].name = isFirstOnTheRight ? "right" : "left"
        both[1].name = isFirstOnTheRight ? "left" : "right"
    }
}
