import Engine
import Text

/// The division of a picture among the nodes of a tree that is too large for names. The top levels
/// are drawn as a tree. Each lower level is a band: a block of rows, which is taller if the level
/// has more nodes. The numbers on the left count the nodes of each level.
///
/// ```
///   1 node       █
///   2       █────┴────█       In every level, children are below their parents.
///   ⋮                         Levels without room for a band join the band below.
/// 256    ████████████████
///
/// 489    ██████████████
///        ██████████████
/// ```
///
/// The nodes are numbered level by level. A slot is a place in a level, counted from the
/// left; the last level may have empty slots. A fork is the line from a parent to its children.
struct TreeLevels: Hashable, Sendable {
    /// The rows of one level, or of several that share them.
    struct Band: Hashable {
        let levels: Range<Int>
        let area: Rect

        var deepestLevel: Int { levels.upperBound - 1 }
    }

    /// The number of children per node.
    private let arity: Int
    /// Entry i holds the nodes of level i. Only the last level may lack some.
    let levels: [Range<Int>]
    /// The number of top levels that are drawn as a tree: single cells with forks between them.
    /// The root's level is always one of them, and the last level never.
    let forkedLevelCount: Int
    /// All rows with nodes, from the top. Each forked level counts as a band of one row.
    private(set) var bands: [Band] = []

    /// The columns for the number of nodes in each level.
    private static let labelColumns = 6
    private static let smallestArea = (columns: 20, rows: 7)
    /// The least height of a band below the forks: an empty row, and a row of nodes.
    private static let minRowsPerBand = 2
    /// The mean height that leaves such bands enough rows to make the larger levels taller.
    private static let preferredRowsPerBand = 4

    /// Lays out a tree with `arity` children per node; nil if `area` is too small, or the tree is
    /// only a root. `area` must begin in column 0, where the numbers are drawn.
    init?(nodeCount: Int, arity: Int, in area: Rect) {
        self.arity = arity
        levels = ClusterLayout.Region.layers(nodeCount: nodeCount, arity: arity)
        guard area.columns >= Self.smallestArea.columns, area.rows >= Self.smallestArea.rows,
            levels.count > 1
        else { return nil }

        // A forked level needs a free column between two nodes.
        let field = area.droppingColumns(Self.labelColumns)
        let narrowLevelCount = levels.dropLast().count { 2 * $0.count <= field.columns }
        // The forked levels get less than half of the rows. Each takes two, for its nodes and its
        // forks, except the last, which has no forks: k levels take 2k - 1 rows.
        let maxForkedRows = (area.rows - 1) / 2
        let maxForkedLevelCount = (maxForkedRows + 1) / 2
        forkedLevelCount = min(narrowLevelCount, maxForkedLevelCount)

        bands = (0..<forkedLevelCount).map { level in
            Band(levels: level..<level + 1, area: field.line(2 * level))
        }
        let forkedRows = 2 * forkedLevelCount - 1
        addBands(in: field.droppingRows(forkedRows))
    }

    /// Adds the levels below the forks, each band below an empty row. `area` has at least 4 rows.
    private mutating func addBands(in area: Rect) {
        let bandCount = min(levels.count - forkedLevelCount, Self.maxBandCount(rows: area.rows))

        // Three bands for the levels 4 to 9 hold 4...7, 8 and 9: the deepest levels get a band
        // each, and the top band takes all that are left over.
        let unsharedLevels = levels.indices.suffix(bandCount - 1)
        let sharedLevels = forkedLevelCount..<levels.count - unsharedLevels.count
        let levelsOfBands = [sharedLevels] + unsharedLevels.map { $0..<$0 + 1 }
        let weights = levelsOfBands.map { heightWeight(of: $0.upperBound - 1) }

        // The rows beyond the two that each band needs are shared out by weight.
        let spareRows = area.rows - Self.minRowsPerBand * bandCount
        var rest = area
        for (bandLevels, extraRows) in zip(levelsOfBands, weights.apportioning(spareRows)) {
            let bandArea = rest.droppingRows(1).topRows(1 + extraRows)
            bands.append(Band(levels: bandLevels, area: bandArea))
            rest = rest.droppingRows(1 + bandArea.rows)
        }
    }

    /// Returns the number of bands of the preferred height that fit into `rows`. If those are fewer
    /// than three, it allows up to three bands of the least height.
    private static func maxBandCount(rows: Int) -> Int {
        max(rows / preferredRowsPerBand, min(3, rows / minRowsPerBand))
    }

    /// Returns the weight by which a band gets spare rows: the number of slots in `level`, its
    /// deepest level. A level that is less than half full weighs only twice its nodes, since most
    /// of its band stays blank.
    private func heightWeight(of level: Int) -> Int {
        min(slotCount(of: level), 2 * levels[level].count)
    }

    /// Returns the number of nodes that a level has when it is full, which is `arity` to the power
    /// of `level`. That follows from the number of nodes above: in a ternary tree, level 2 has
    /// 1 + 3 = 4 nodes above it, and 4 × 2 + 1 = 9 slots.
    func slotCount(of level: Int) -> Int {
        let nodesAbove = levels[level].lowerBound
        return nodesAbove * (arity - 1) + 1
    }

    /// Draws the forks, and the number of nodes beside each level.
    func drawOutline(on canvas: inout Canvas) {
        for band in bands {
            let count = levels[band.deepestLevel].count
            let label = count.compactText.rightAligned(to: Self.labelColumns - 1)
            let row = band.area.row
            let isRoot = band.deepestLevel == 0
            let unit = isRoot ? " node" : ""  // The root's label says what the numbers count.
            canvas.write(label + unit, column: 0, row: row, style: .label)
            if band.levels.count > 1 {
                // The label counts only the deepest level. A `⋮` above it stands for the others.
                canvas[Self.labelColumns - 2, row - 1] = Cell(glyph: "⋮", style: .label)
            }
        }

        // The nodes above the last forked level have a fork.
        let parents = 0..<levels[forkedLevelCount - 1].lowerBound
        for parent in parents { drawFork(below: parent, on: &canvas) }
    }

    /// Draws a line such as `╭──┴──╮` from a node to its children.
    private func drawFork(below parent: Int, on canvas: inout Canvas) {
        let stem = middle(of: parent)
        let childColumns = (1...arity).map { middle(of: arity * parent + $0).column }
        let left = childColumns[0]
        let right = childColumns[arity - 1]
        for column in left...right {
            var sides: UInt8 = 0
            if column == stem.column { sides |= Direction.up.bit }
            if childColumns.contains(column) { sides |= Direction.down.bit }
            if column > left { sides |= Direction.left.bit }
            if column < right { sides |= Direction.right.bit }
            canvas[column, stem.row + 1] = Cell(glyph: LineWeight.light[Int(sides)], style: .link)
        }
    }
}

extension Int {
    /// The number in at most five cells, if it is below ten million: `8,192`, `16k`.
    var compactText: String { self < 10_000 ? grouped : "\(self / 1_000)k" }
}
