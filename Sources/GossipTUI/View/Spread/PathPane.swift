import Drawing
import Engine
import Text

/// The reason why a node got a value late: a sentence, and the hops of its path on a time axis.
///
/// ```
///  Queues took 184 of 397 ms. At worst, n7
///  first sent the value to 6 other peers.
///   n3→n7 ▒▒▒▒██─────                     132
///  n7→n12            ▒▒▒▒▒▒▒▒▒▒██────     194
///  n12→n5                           █───   71
///         0                        397 ms
///  ▒ queue 184  █ upload 61  ─ flight 150
/// ```
struct PathPane: Pane {
    let path: ValuePath?
    let snapshot: ClusterSnapshot
    let glyphs: GlyphSet
    var keys = KeyMap.standard

    /// The fewest rows in which the pane is useful, and the rows that a usual path needs.
    static let rows = (least: 5, usual: 10)
    /// The width below which the pane has only the sentence.
    private static let minChartColumns = 20

    var title: String { title(within: .max) }

    func title(within columns: Int) -> String {
        guard let path else { return "path to the last node" }
        let node = snapshot.label(of: path.destination)
        let value = "value \(path.value)"
        let neutral = "path to \(node) ── \(value)"
        func fitting(_ long: String, else short: String) -> String {
            long.displayWidth <= columns ? long : short
        }

        // The user has chosen the node. The close key returns to the node that got the value last.
        if path.isChosen {
            return fitting("\(neutral), \(keys.label(for: .close)): last node", else: neutral)
        }
        // Some live nodes still lack the value, so another node may yet be the last.
        if let spread = snapshot.spread(of: path.value), spread.holderCount < snapshot.liveCount {
            return fitting("path to \(node) ── the last so far with \(value)", else: neutral)
        }

        let hasSeveralValues = completeValueCount > 1
        let isSlowest = hasSeveralValues && snapshot.statistics.slowestValue == path.value
        let title = "why \(node) was last ── \(value)"
        return isSlowest ? fitting("\(title), the slowest", else: title) : title
    }

    func summary(within columns: Int) -> StyledText {
        guard let path else { return .label(placeholder.abridged(to: columns)) }
        return .label(PathCause(path: path, snapshot: snapshot).mainSentence.abridged(to: columns))
    }

    private var completeValueCount: Int { snapshot.statistics.propagation.count }

    private var placeholder: String {
        completeValueCount == 0
            ? "Once a value has reached every node, this pane shows why the last node got it late."
            : "The path of this value is unknown: it is too old, or has no hop."
    }

    func draw(on canvas: inout Canvas, in area: Rect) {
        guard let path else { return canvas.write(placeholder, wrappedIn: area) }
        let cause = PathCause(path: path, snapshot: snapshot)

        // Rows are granted to the main sentence first, then to the legend, and then to the hops.
        var rest = area
        let mainSentence = cause.mainSentence.wrapped(to: area.columns, style: .metric)
        canvas.append(mainSentence.abridged(toRows: area.rows), to: &rest)
        let chart = PathChart(cause: cause, glyphs: glyphs, columns: area.columns)
        let legend = chart.legend
        guard rest.rows > legend.count, area.columns >= Self.minChartColumns else { return }
        let rowCount = min(path.hops.count, rest.rows - legend.count)

        // Spare rows go to the axis, the second sentence and a free line, in that order.
        var spare = rest.rows - legend.count - rowCount
        /// Returns `lines` and takes their rows, if there is room for all of them.
        func takeIfRoom(_ lines: [StyledText]) -> [StyledText] {
            guard lines.count <= spare else { return [] }
            spare -= lines.count
            return lines
        }
        let plot = chart.plot(rowCount: rowCount)
        let axis = takeIfRoom([plot.axis])
        let secondSentence = takeIfRoom(
            cause.secondSentence?.wrapped(to: area.columns, style: .label) ?? [])
        let gap = takeIfRoom([.empty])
        canvas.write(secondSentence + gap + plot.rows + axis + legend, in: rest)
    }
}

extension PaneKind {
    static let path = PaneKind("path", in: .map)
}
