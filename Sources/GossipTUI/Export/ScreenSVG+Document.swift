import Charts
import Drawing
import Text

/// The text of the SVG document.
///
/// After a dark rectangle, the document has one line for each range of frames, with a group of that
/// range's layers. An animation switches the opacity of the group on and off:
///
///     <g opacity="0"><animate attributeName="opacity" values="0;1;0" keyTimes="0;0.2500;0.5000"
///       calcMode="discrete" dur="8.00s" repeatCount="indefinite"/><text x="0" y="13">a</text></g>
///
/// Here, the `a` is visible from a quarter to half of a loop of eight seconds.
extension ScreenSVG {
    /// The margin around the screen, in pixels.
    private static let margin = 10
    /// At this size, a character of DejaVu Sans Mono or Menlo is exactly as wide as a cell.
    private static let fontSize = 14.95
    private static let pageColor = "#14161b"
    private static let plainTextColor = "#d8dade"

    /// The time for which the last frame stays before the loop starts again.
    private static let lastFrameSeconds = 2.0

    func document(of layers: [LayerKey: Layer]) -> String {
        // A dictionary has no fixed order, so both the ranges and their layers are sorted.
        let layersByRange = Dictionary(grouping: layers) { $0.key.frames }
            .sorted { ($0.key.first, $0.key.end) < ($1.key.first, $1.key.end) }
        let groups = layersByRange.map { frames, layers in
            let texts = layers.map { key, layer in Self.elements(of: layer, in: key.appearance) }
            return group(texts.sorted().joined(), in: frames)
        }

        let width = size.columns * Self.cellSize.width + 2 * Self.margin
        let height = size.rows * Self.cellSize.height + 2 * Self.margin
        return """
            <svg xmlns="http://www.w3.org/2000/svg" \
            viewBox="\(-Self.margin) \(-Self.margin) \(width) \(height)" width="\(width)" \
            height="\(height)" fill="\(Self.plainTextColor)" stroke-width="\(Self.cellSize.height)" \
            shape-rendering="crispEdges" \
            font-size="\(Self.fontSize)" \
            font-family="DejaVu Sans Mono, Menlo, Consolas, monospace">
            <title>\(title.escapedForXML)</title>
            <rect x="\(-Self.margin)" y="\(-Self.margin)" width="\(width)" height="\(height)" \
            rx="8" shape-rendering="auto" fill="\(Self.pageColor)"/>
            \(groups.joined(separator: "\n"))
            </svg>
            """
    }

    private func group(_ elements: String, in frames: FrameRange) -> String {
        let isVisibleAtStart = frames.first == 0
        let isVisibleAtEnd = frames.end == frameTimes.count
        if isVisibleAtStart && isVisibleAtEnd { return elements }

        // The animation has two parallel lists: at each key time, which is a fraction of the loop,
        // the group takes the matching opacity.
        let duration = frameTimes[frameTimes.count - 1] - frameTimes[0] + Self.lastFrameSeconds
        let keyTime = { (frame: Int) in ((frameTimes[frame] - frameTimes[0]) / duration).fixed(4) }
        var opacities = isVisibleAtStart ? "1" : "0;1"
        var keyTimes = isVisibleAtStart ? "0" : "0;\(keyTime(frames.first))"
        if !isVisibleAtEnd {
            opacities += ";0"
            keyTimes += ";\(keyTime(frames.end))"
        }

        // A viewer that cannot animate uses this opacity, and so shows the last frame.
        let stillOpacity = isVisibleAtEnd ? 1 : 0
        return """
            <g opacity="\(stillOpacity)"><animate attributeName="opacity" values="\(opacities)" \
            keyTimes="\(keyTimes)" calcMode="discrete" dur="\(duration.fixed(2))s" \
            repeatCount="indefinite"/>\(elements)</g>
            """
    }

    /// Returns the SVG elements of a layer: the path of its backgrounds, and then its text.
    private static func elements(of layer: Layer, in appearance: Appearance) -> String {
        let background =
            layer.backgroundPath.isEmpty
            ? ""
            : #"<path stroke="\#(backgroundColor(of: appearance))" d="\#(layer.backgroundPath)"/>"#

        // Several runs share their attributes through a group.
        let runs = layer.runs
        let attributes = textAttributes(of: appearance)
        if runs.count <= 1 || attributes.isEmpty {
            return background + runs.map { $0.element(with: attributes) }.joined()
        }
        return background + "<g\(attributes)>\(runs.map { $0.element() }.joined())</g>"
    }

    /// Returns the attributes of text, each after a space: ` fill="#35b779" font-weight="bold"`.
    private static func textAttributes(of appearance: Appearance) -> String {
        var attributes = ""
        if let background = appearance.background {
            attributes += #" fill="\#(ArrivalColor.hexadecimal(background.textPaletteIndex))""#
        } else if appearance.attributes.contains(.reverse) {
            attributes += #" fill="\#(pageColor)""#
        } else if appearance.color != nil {
            attributes += #" fill="\#(foregroundColor(of: appearance))""#
        }

        if appearance.attributes.contains(.bold) { attributes += #" font-weight="bold""# }
        if appearance.attributes.contains(.dim) { attributes += #" fill-opacity=".5""# }
        if appearance.attributes.contains(.underline) {
            attributes += #" text-decoration="underline""#
        }
        return attributes
    }

    /// Returns the colour of a layer's background path. Reversed text and solid blocks have such a
    /// path without a background colour, and use their foreground colour for it.
    private static func backgroundColor(of appearance: Appearance) -> String {
        appearance.background?.hexadecimal ?? foregroundColor(of: appearance)
    }

    private static func foregroundColor(of appearance: Appearance) -> String {
        switch appearance.color {
        case nil: plainTextColor
        case .red: "#f0616b"
        case .green: "#35b779"
        case .yellow: "#e0b83c"
        case .magenta: "#cf7ae0"
        case .cyan: "#2fa8d5"
        case .turquoise: "#1fc7c7"
        }
    }
}
