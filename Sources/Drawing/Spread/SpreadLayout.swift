import Engine
import Text

/// The columns and labels of the nodes of a spread tree, in the most legible form that fits.
///
/// Names are shortened first. Then the most crowded rows turn into dots, one row after the other.
struct SpreadLayout: Sendable {
    /// The largest cluster that is drawn node by node.
    static let maxNodeCount = 256

    /// The place of a node.
    struct Place: Sendable {
        /// The column at which its lines start and end.
        var column: Int
        /// The text; nil for a dot.
        let label: String?
        /// The least number of free cells after it.
        let gap: Int

        var width: Int { label?.columns ?? 1 }
        var start: Int { column - (width - 1) / 2 }
    }

    /// Entry i is the place of node i; nil if it is not in the tree.
    private(set) var places: [Place?]

    struct Input: Equatable, Sendable {
        let tree: SpreadTree
        /// The names of the nodes, in ever shorter versions.
        let names: [[String]]
        let columns: Int
        /// True if there are no lines between the rows, so that branches start beside the parent.
        let isCompact: Bool
    }

    private static let cache = Cache<Input, SpreadLayout?>()

    /// Returns the layout, centred in its columns; nil if not even dots fit.
    static func layout(for input: Input) -> SpreadLayout? {
        guard input.tree.nodeCount <= maxNodeCount else { return nil }
        return cache.value(for: input) { best(for: input) }
    }

    /// A way to draw the nodes.
    private struct Form {
        let labels: [String]
        /// The least number of cells between two nodes.
        var gap = 1
        /// The hops whose nodes are dots, and the least number of cells after a dot.
        var dottedHops: [Int] = []
        var dotGap = 1
    }

    private static func best(for input: Input) -> SpreadLayout? {
        let hops = input.tree.hops
        let dots = Form(labels: [], dottedHops: Array(hops.indices), dotGap: 0)
        guard let narrowest = SpreadLayout(input, dots) else { return nil }
        let versions = input.names
        let padded = versions[0].map { " \($0) " }
        var forms = [9, 7, 5, 4, 3, 2].map { Form(labels: padded, gap: $0) }
        forms += versions.flatMap { labels in [3, 2].map { Form(labels: labels, gap: $0) } }
        forms += versions.map { Form(labels: $0) }
        let crowded = hops.indices.sorted {
            (hops[$0].nodes.count, $0) > (hops[$1].nodes.count, $1)
        }
        for count in 1...hops.count {
            let dotted = Array(crowded.prefix(count))
            for dotGap in [1, 0] {
                forms += versions.map { Form(labels: $0, dottedHops: dotted, dotGap: dotGap) }
            }
        }
        return forms.lazy.compactMap { SpreadLayout(input, $0) }.first ?? narrowest
    }

    /// Creates the layout in one form; nil if it is too wide.
    private init?(_ input: Input, _ form: Form) {
        let tree = input.tree
        var nodes: [NodeID] = []
        places = Array(repeating: nil, count: tree.nodeCount)
        for (number, hop) in tree.hops.enumerated() {
            let isDotted = form.dottedHops.contains(number)
            let gap = isDotted ? form.dotGap : form.gap
            var width = -gap
            for node in hop.nodes.sorted() {
                let label = isDotted ? nil : form.labels[node.index]
                let place = Place(column: 0, label: label, gap: gap)
                places[node.index] = place
                nodes.append(node)
                width += place.width + gap
            }
            if width > input.columns { return nil }
        }
        var indices = [Int](repeating: 0, count: tree.nodeCount)
        for (index, node) in nodes.enumerated() { indices[node.index] = index }
        let unplaced = nodes.compactMap { [places] in places[$0.index] }
        let tidy = TidyTree(
            parents: nodes.map { tree.parent(of: $0).map { indices[$0.index] } },
            cells: unplaced.map { $0.start...$0.start + $0.width - 1 + $0.gap },
            coversChildren: input.isCompact)
        let columns = tidy.positions.map { Int($0) }
        let left = zip(unplaced, columns).map { $0.start + $1 }.min() ?? 0
        let right = zip(unplaced, columns).map { $0.start + $0.width + $1 }.max() ?? 0
        let spare = input.columns - (right - left) - min(2, form.gap - 1)
        guard spare >= 0 else { return nil }
        for (node, column) in zip(nodes, columns) {
            places[node.index]?.column = column - left + spare / 2
        }
    }
}
