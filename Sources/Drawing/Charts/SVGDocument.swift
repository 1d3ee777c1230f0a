import Text

/// An SVG document under construction, with the parts that charts share: a heading, axes, lines,
/// markers and text.
///
/// Each `draw` or `write` appends to `elements`, and `text(height:)` returns the finished document.
/// Lengths are in pixels, and y grows downwards. A `style` is a list of the CSS classes that
/// `text(height:)` defines. Paths are in SVG's syntax: `M` moves to a point, `L` draws a line to a
/// point, and `H` and `V` draw a horizontal and a vertical line to a coordinate.
///
/// The document has no background and uses mid-tones, so that it is readable on light and dark
/// pages.
struct SVGDocument {
    typealias Point = ChartLayout.Point

    static let width = 960.0
    /// The left and the right edge of every plot.
    static let left = 76.0
    static let right = 936.0
    /// The distance from the middle of a digit down to the baseline, by which SVG places text.
    private static let halfTextHeight = 4.0

    /// The colour of text and axes.
    ///
    /// This and `colors` have a relative luminance of 0.19, so their contrast is above 4 both on
    /// white and on near black.
    static let ink = "#787878"
    /// The colours of the series. With more series than colours, the colours repeat.
    static let colors = [
        "#1577e0", "#ba5f02", "#048b3f", "#cd3f9b", "#8a5ce6", "#0c858b", "#dd3b33", "#7c7c02",
    ]
    /// A circle, a square, a diamond and a triangle around (0, 0), each with a radius of about 1.
    private static let shapes = [
        "M-1 0a1 1 0 1 0 2 0a1 1 0 1 0 -2 0Z", "M-.9 -.9h1.8v1.8h-1.8Z",
        "M0 -1.3L1.3 0L0 1.3L-1.3 0Z", "M0 -1.2L1.2 1H-1.2Z",
    ]

    /// The XML of the elements, from the back to the front.
    var elements: [String] = []
    private let title: String
    /// The default `fill` of text elements; nil to inherit the document's colour.
    private let textColor: String?

    /// Creates a document that has the title and the subtitle as its first two lines.
    init(title: String, subtitle: String, textColor: String? = nil) {
        self.title = title
        self.textColor = textColor
        write(title, at: Point(x: Self.left, y: 30), as: "title strong")
        write(subtitle, at: Point(x: Self.left, y: 50))
    }

    func text(height: Double) -> String {
        """
        <svg xmlns="http://www.w3.org/2000/svg" width="\(Self.width)" \
        height="\(height)" viewBox="0 0 \(Self.width) \(height)" fill="\(Self.ink)" role="img" \
        aria-label="\(title.escapedForXML)">
        <style>
        text { font: 13px system-ui, 'Segoe UI', Roboto, 'DejaVu Sans', sans-serif }
        .title { font-size: 19px } .note { font-size: 12px } .strong { font-weight: 600 }
        .end { text-anchor: end } .middle { text-anchor: middle }
        .axis, .grid, .line { fill: none } .grid { stroke-opacity: 0.2 }
        .line { stroke-width: 1.7 } .limit { fill-opacity: 0.09; stroke-dasharray: 5 4 }
        </style>
        \(elements.joined(separator: "\n"))
        </svg>

        """
    }

    /// Draws the axes of a plot, with a grid line and a label at each tick.
    mutating func drawAxes(
        top: Double, bottom: Double, yTicks: [(tick: Double, y: Double)],
        xTicks: [(tick: Double, x: Double)], label: (Double) -> String = \.grouped
    ) {
        for (tick, y) in yTicks {
            draw("M\(Self.left) \(y)H\(Self.right)", as: "grid")
            let labelEnd = Point(x: Self.left - 8, y: y + Self.halfTextHeight)
            write(label(tick), at: labelEnd, as: "end")
        }
        for (tick, x) in xTicks {
            draw("M\(x) \(top)V\(bottom)", as: "grid")
            let belowAxis = Point(x: x, y: bottom + 20)
            write(label(tick), at: belowAxis, as: "middle")
        }
        draw("M\(Self.left) \(top)V\(bottom)H\(Self.right)", as: "axis")
    }

    /// Writes the title of a plot's vertical axis above the labels of its ticks.
    mutating func writeVerticalAxisTitle(_ title: String, plotTop: Double) {
        write(title, at: Point(x: 30, y: plotTop - 10))
    }

    /// Draws the marker of a series, followed by its name on a baseline that begins at `start`.
    mutating func drawLegendEntry(_ name: String, ofSeries index: Int, at start: Point) {
        let radius = 5.0
        let center = Point(x: start.x + radius, y: start.y - Self.halfTextHeight)
        drawMarkers(ofSeries: index, at: [center], radius: radius)

        let nameIndent = 2 * radius + 4
        write(name, at: Point(x: start.x + nameIndent, y: start.y), as: "note")
    }

    mutating func drawMarkers(ofSeries index: Int, at positions: [Point], radius: Double) {
        let markers = positions.map { Self.marker(ofSeries: index, at: $0, radius: radius) }
        elements.append(#"<g fill="\#(Self.color(ofSeries: index))">\#(markers.joined())</g>"#)
    }

    mutating func draw(_ path: String, as style: String, color: String = ink) {
        elements.append(#"<path class="\#(style)" d="\#(path)" stroke="\#(color)"/>"#)
    }

    /// Writes a line of text whose baseline begins at `start`. With the style `middle` or `end`,
    /// that point is the middle or the end of the baseline instead.
    mutating func write(
        _ text: String, at start: Point, as style: String = "", color: String? = nil
    ) {
        let fill = (color ?? textColor).map { #" fill="\#($0)""# } ?? ""
        let place = #"x="\#(start.x)" y="\#(start.y)""#
        elements.append(#"<text class="\#(style)" \#(place)\#(fill)>\#(text.escapedForXML)</text>"#)
    }

    static func color(ofSeries index: Int) -> String { colors[index % colors.count] }

    /// Returns a shape that, with the colour, distinguishes a series from the others.
    static func marker(ofSeries index: Int, at center: Point, radius: Double) -> String {
        // The shapes shift by one each time the colours start again, so that series 0 and 8 differ.
        let shift = index / colors.count
        let shape = shapes[(index + shift) % shapes.count]
        let place = "translate(\(center.x) \(center.y)) scale(\(radius))"
        return #"<path d="\#(shape)" transform="\#(place)" stroke="none"/>"#
    }

    static func line(_ points: [Point]) -> String {
        "M" + points.map { "\($0.x) \($0.y)" }.joined(separator: "L")
    }
}

extension String {
    /// The text escaped for XML content or attributes.
    ///
    /// Tabs and line feeds become spaces. The other characters below U+0020 are dropped, and so are
    /// the two non-characters that XML forbids. The remaining characters that could control a
    /// terminal are replaced by a printable form.
    package var escapedForXML: String {
        escaping { scalar in
            switch scalar {
            case "&": "&amp;"
            case "<": "&lt;"
            case ">": "&gt;"
            case "\"": "&quot;"
            case "\t", "\n": " "
            case "\u{0}"..."\u{1F}", "\u{FFFE}", "\u{FFFF}": ""
            default: scalar.isTerminalControl ? String(scalar).terminalEscaped : nil
            }
        }
    }
}
