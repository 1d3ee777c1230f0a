import Engine
import Text

/// The columns and labels of the nodes of a `SpreadTree`, in the most legible form that fits.
///
/// `SpreadPicture` draws each hop as a row. The less room there is, the terser a row becomes:
///
/// ```
///  n3    n4    n5    n6     whole names, far apart
///  n3 n4 n5 n6              whole names, close together
///  3 4 5 6                  shorter names
///  ●●●●                     dots, first in the most crowded rows
/// ```
struct SpreadLayout: Sendable {
    /// The largest cluster that is drawn node by node.
    static let maxNodeCount = 256

    /// The look of a node, wherever it stands.
    struct Shape: Sendable {
        /// The text; nil for a dot.
        let label: String?
        /// The least number of free cells between the node and the next one in its row.
        let gap: Int

        var width: Int { label?.displayWidth ?? 1 }
        /// The number of cells to the left of the node's middle column.
        var leftColumns: Int { (width - 1) / 2 }

        /// The cells to reserve for *marks*: up to two symbols that the picture writes into the
        /// gap, as in `n1◦` for a redundant copy. The last cell of the gap is not reserved, because
        /// it usually stays blank.
        fileprivate var markColumns: Int { min(2, max(0, gap - 1)) }
    }

    /// A node at its position.
    struct Place: Sendable {
        let shape: Shape
        /// The middle column, at which the branches to its parent and its children meet it.
        let column: Int

        var label: String? { shape.label }
        var gap: Int { shape.gap }
        var width: Int { shape.width }
        /// The column of the node's first cell.
        var start: Int { column - shape.leftColumns }
    }

    /// Entry i is the place of node i; nil if it is not in the tree.
    private(set) var places: [Place?]

    struct Input: Equatable, Sendable {
        let tree: SpreadTree
        /// The `ClusterSnapshot.nameVersions`.
        let names: [[String]]
        /// The available width.
        let columns: Int
        /// The first hop without a free line below it. From there on, branches run sideways in the
        /// row of the parent, and so need room in that row.
        let firstCompactHop: Int
    }

    private static let cache = Cache<Input, SpreadLayout?>()

    /// Returns the layout, centred in its columns; nil if not even dots fit.
    static func layout(for input: Input) -> SpreadLayout? {
        guard input.tree.nodeCount <= maxNodeCount else { return nil }
        return cache.value(for: input) { mostLegible(for: input) }
    }

    // MARK: Choosing the forms

    /// A way to draw the nodes of a hop.
    private struct Form {
        /// The text of each node of the cluster; nil for dots.
        let labels: [String]?
        /// The least number of free cells after a node.
        let gap: Int

        static func dots(gap: Int) -> Form { Form(labels: nil, gap: gap) }
    }

    /// The gaps that are tried between padded names, widest first.
    private static let paddedGaps = [9, 7, 5, 4, 3, minPaddedGap]
    private static let minPaddedGap = 2

    private static func mostLegible(for input: Input) -> SpreadLayout? {
        let hops = input.tree.hops
        func fits(_ forms: [Form]) -> Bool { SpreadLayout(input, forms: forms) != nil }

        // Give up at once if not even the tersest form fits.
        guard let wholeNames = input.names.first,
            fits(Array(repeating: .dots(gap: 0), count: hops.count))
        else { return nil }

        // Names are drawn on a coloured background, which a blank on each side widens into a box.
        let paddedNames = wholeNames.map { " \($0) " }
        let candidates = candidateForms(for: input, paddedNames: paddedNames)
        guard var forms = candidates.first(where: fits) else { return nil }

        // The first hops usually have few nodes, so they may have room for padded names even if
        // later hops do not. Widen the hops that have a free line below them, from the origin down,
        // for as long as the tree fits.
        for hop in hops.indices.prefix(input.firstCompactHop) {
            var wider = forms
            wider[hop] = Form(labels: paddedNames, gap: max(minPaddedGap, forms[hop].gap))
            guard fits(wider) else { break }
            forms = wider
        }
        return SpreadLayout(input, forms: forms)
    }

    /// Returns the ways to draw the tree, the most legible first. Each has a form for every hop.
    private static func candidateForms(for input: Input, paddedNames: [String]) -> [[Form]] {
        let hops = input.tree.hops
        func inEveryHop(_ labels: [String], gap: Int) -> [Form] {
            Array(repeating: Form(labels: labels, gap: gap), count: hops.count)
        }

        // Whole names with a blank on each side, ever closer together.
        var candidates = paddedGaps.map { inEveryHop(paddedNames, gap: $0) }

        // Ever shorter names without padding. Every version is tried with gaps of 3 and 2 before
        // any is tried with a gap of 1.
        for labels in input.names {
            candidates += [inEveryHop(labels, gap: 3), inEveryHop(labels, gap: 2)]
        }
        candidates += input.names.map { inEveryHop($0, gap: 1) }

        // Dots in ever more hops, with ever shorter names in the remaining hops. Of two equally
        // crowded hops, the later turns into dots first.
        let mostCrowdedFirst = hops.indices.sorted {
            (hops[$0].nodes.count, $0) > (hops[$1].nodes.count, $1)
        }
        for dottedCount in 1...hops.count {
            for dotGap in [1, 0] {
                for labels in input.names {
                    var forms = inEveryHop(labels, gap: 1)
                    for hop in mostCrowdedFirst.prefix(dottedCount) {
                        forms[hop] = .dots(gap: dotGap)
                    }
                    candidates.append(forms)
                }
            }
        }
        return candidates
    }

    // MARK: Placing the nodes

    /// Creates the layout with a form for each hop; nil if it is too wide.
    private init?(_ input: Input, forms: [Form]) {
        let tree = input.tree

        // A row that is too wide by itself ends the attempt early.
        var nodes: [NodeID] = []
        var shapes: [Shape] = []
        for (hop, form) in zip(tree.hops, forms) {
            // The last node of a row needs no gap.
            var rowWidth = -form.gap
            for node in hop.nodes.sorted() {
                let shape = Shape(label: form.labels?[node.index], gap: form.gap)
                nodes.append(node)
                shapes.append(shape)
                rowWidth += shape.width + form.gap
            }
            if rowWidth > input.columns { return nil }
        }

        let columns = Self.tidyColumns(of: nodes, shapes: shapes, for: input)

        let starts = zip(shapes, columns).map { shape, column in column - shape.leftColumns }
        let ends = zip(shapes, starts).map { shape, start -> Int in
            start + shape.width + shape.markColumns
        }
        let left = starts.min() ?? 0
        let right = ends.max() ?? 0
        let spareColumns = input.columns - (right - left)
        guard spareColumns >= 0 else { return nil }

        let shift = spareColumns / 2 - left
        places = Array(repeating: nil, count: tree.nodeCount)
        for (index, node) in nodes.enumerated() {
            places[node.index] = Place(shape: shapes[index], column: columns[index] + shift)
        }
    }

    /// Returns a column for each of the `nodes`, which are listed hop by hop, so that parents stand
    /// above their children. `shapes[i]` is the shape of `nodes[i]`.
    private static func tidyColumns(of nodes: [NodeID], shapes: [Shape], for input: Input) -> [Int]
    {
        let tree = input.tree

        // `TidyTree` knows a node by its rank, which is its index in `nodes`.
        var ranks = [Int](repeating: 0, count: tree.nodeCount)
        for (rank, node) in nodes.enumerated() { ranks[node.index] = rank }
        let parents = nodes.map { node in tree.parent(of: node).map { ranks[$0.index] } }

        // Each node claims its own cells and the gap after them, counted from its middle column.
        let cells = shapes.map { shape -> ClosedRange<Int> in
            let firstCell = -shape.leftColumns
            let lastCell = firstCell + shape.width - 1
            return firstCell...(lastCell + shape.gap)
        }

        // In a compact hop, which has no free line below it, the branches run in the parent's own
        // row. So the parent must also claim, or *cover*, the cells above its children:
        //
        //     ╭──n1──╮   n2
        //     n3     n4
        let spacedHops = tree.hops.prefix(input.firstCompactHop)
        let firstCompactRank = spacedHops.reduce(0) { count, hop in count + hop.nodes.count }
        let tidy = TidyTree(
            parents: parents, cells: cells, coversChildren: { $0 >= firstCompactRank })
        return tidy.positions.map { Int($0) }
    }
}
