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
        let nodes: NodeSet
    }

    /// The number of sides of the partition.
    let count: Int
    /// The two groups; if there are two sides, in the order of `ClusterSnapshot.sides`.
    private(set) var both: [Side]
    /// The index in `both` of the origin's group.
    private let homeIndex: Int
    private var isFirstOnTheRight = false
    /// True if the sides are called left and right.
    private(set) var arePlaces = false

    /// The largest cluster whose sides are looked up on the map.
    private static let maxPlacedNodes = 400

    /// `map` is the frame of the map; nil if it is not on the screen.
    init(_ snapshot: ClusterSnapshot, map: Rect?, origin: NodeID) {
        let sides = snapshot.sides
        count = (sides.max() ?? 0) + 1
        homeIndex = count == 2 ? sides[origin.index] : 0

        let sideOfFirstGroup = count == 2 ? 0 : sides[origin.index]
        both = [true, false].map { isFirst in
            let members = sides.indices.filter { (sides[$0] == sideOfFirstGroup) == isFirst }.map(
                NodeID.init)
            let live = members.filter { snapshot.nodeStates[$0.index] != .down }
            return Side(name: Self.name(of: members, snapshot.names), nodes: NodeSet(live))
        }

        if count > 2 {
            both[1].name = "the others"
        } else if sides.count <= Self.maxPlacedNodes, let map {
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

    private static func name(of members: [NodeID], _ names: NodeNames) -> String {
        guard let first = members.first else { return "" }
        let list = names.naming("\(NodeGroup.nodes(NodeSet(members)))")
        return list.columns <= 10 || members.count == 1 ? list : "\(names[first])'s side"
    }

    /// Calls the sides left and right if the map shows them so. `positions` has the cell of each
    /// node.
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

        // 3. Some row has nodes of both sides, and in every such row they are in the same order as
        // the centres.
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
