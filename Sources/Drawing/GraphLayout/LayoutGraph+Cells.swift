/// Fitting a layout into the cells of a terminal, where each node needs a box for its label.
extension LayoutGraph {
    /// Returns a box of the given size for each node, within `area` and without overlaps; nil if
    /// no way to fit them is found. Each size must be at least one cell.
    ///
    /// The picture keeps the shape of `points`, but dense spots are spread out. Where there is
    /// room, boxes leave gaps for links, and keep off the links of other nodes.
    package func boxes(
        at points: [LayoutPoint], sizes: [CellBox.Size], in area: CellBox.Size
    ) -> [CellBox]? {
        precondition(
            points.count == nodeCount && sizes.count == nodeCount,
            "\(points.count) points and \(sizes.count) sizes for \(nodeCount) nodes")
        guard nodeCount > 0 else { return [] }

        let placement = CellPlacement(sizes: sizes, area: area)
        let hasEnoughCells = placement.occupancy(gap: CellPlacement.noGap) <= 1
        let doesEachBoxFit = sizes.allSatisfy { $0.columns <= area.columns && $0.rows <= area.rows }
        guard hasEnoughCells, doesEachBoxFit else { return nil }

        // 1. Scale the points to the area. This gives each box a target: the centre it should have.
        let targets = placement.targets(for: points)

        // 2. Put the boxes near their targets without overlaps, ignoring the links.
        guard let boxes = placement.boxes(near: targets) else { return nil }

        // 3. Move the boxes about, so that the links are easier to see.
        var annealing = CellAnnealing(self, boxes: boxes, targets: targets, area: area)
        annealing.run()
        return annealing.boxes
    }
}
