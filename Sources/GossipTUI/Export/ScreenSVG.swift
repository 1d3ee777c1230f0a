import Drawing
import Files
import Text

/// Screens as an SVG document on a dark background: a single picture, or a looping animation that
/// plays in any browser without a script.
///
/// Full frames would take megabytes, so each character is stored once, with the range of frames in
/// which it is visible. Characters with the same range and appearance form a `Layer`.
///
///     frame    0   1   2   3
///     a cell   a   a   b   b      "a" in frames 0..<2, and "b" in frames 2..<4
///
/// A *screen* is a picture that the caller adds, and a *frame* is a screen that the document shows.
/// To keep the file small, not every screen becomes a frame. A screen goes through three stages:
///
/// 1. It waits in `pending`, where a later screen may replace it.
/// 2. It becomes the latest frame, `latestCanvas`.
/// 3. When a later frame changes one of its cells, the old character moves to `pastLayers`.
///
/// `+Document` writes the layers as SVG.
struct ScreenSVG {
    /// The start of our own pictures, in which `%` stands for a number.
    static let fileKind = FileKind(
        prefix: """
            <svg xmlns="http://www.w3.org/2000/svg" viewBox="-10 -10 % %" width="%" height="%" \
            fill="#d8dade" stroke-width="17" shape-rendering="crispEdges"
            """)

    /// The size of a cell, in pixels.
    static let cellSize = (width: 9, height: 17)

    /// The time after which the next frame is due. It is slightly under a tenth of a second, so
    /// that a rounding error does not drop a screen that comes exactly on time.
    private static let frameDueSeconds = 0.1 * 0.99
    /// A screen that stays unreplaced for longer than this becomes a frame, even if no frame was
    /// due or the budget is used up.
    private static let longScreenSeconds = 0.5
    /// The budget for the size of the document, per second of the animation. It lets fifteen
    /// seconds fit into 1 MB. Screens are dropped while the document is over budget.
    private static let bytesPerSecond = 50_000.0

    /// The title of the document, which browsers show.
    private(set) var title = "Gossip cluster"
    /// The time of each frame, in seconds.
    private(set) var frameTimes: [Double]
    /// The size of the largest screen.
    private(set) var size: (columns: Int, rows: Int)

    /// The newest screen, if it has not become a frame.
    private var pending: (canvas: Canvas, theme: Theme, time: Double)?
    private var latestCanvas: Canvas
    private var latestTheme: Theme
    /// For each cell of `latestCanvas`, row by row, the frame since which it has been unchanged.
    private var unchangedSince: [Int]
    /// The characters that are no longer on the screen.
    private var pastLayers: [LayerKey: Layer] = [:]

    /// The approximate size of `pastLayers` in the document.
    private(set) var byteCount = 0
    /// The amount by which `byteCount` grew with the latest frame.
    private var latestFrameBytes = 0

    /// Creates the picture of one screen; `time` is in seconds.
    init(_ canvas: Canvas, in theme: Theme, at time: Double = 0) {
        latestCanvas = canvas
        latestTheme = theme
        unchangedSince = Array(repeating: 0, count: canvas.columns * canvas.rows)
        frameTimes = [time]
        size = (canvas.columns, canvas.rows)
    }

    /// Adds a later screen. `time` is in seconds.
    mutating func add(_ canvas: Canvas, in theme: Theme, at time: Double) {
        // A screen that is still pending is dropped, unless it has lasted long.
        if let pending, time - pending.time > Self.longScreenSeconds { commitPendingScreen() }

        pending = (canvas, theme, time)
        if isFrameDue(at: time) && isWithinBudget(at: time) { commitPendingScreen() }
    }

    /// The document, with the pending screen as its last frame.
    var text: String {
        var finished = self
        finished.commitPendingScreen()
        return finished.document(of: finished.allLayers)
    }

    // MARK: Frames

    private func isFrameDue(at time: Double) -> Bool {
        time - frameTimes[frameTimes.count - 1] > Self.frameDueSeconds
    }

    private func isWithinBudget(at time: Double) -> Bool {
        // `byteCount` leaves out two frames that the document will have too: the latest frame, and
        // the pending screen. Reserve an estimate for each.
        let reservedBytes = 2 * latestFrameBytes
        let budget = Self.bytesPerSecond * (time - frameTimes[0]) - Double(reservedBytes)
        return Double(byteCount) <= budget
    }

    /// Makes `pending` the latest frame, unless it looks the same as that frame.
    private mutating func commitPendingScreen() {
        guard let (next, nextTheme, time) = pending else { return }
        pending = nil

        // Cells can be compared one by one only in the same theme and at the same size.
        let replacesAllCells =
            nextTheme != latestTheme || next.columns != latestCanvas.columns
            || next.rows != latestCanvas.rows
        guard replacesAllCells || next != latestCanvas else { return }

        let newFrame = frameTimes.count
        let bytesBefore = byteCount
        moveToPastLayers(cellsReplacedBy: next, replacesAllCells: replacesAllCells, at: newFrame)
        latestFrameBytes = byteCount - bytesBefore

        // The new frame may have another number of cells.
        if replacesAllCells {
            unchangedSince = Array(repeating: newFrame, count: next.columns * next.rows)
        }
        latestCanvas = next
        latestTheme = nextTheme
        frameTimes.append(time)
        size = (max(size.columns, next.columns), max(size.rows, next.rows))
    }

    /// Moves the cells of `latestCanvas` that `next` replaces to `pastLayers`. `newFrame` is the
    /// number of the frame that will show `next`.
    private mutating func moveToPastLayers(
        cellsReplacedBy next: Canvas, replacesAllCells: Bool, at newFrame: Int
    ) {
        // `addCell` reads `self`, so it cannot be given `&pastLayers`. Swapping avoids a copy.
        var layers: [LayerKey: Layer] = [:]
        swap(&layers, &pastLayers)
        for row in 0..<latestCanvas.rows {
            guard replacesAllCells || next.row(row) != latestCanvas.row(row) else { continue }
            for column in 0..<latestCanvas.columns {
                guard replacesAllCells || next[column, row] != latestCanvas[column, row] else {
                    continue
                }
                byteCount += addCell(column, row, until: newFrame, to: &layers)
                unchangedSince[row * latestCanvas.columns + column] = newFrame
            }
        }
        swap(&layers, &pastLayers)
    }

    // MARK: Layers from cells

    /// The past layers, and the characters of the latest frame, which stay until the end.
    private var allLayers: [LayerKey: Layer] {
        var layers = pastLayers
        for row in 0..<latestCanvas.rows {
            for column in 0..<latestCanvas.columns {
                addCell(column, row, until: frameTimes.count, to: &layers)
            }
        }
        return layers
    }

    /// Adds a cell of `latestCanvas` to its layer in `layers`. `end` is the first frame that no
    /// longer shows the cell. Returns the number of bytes by which the layer has grown.
    @discardableResult
    private func addCell(
        _ column: Int, _ row: Int, until end: Int, to layers: inout [LayerKey: Layer]
    ) -> Int {
        // The right half of a double-width character counts as a blank.
        var cell = latestCanvas[column, row]
        if cell.glyph == Cell.rightHalf { cell.glyph = " " }
        let appearance = latestTheme.appearance(of: cell.style)
        guard cell.glyph != " " || appearance.showsOnBlanks else { return 0 }

        let frames = FrameRange(
            first: unchangedSince[row * latestCanvas.columns + column], end: end)
        let key = LayerKey(frames: frames, appearance: appearance)
        let place = Point(column: column, row: row)
        let bytesBefore = layers[key]?.byteCount ?? 0

        // A blank needs no text, unless it is underlined.
        let isUnderlined = appearance.attributes.contains(.underline)
        if cell.glyph != " " || isUnderlined {
            layers[key, default: Layer()].add(cell.glyph, at: place, isUnderlined: isUnderlined)
        }

        // When the picture is scaled, gaps appear between neighbouring `█` characters. A background
        // in the same colour fills the gaps.
        let isSolidBlock = cell.glyph == "█" && !appearance.attributes.contains(.dim)
        let hasOwnBackground =
            appearance.attributes.contains(.reverse) || appearance.background != nil
        if hasOwnBackground || isSolidBlock {
            layers[key, default: Layer()].addBackground(at: place)
        }

        return (layers[key]?.byteCount ?? 0) - bytesBefore
    }
}

// MARK: Screenshot

extension ScreenSVG {
    /// Creates the final screenshot of a session, with the command that reproduces the run in place
    /// of the footer. The command is also the title, where it can be copied in one piece.
    init(_ screen: Canvas, in theme: Theme, command: String) {
        // The command has a margin of one column on each side.
        let lines = command.wrapped(to: max(1, screen.columns - 2))
        // The footer is the last row.
        let keptRows = max(0, screen.rows - 1)

        var picture = Canvas(columns: screen.columns, rows: keptRows + lines.count)
        for row in 0..<keptRows {
            for (column, cell) in screen.row(row).enumerated() { picture[column, row] = cell }
        }
        let commandArea = Rect(
            column: 1, row: keptRows, columns: screen.columns - 1, rows: lines.count)
        picture.write(lines.map(StyledText.metric), in: commandArea)

        self.init(picture, in: theme)
        title = command
    }
}

extension Appearance {
    /// True if a blank with this appearance is visible.
    fileprivate var showsOnBlanks: Bool {
        background != nil || !attributes.isDisjoint(with: [.reverse, .underline])
    }
}
