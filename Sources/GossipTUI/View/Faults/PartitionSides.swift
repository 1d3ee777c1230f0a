import Drawing
import Engine
import Text

/// The live nodes of a partitioned cluster in two groups, named as the user sees them. With more
/// than two sides, the groups are the side of a value's origin and all other sides.
///
/// Two sides are called `left` and `right` if the map of a small cluster clearly shows them so.
/// Otherwise a side is named by its members or, if their list is too long, by the first of them, as
/// in `n0's side`. A group of several sides is called `the others`.
struct PartitionSides {
    struct Side {
        var name: String
        /// The members that are not down.
        let nodes: NodeSet
    }

    /// The number of sides of the partition, which may be more than the two groups.
    let sideCount: Int
    /// The two groups; if there are two sides, in the order of `ClusterSnapshot.sides`.
    let both: [Side]
    /// The index in `both` of the origin's group.
    private let originGroupIndex: Int
    /// The place of the first group on the map; nil if the groups are not called left and right.
    private var placeOfFirst: Place?

    private enum Place: String {
        case left, right

        var opposite: Place { self == .left ? .right : .left }
    }

    /// The largest cluster whose sides may be called left and right. Finding that out takes a
    /// layout of the map, and compares each node of one side with each node of the other.
    private static let maxPlacedNodes = 400
    /// The width of the longest list of members that serves as a name.
    static let maxListColumns = 10

    /// Groups the nodes. `map` is the frame of the map; nil if the map is not on the screen.
    /// `origin` is the node at which the value in question was broadcast. With two sides, `both`
    /// does not depend on it.
    init(_ snapshot: ClusterSnapshot, map: Rect?, origin: NodeID = NodeID(0)) {
        let sideOfNode = snapshot.sides
        let sideOfOrigin = sideOfNode[origin.index]
        sideCount = (sideOfNode.max() ?? 0) + 1

        // Two sides keep their order. Otherwise, the origin's side is the first group.
        let sideOfFirstGroup = sideCount == 2 ? 0 : sideOfOrigin
        originGroupIndex = sideCount == 2 ? sideOfOrigin : 0
        let firstMembers = sideOfNode.indices.filter { sideOfNode[$0] == sideOfFirstGroup }
        let secondMembers = sideOfNode.indices.filter { sideOfNode[$0] != sideOfFirstGroup }
        var first = Self.side(of: firstMembers.map(NodeID.init), in: snapshot)
        var second = Self.side(of: secondMembers.map(NodeID.init), in: snapshot)

        if sideCount > 2 {
            second.name = "the others"
        } else if sideOfNode.count <= Self.maxPlacedNodes, let map {
            let picture = ClusterPane.pictureArea(in: map.insideBorder)
            let layout = ClusterLayout(snapshot, columns: picture.columns, rows: picture.rows)
            if let place = Self.place(of: first, beside: second, at: layout.positions) {
                placeOfFirst = place
                first.name = place.rawValue
                second.name = place.opposite.rawValue
            }
        }
        both = [first, second]
    }

    var areCalledLeftAndRight: Bool { placeOfFirst != nil }

    var inReadingOrder: [Side] { placeOfFirst == .right ? both.reversed() : both }

    var originSide: Side { both[originGroupIndex] }
    var farSide: Side { both[1 - originGroupIndex] }

    private static func side(of members: [NodeID], in snapshot: ClusterSnapshot) -> Side {
        let live = members.filter { snapshot.nodeStates[$0.index] != .down }
        return Side(name: name(of: members, snapshot.names), nodes: NodeSet(live))
    }

    private static func name(of members: [NodeID], _ names: NodeNames) -> String {
        guard let first = members.first else { return "" }
        let list = names.naming("\(NodeGroup.nodes(NodeSet(members)))")
        let isShort = list.displayWidth <= maxListColumns || members.count == 1
        return isShort ? list : "\(names[first])'s side"
    }

    /// Returns the place of `side` if the map clearly shows it left or right of `otherSide`, which
    /// takes the three conditions below. `positions` has the cell of each node.
    private static func place(of side: Side, beside otherSide: Side, at positions: [Point])
        -> Place?
    {
        let points = side.nodes.map { positions[$0.index] }
        let otherPoints = otherSide.nodes.map { positions[$0.index] }
        func meanColumn(of points: [Point]) -> Int {
            points.reduce(0) { $0 + $1.column } / max(1, points.count)
        }

        // 1. Each side has at least a third of the nodes.
        guard min(points.count, otherPoints.count) * 3 >= positions.count else { return nil }

        // 2. Their centres are more than a third of the map's width apart.
        let columns = positions.map(\.column)
        let width = columns.reduce(0, max) - columns.reduce(.max, min)
        let offset = meanColumn(of: points) - meanColumn(of: otherPoints)
        guard abs(offset) * 3 > width else { return nil }

        // 3. The sides stand next to each other, and do not mix: some row has nodes of both sides,
        // and in each such row, all nodes of the left side come before those of the right side.
        let place: Place = offset < 0 ? .left : .right
        var sharesRow = false
        for point in points {
            for other in otherPoints where other.row == point.row {
                let placeInRow: Place = point.column < other.column ? .left : .right
                guard placeInRow == place else { return nil }
                sharesRow = true
            }
        }
        return sharesRow ? place : nil
    }
}
