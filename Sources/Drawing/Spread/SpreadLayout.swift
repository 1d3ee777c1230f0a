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
        /// The first hop without a line below it.
        let firstCompactHop: Int
    }

    private static let cache = Cache<Input, SpreadLayout?>()

    /// Returns the layout, centred in its columns; nil if not even dots fit.
    static func layout(for input: Input) -> SpreadLayout? {
        guard input.tree.nodeCount <= maxNodeCount else { return nil }
        return cache.value(for: input) { best(for: input) }
    }

    /// A way to draw the nodes of a hop.
    private struct Form {
        /// The text of each node of the cluster; empty for dots.
        let labels: [String]
        /// The least number of cells after a node.
        let gap: Int
    }

    private static func best(for input: Input) -> SpreadLayout? {
        let hops = input.tree.hops
        let all = { (form: Form) in [Form](repeating: form, count: hops.count) }
        guard let names = input.names.first,
            SpreadLayout(input, all(Form(labels: [], gap: 0))) != nil
        else { return nil }
        let padded = names.map { " \($0) " }
        let crowded = hops.indices.sorted {
            (hops[$0].nodes.count, $0) > (hops[$1].nodes.count, $1)
        }
        var choices = [9, 7, 5, 4, 3, 2].map { all(Form(labels: padded, gap: $0)) }
        choices += input.names.flatMap { labels in
            [3, 2].map { all(Form(labels: labels, gap: $0)) }
        }
        choices += input.names.map { all(Form(labels: $0, gap: 1)) }
        for count in 1...hops.count {
            for gap in [1, 0] {
                for labels in input.names {
                    var forms = all(Form(labels: labels, gap: 1))
                    for hop in crowded.prefix(count) { forms[hop] = Form(labels: [], gap: gap) }
                    choices.append(forms)
                }
            }
        }
        guard var forms = choices.first(where: { SpreadLayout(input, $0) != nil }) else {
            return nil
        }
        // The first hops have few nodes, and often room for whole names.
        for hop in hops.indices.prefix(input.firstCompactHop) {
            var wider = forms
            wider[hop] = Form(labels: padded, gap: max(2, forms[hop].gap))
            guard SpreadLayout(input, wider) != nil else { break }
            forms = wider
        }
        return SpreadLayout(input, forms)
    }

    /// Creates the layout with a form for each hop; nil if it is too wide.
    private init?(_ input: Input, _ forms: [Form]) {
        let tree = input.tree
        var nodes: [NodeID] = []
        places = Array(repeating: nil, count: tree.nodeCount)
        for (hop, form) in zip(tree.hops, forms) {
            let gap = form.gap
            var width = -gap
            for node in hop.nodes.sorted() {
                let label = form.labels.isEmpty ? nil : form.labels[node.index]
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
            firstCovering: tree.hops.prefix(input.firstCompactHop).reduce(0) { $0 + $1.nodes.count }
        )
        let columns = tidy.positions.map { Int($0) }
        let left = zip(unplaced, columns).map { $0.start + $1 }.min() ?? 0
        // Marks may reach into the margin.
        let ends = zip(unplaced, columns).map {
            $0.start + $0.width + $1 + min(2, max(0, $0.gap - 1))
        }
        let right = ends.max() ?? 0
        let spare = input.columns - (right - left)
        guard spare >= 0 else { return nil }
        for (node, column) in zip(nodes, columns) {
            places[node.index]?.column = column - left + spare / 2
        }
    }
}
