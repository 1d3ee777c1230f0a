import Charts
import Drawing
import Files
import Text

/// Screens as an SVG document on a dark background: a single picture, or a looping animation that
/// plays in any browser without a script.
///
/// Full frames would take megabytes, so each character is stored once, with the range of frames in
/// which it is visible. Characters with the same style and range form a group of `TextRun`s.
struct ScreenSVG {
    static let kind = FileKind(
        start: """
            <svg xmlns="http://www.w3.org/2000/svg" viewBox="-10 -10 % %" width="%" height="%" \
            fill="#d8dade" stroke-width="17" shape-rendering="crispEdges"
            """)

    /// The sizes of a cell, the margin and the font, in pixels.
    static let cell = (width: 9, height: 17)
    private static let margin = 10
    /// At this size, a character of DejaVu Sans Mono or Menlo is exactly as wide as a cell.
    private static let fontSize = 14.95
    private static let background = "#14161b"
    private static let ink = "#d8dade"

    /// The shortest time between two frames, and the time for which the last one stays, in seconds.
    private static let frameTime = 0.1
    private static let lastTime = 2.0
    /// A screen that is shown for this long always gets a frame, however soon it followed the
    /// previous screen.
    private static let longTime = 0.5
    /// The output budget. Frames are dropped to keep within it, so that fifteen seconds fit into 1
    /// MB.
    private static let bytesPerSecond = 50_000.0

    /// The first frame that shows a character, and the first frame that no longer shows it.
    private struct Frames: Hashable {
        let first: Int
        let end: Int
    }

    private struct Element: Hashable {
        let frames: Frames
        let look: Appearance
    }

    /// The characters of an element.
    private struct Characters {
        var runs: [TextRun] = []
        /// Lines as thick as a cell, behind characters that fill it.
        var background = ""
        /// The end of the last of them.
        private var backgroundEnd: Point?
        /// The approximate size of the runs, and of the elements around them.
        private var textBytes = 130

        mutating func add(_ glyph: Unicode.Scalar, at place: Point, isUnderlined: Bool) {
            if let last = runs.indices.last {
                let byteCount = runs[last].byteCount
                if runs[last].append(glyph, at: place, skipsBlanks: !isUnderlined) {
                    textBytes += runs[last].byteCount - byteCount
                    return
                }
            }
            runs.append(TextRun(glyph, at: place))
            textBytes += runs[runs.count - 1].byteCount
        }

        mutating func addBackground(at place: Point) {
            if backgroundEnd != place {
                let middle = place.row * cell.height + cell.height / 2
                background += "M\(place.column * cell.width) \(middle).5"
            }
            background += "h\(cell.width)"
            backgroundEnd = Point(column: place.column + 1, row: place.row)
        }

        var byteCount: Int { textBytes + background.utf8.count }
    }

    /// The title of the document, which browsers show.
    var title = "Gossip cluster"
    /// The screen of the latest frame.
    private var canvas: Canvas
    private var theme: Theme
    /// The frame since which each cell of `canvas` has been unchanged, row by row.
    private var firstFrames: [Int]
    /// The time of each frame, in seconds.
    private var times: [Double]
    /// The size of the largest screen.
    private var size: (columns: Int, rows: Int)
    /// The characters that are no longer on the screen.
    private var previous: [Element: Characters] = [:]
    /// The approximate size of the document, without the latest screen.
    private(set) var byteCount = 0
    /// The bytes that the latest frame added.
    private var frameBytes = 0
    /// The screen after the latest frame, if it came too soon for a frame of its own.
    private var next: (canvas: Canvas, theme: Theme, time: Double)?

    /// Creates the picture of one screen; `time` is in seconds.
    init(_ canvas: Canvas, in theme: Theme, at time: Double = 0) {
        self.canvas = canvas
        self.theme = theme
        firstFrames = Array(repeating: 0, count: canvas.columns * canvas.rows)
        times = [time]
        size = (canvas.columns, canvas.rows)
    }

    /// Adds a later screen.
    mutating func add(_ canvas: Canvas, in theme: Theme, at time: Double) {
        if let next, time - next.time > Self.longTime { takeNext() }
        next = (canvas, theme, time)
        // The document always ends with two more frames: the latest one, and `next`.
        let room = Self.bytesPerSecond * (time - times[0]) - Double(2 * frameBytes)
        // The threshold is slightly lower, to allow for rounding.
        if time - times[times.count - 1] > Self.frameTime * 0.99 && Double(byteCount) <= room {
            takeNext()
        }
    }

    /// Makes `next` the latest frame.
    private mutating func takeNext() {
        guard let (next, nextTheme, time) = next else { return }
        self.next = nil
        let isOther =
            nextTheme != theme || next.columns != canvas.columns || next.rows != canvas.rows
        guard isOther || next != canvas else { return }
        let (frame, previousBytes) = (times.count, byteCount)
        // Move the dictionary out of `self`, to avoid copying it for each character.
        var elements: [Element: Characters] = [:]
        swap(&elements, &previous)
        for row in 0..<canvas.rows where isOther || next.row(row) != canvas.row(row) {
            for column in 0..<canvas.columns
            where isOther || next[column, row] != canvas[column, row] {
                byteCount += write(column, row, until: frame, to: &elements)
                firstFrames[row * canvas.columns + column] = frame
            }
        }
        swap(&elements, &previous)
        if isOther { firstFrames = Array(repeating: frame, count: next.columns * next.rows) }
        (canvas, theme) = (next, nextTheme)
        times.append(time)
        frameBytes = byteCount - previousBytes
        size = (max(size.columns, next.columns), max(size.rows, next.rows))
    }

    /// Adds the character at a place, which frame `end` does not show any more, to its element.
    /// Returns the number of bytes that this takes.
    private func write(
        _ column: Int, _ row: Int, until end: Int, to elements: inout [Element: Characters]
    ) -> Int {
        var cell = canvas[column, row]
        if cell.glyph == Cell.covered { cell.glyph = " " }
        let look = theme.look(of: cell.style)
        guard cell.glyph != " " || look.marksBlanks else { return 0 }
        let frames = Frames(first: firstFrames[row * canvas.columns + column], end: end)
        let (element, place) = (
            Element(frames: frames, look: look), Point(column: column, row: row)
        )
        let byteCount = elements[element]?.byteCount ?? 0
        let isUnderlined = look.attributes.contains(.underline)
        if cell.glyph != " " || isUnderlined {
            elements[element, default: Characters()]
                .add(cell.glyph, at: place, isUnderlined: isUnderlined)
        }
        // Without a background, a scaled picture has gaps between blocks.
        let isBlock = cell.glyph == "█" && !look.attributes.contains(.dim)
        if look.attributes.contains(.reverse) || look.background != nil || isBlock {
            elements[element, default: Characters()].addBackground(at: place)
        }
        return (elements[element]?.byteCount ?? 0) - byteCount
    }

    // MARK: Document

    /// The document.
    var text: String {
        var whole = self
        whole.takeNext()
        return whole.document
    }

    private var document: String {
        var elements = previous
        for row in 0..<canvas.rows {
            for column in 0..<canvas.columns {
                _ = write(column, row, until: times.count, to: &elements)
            }
        }
        let groups = Dictionary(grouping: elements) { $0.key.frames }
            .sorted { ($0.key.first, $0.key.end) < ($1.key.first, $1.key.end) }
            .map { frames, elements in
                let texts = elements.map { Self.text(of: $0.value, in: $0.key.look) }
                return group(texts.sorted().joined(), in: frames)
            }
        let width = size.columns * Self.cell.width + 2 * Self.margin
        let height = size.rows * Self.cell.height + 2 * Self.margin
        return """
            <svg xmlns="http://www.w3.org/2000/svg" \
            viewBox="\(-Self.margin) \(-Self.margin) \(width) \(height)" width="\(width)" \
            height="\(height)" fill="\(Self.ink)" stroke-width="\(Self.cell.height)" \
            shape-rendering="crispEdges" \
            font-size="\(Self.fontSize)" \
            font-family="DejaVu Sans Mono, Menlo, Consolas, monospace">
            <title>\(title.escapedForXML)</title>
            <rect x="\(-Self.margin)" y="\(-Self.margin)" width="\(width)" height="\(height)" \
            rx="8" shape-rendering="auto" fill="\(Self.background)"/>
            \(groups.joined(separator: "\n"))
            </svg>
            """
    }

    /// Returns `elements` as a group that only these frames show. A viewer without animations shows
    /// the last frame.
    private func group(_ elements: String, in frames: Frames) -> String {
        let isLast = frames.end == times.count
        if frames.first == 0 && isLast { return elements }
        let length = times[times.count - 1] - times[0] + Self.lastTime
        let start = { (frame: Int) in ((times[frame] - times[0]) / length).fixed(4) }
        var (values, moments) = frames.first == 0 ? ("1", "0") : ("0;1", "0;\(start(frames.first))")
        if !isLast {
            values += ";0"
            moments += ";\(start(frames.end))"
        }
        return """
            <g opacity="\(isLast ? 1 : 0)"><animate attributeName="opacity" values="\(values)" \
            keyTimes="\(moments)" calcMode="discrete" dur="\(length.fixed(2))s" \
            repeatCount="indefinite"/>\(elements)</g>
            """
    }

    private static func text(of characters: Characters, in look: Appearance) -> String {
        let background =
            characters.background.isEmpty
            ? "" : #"<path stroke="\#(color(of: look))" d="\#(characters.background)"/>"#
        let (runs, attributes) = (characters.runs, attributes(of: look))
        if runs.count <= 1 || attributes.isEmpty {
            return background + runs.map { $0.element(with: attributes) }.joined()
        }
        return background + "<g\(attributes)>\(runs.map { $0.element() }.joined())</g>"
    }

    private static func attributes(of look: Appearance) -> String {
        var attributes = ""
        if let color = look.background {
            attributes += #" fill="\#(ArrivalColor.hexadecimal(color.ink))""#
        } else if look.attributes.contains(.reverse) {
            attributes += #" fill="\#(background)""#
        } else if look.color != nil {
            attributes += #" fill="\#(color(of: look))""#
        }
        if look.attributes.contains(.bold) { attributes += #" font-weight="bold""# }
        if look.attributes.contains(.dim) { attributes += #" fill-opacity=".5""# }
        if look.attributes.contains(.underline) { attributes += #" text-decoration="underline""# }
        return attributes
    }

    private static func color(of look: Appearance) -> String {
        if let color = look.background { return color.hexadecimal }
        return switch look.color {
        case nil: ink
        case .red: "#f0616b"
        case .green: "#35b779"
        case .yellow: "#e0b83c"
        case .magenta: "#cf7ae0"
        case .cyan: "#2fa8d5"
        }
    }
}

extension ScreenSVG {
    /// Creates the final screenshot of a session, with the command that reproduces the run in place
    /// of the footer. The command is also the title, where it can be copied in one piece.
    init(_ screen: Canvas, in theme: Theme, command: String) {
        let lines = command.wrapped(to: max(1, screen.columns - 2))
        let kept = max(0, screen.rows - 1)
        var picture = Canvas(columns: screen.columns, rows: kept + lines.count)
        for row in 0..<kept {
            for (column, cell) in screen.row(row).enumerated() { picture[column, row] = cell }
        }
        picture.write(
            lines.map(StyledText.metric),
            in: Rect(column: 1, row: kept, columns: screen.columns - 1, rows: lines.count))
        self.init(picture, in: theme)
        title = command
    }
}

extension Appearance {
    /// True if the look shows on blanks as well.
    fileprivate var marksBlanks: Bool {
        background != nil || !attributes.isDisjoint(with: [.reverse, .underline])
    }
}
