import Engine

/// One frame of a cluster's map, with its nodes, links and messages. The initializer draws it.
///
/// It has three kinds of parts:
///
/// - The `ClusterScene` says what there is to draw, and where. It never changes.
/// - The `PictureCanvas` holds what has been drawn, and knows which cells are still vacant. It
///   starts as a copy of the lines of the `LinkPlan`.
/// - A *painter* for each subject, such as `LinkPainter` or `NodePainter`, reads the scene and
///   draws on the canvas.
///
/// The order of drawing is fixed here alone, from bottom to top: lines, messages, faults, nodes and
/// notes. Where two painters share a cell, the later one is usually seen. But messages, the wall
/// and texts take only cells that are vacant, so among them the earlier one wins.
struct ClusterPicture {
    let scene: ClusterScene
    private var drawing: PictureCanvas

    var canvas: Canvas { drawing.base }

    init(_ pane: ClusterPane, layout: ClusterLayout, columns: Int, rows: Int) {
        scene = ClusterScene(pane, layout: layout, columns: columns, rows: rows)
        drawing = PictureCanvas(for: scene)
        drawLayers()
    }

    /// Returns the message that is drawn at a cell or right beside it; nil if there is none, or if
    /// the cell shows a node or a label instead.
    func message(near cell: Point) -> InFlightMessage? {
        let isOnNodeOrLabel = scene.isCovered(cell) && !drawing.hasMessage(at: cell)
        return isOnNodeOrLabel ? nil : drawing.message(near: cell)
    }

    private mutating func drawLayers() {
        let services = ServicePainter(scene: scene)
        let groups = scene.layout.groups.map { GroupPainter(scene: scene, layout: $0) }
        let links = LinkPainter(scene: scene)
        let labels = LabelPainter(scene: scene)
        let messages = MessagePainter(scene: scene)
        var trails = TrailPainter(scene: scene)
        var repairs = RepairPainter(scene: scene)

        // 1. Lines, the labels that stand for links without a line, and the marks on both.
        services.drawLines(on: &drawing.base)
        groups?.draw(on: &drawing.base)
        links.draw(on: &drawing.base)
        scene.lanes.draw(on: &drawing.base, plan: scene.plan, glyphs: scene.glyphs)
        links.drawStubsOfNonMeshLinks(on: &drawing.base)
        repairs.drawDottedPaths(on: &drawing.base)
        labels.draw(on: &drawing.base)
        RedundantCopyPainter(scene: scene).draw(on: &drawing.base)

        // 2. Messages: those that have just arrived, those in flight, and those that were lost.
        trails.draw(on: &drawing)
        repairs.draw(on: &drawing)
        messages.draw(on: &drawing)
        messages.drawLosses(on: &drawing)

        // 3. Faults. Their marks cover messages, but the wall passes behind them.
        scene.wall?.draw(on: &drawing)
        trails.drawFaultMarks(on: &drawing.base)
        links.drawFaultMarks(on: &drawing.base)
        labels.drawFaultMarks(on: &drawing.base)
        groups?.drawFaultMarks(on: &drawing.base)

        // 4. Nodes and services.
        let nodes = NodePainter(scene: scene, endsOfUnroutedRepair: repairs.endsOfUnroutedRepair)
        nodes.draw(on: &drawing)
        services.drawBoxes(on: &drawing.base)

        // 5. Notes, which need a corner that is still free.
        drawHiddenLinksNote()
        drawNoteOnLabels()
    }

    // MARK: Notes

    private mutating func drawHiddenLinksNote() {
        guard scene.plan.omitsLinks else { return }
        for lines in [["some links", "are hidden"], ["some links are hidden"]] {
            if drawing.drawInFreeCorner(lines.map(StyledText.faint)) { return }
        }
    }

    /// Explains the coloured arrows of labels in a free corner, under load.
    private mutating func drawNoteOnLabels() {
        guard scene.isAboutMessages, scene.plan.labels.contains(where: \.hasArrow) else { return }
        let lines = [
            StyledText("→", .message) + .faint(" lit: a message"), .faint("is on that link"),
        ]
        let onLeaves = ["leaves send back", "into the tree"].map(StyledText.faint)
        let notes = scene.plan.input.isHeap ? [onLeaves + lines, onLeaves] : [lines]
        for note in notes where drawing.drawInFreeCorner(note, atTop: true) { return }
    }
}
