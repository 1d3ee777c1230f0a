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
/// A screen goes through three stages. It waits in `pending`, where a later screen may replace it.
/// Then it becomes the latest frame, `canvas`. When a later frame changes one of its cells, the old
/// character moves to `pastLayers`. `ScreenSVG+Document.swift` turns the layers into text.
struct ScreenSVG {
    /// The pattern by which our own pictures are recognized, so that they may be replaced.
    static let kind = FileKind(
        start: """
            <svg xmlns="http://www.w3.org/2000/svg" viewBox="-10 -10 % %" width="%" height="%" \
            fill="#d8dade" stroke-width="17" shape-rendering="crispEdges"
            """)

    /// The size of a cell, in pixels.
    static let cell = (width: 9, height: 17)

    /// The shortest time between two frames, in seconds.
    private static let frameSeconds = 0.1
    /// A screen that is shown for longer than this always gets a frame, however soon it followed
    /// the previous screen.
    private static let longScreenSeconds = 0.5
    /// The output budget. Frames are dropped to keep within it, so that fifteen seconds fit into
    /// 1 MB.
    private static let bytesPerSecond = 50_000.0

    /// The title of the document, which browsers show.
    var title = "Gossip cluster"
    /// The time of each frame, in seconds.
    private(set) var times: [Double]
    /// The size of the largest screen.
    private(set) var size: (columns: Int, rows: Int)

    /// The screen after the latest frame, if it came too soon for a frame of its own.
    private var pending: (canvas: Canvas, theme: Theme, time: Double)?
    /// The screen of the latest frame.
    private var canvas: Canvas
    private var theme: Theme
    /// The frame since which each cell of `canvas` has been unchanged, row by row.
    private var firstFrames: [Int]
    /// The characters that are no longer on the screen.
    private var pastLayers: [LayerKey: Layer] = [:]

    /// The approximate size of the document, without the latest screen.
    private(set) var byteCount = 0
    /// The bytes that the latest frame added.
    private var frameBytes = 0

    /// Creates the picture of one screen; `time` is in seconds.
    init(_ canvas: Canvas, in theme: Theme, at time: Double = 0) {
        self.canvas = canvas
        self.theme = theme
        firstFrames = Array(repeating: 0, count: canvas.columns * canvas.rows)
        times = [time]
        size = (canvas.columns, canvas.rows)
    }

    /// Adds a later screen. It becomes a frame at once if a frame is due and the budget allows it.
    mutating func add(_ canvas: Canvas, in theme: Theme, at time: Double) {
        if let pending, time - pending.time > Self.longScreenSeconds { commitPendingScreen() }
        pending = (canvas, theme, time)

        // The threshold is slightly lower, to allow for rounding.
        let isFrameDue = time - times[times.count - 1] > Self.frameSeconds * 0.99
        // The document always ends with two more frames: the latest frame, and `pending`.
        let budget = Self.bytesPerSecond * (time - times[0]) - Double(2 * frameBytes)
        if isFrameDue && Double(byteCount) <= budget { commitPendingScreen() }
    }

    /// The document, with the pending screen as its last frame.
    var text: String {
        var whole = self
        whole.commitPendingScreen()
        return whole.document(of: whole.allLayers)
    }

    /// Makes `pending` the latest frame, unless it looks the same as that frame.
    private mutating func commitPendingScreen() {
        guard let (next, nextTheme, time) = pending else { return }
        pending = nil
        let replacesAllCells =
            nextTheme != theme || next.columns != canvas.columns || next.rows != canvas.rows
        guard replacesAllCells || next != canvas else { return }

        // End the characters that the new frame replaces. The dictionary is moved out of `self`
        // meanwhile, to avoid copying it for each character.
        let frame = times.count
        let bytesBefore = byteCount
        var layers: [LayerKey: Layer] = [:]
        swap(&layers, &pastLayers)
        for row in 0..<canvas.rows {
            guard replacesAllCells || next.row(row) != canvas.row(row) else { continue }
            for column in 0..<canvas.columns {
                guard replacesAllCells || next[column, row] != canvas[column, row] else { continue }
                byteCount += addCell(column, row, until: frame, to: &layers)
                firstFrames[row * canvas.columns + column] = frame
            }
        }
        swap(&layers, &pastLayers)
        frameBytes = byteCount - bytesBefore

        // Begin the new frame.
        if replacesAllCells {
            firstFrames = Array(repeating: frame, count: next.columns * next.rows)
        }
        canvas = next
        theme = nextTheme
        times.append(time)
        size = (max(size.columns, next.columns), max(size.rows, next.rows))
    }

    /// The past layers, and the characters of the latest frame, which stay until the end.
    private var allLayers: [LayerKey: Layer] {
        var layers = pastLayers
        for row in 0..<canvas.rows {
            for column in 0..<canvas.columns {
                _ = addCell(column, row, until: times.count, to: &layers)
            }
        }
        return layers
    }

    /// Adds a cell of `canvas`, which frame `end` does not show any more, to its layer. Returns the
    /// number of bytes that this takes.
    private func addCell(
        _ column: Int, _ row: Int, until end: Int, to layers: inout [LayerKey: Layer]
    ) -> Int {
        // The right half of a double-width character counts as a blank.
        var cell = canvas[column, row]
        if cell.glyph == Cell.covered { cell.glyph = " " }
        let look = theme.look(of: cell.style)
        guard cell.glyph != " " || look.showsOnBlanks else { return 0 }

        let frames = FrameRange(first: firstFrames[row * canvas.columns + column], end: end)
        let key = LayerKey(frames: frames, look: look)
        let place = Point(column: column, row: row)
        let bytesBefore = layers[key]?.byteCount ?? 0

        let isUnderlined = look.attributes.contains(.underline)
        if cell.glyph != " " || isUnderlined {
            layers[key, default: Layer()].add(cell.glyph, at: place, isUnderlined: isUnderlined)
        }

        // Without a background, a scaled picture has gaps between blocks.
        let isBlock = cell.glyph == "█" && !look.attributes.contains(.dim)
        if look.attributes.contains(.reverse) || look.background != nil || isBlock {
            layers[key, default: Layer()].addBackground(at: place)
        }

        return (layers[key]?.byteCount ?? 0) - bytesBefore
    }
}

// MARK: Layers

extension ScreenSVG {
    /// The first frame that shows a character, and the first frame that no longer shows it.
    struct FrameRange: Hashable {
        let first: Int
        let end: Int
    }

    /// The properties that all characters of a layer share.
    struct LayerKey: Hashable {
        let frames: FrameRange
        let look: Appearance
    }

    /// Characters that appear and disappear together, and have the same colours and attributes.
    struct Layer {
        private(set) var runs: [TextRun] = []
        /// The backgrounds of the cells, as an SVG path of horizontal lines that are as thick as a
        /// cell. For the first two cells of the screen, it is `M0 8.5h9h9`.
        private(set) var backgroundPath = ""
        /// The cell after the last cell of that path.
        private var backgroundEnd: Point?
        /// The approximate size of the runs, and of the elements around them.
        private var textBytes = 130

        var byteCount: Int { textBytes + backgroundPath.utf8.count }

        /// Adds a character to the last run if possible, and otherwise as a new run.
        mutating func add(_ glyph: Unicode.Scalar, at place: Point, isUnderlined: Bool) {
            if let last = runs.indices.last {
                let bytesBefore = runs[last].byteCount
                // Blanks within an underlined run would be underlined too.
                if runs[last].append(glyph, at: place, skipsBlanks: !isUnderlined) {
                    textBytes += runs[last].byteCount - bytesBefore
                    return
                }
            }

            runs.append(TextRun(glyph, at: place))
            textBytes += runs[runs.count - 1].byteCount
        }

        /// Extends the path by one cell, after a move (`M`) unless the path ends at that cell.
        mutating func addBackground(at place: Point) {
            if backgroundEnd != place {
                // The height of a cell is odd, so its middle is half a pixel further down.
                let middle = place.row * cell.height + cell.height / 2
                backgroundPath += "M\(place.column * cell.width) \(middle).5"
            }
            backgroundPath += "h\(cell.width)"
            backgroundEnd = Point(column: place.column + 1, row: place.row)
        }
    }
}

// MARK: Screenshot

extension ScreenSVG {
    /// Creates the final screenshot of a session, with the command that reproduces the run in place
    /// of the footer. The command is also the title, where it can be copied in one piece.
    init(_ screen: Canvas, in theme: Theme, command: String) {
        let lines = command.wrapped(to: max(1, screen.columns - 2))
        // The footer is the last row.
        let keptRows = max(0, screen.rows - 1)

        var picture = Canvas(columns: screen.columns, rows: keptRows + lines.count)
        for row in 0..<keptRows {
            for (column, cell) in screen.row(row).enumerated() { picture[column, row] = cell }
        }
        picture.write(
            lines.map(StyledText.metric),
            in: Rect(column: 1, row: keptRows, columns: screen.columns - 1, rows: lines.count))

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
