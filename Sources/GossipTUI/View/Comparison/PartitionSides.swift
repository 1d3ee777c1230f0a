import Drawing
import Engine
import Text

/// The live nodes of a partitioned cluster in two groups, named as the user sees them. With more
/// than two sides, the groups are the side of a value's origin and all other sides.
struct PartitionSides {
    struct Side {
        var name: String
        let nodes: NodeSet
    }

    /// The number of sides of the partition.
    let count: Int
    /// The two groups; if there are two sides, in the order of `ClusterSnapshot.sides`.
    private(set) var both: [Side]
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

        let first = count == 2 ? 0 : sides[origin.index]
        both = [true, false].map { isFirst in
            let members = sides.indices.filter { (sides[$0] == first) == isFirst }.map(NodeID.init)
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

    /// Calls the sides left and right if that is true in every row of the map, and they are
    /// clearly apart.
    private mutating func nameByPlace(_ positions: [Point]) {
        let places = both.map { side in side.nodes.map { positions[$0.index] } }
        var orders: Set<Bool> = []
        for one in places[0] {
            for other in places[1] where other.row == one.row {
                orders.insert(one.column < other.column)
            }
        }

        let isBalanced = places.allSatisfy { $0.count * 3 >= positions.count }
        let middles = places.map { $0.reduce(0) { $0 + $1.column } / max(1, $0.count) }
        let width =
            positions.map(\.column).reduce(0, max) - positions.map(\.column).reduce(.max, min)
        guard isBalanced, abs(middles[0] - middles[1]) * 3 > width,
            orders == [middles[0] < middles[1]]
        else { return }
        arePlaces = true
        isFirstOnTheRight = middles[0] > middles[1]
        both[0].name = isFirstOnTheRight ? "right" : "left"
        both[1].name = isFirstOnTheRight ? "left" : "right"
    }
}
