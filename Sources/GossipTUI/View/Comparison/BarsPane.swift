import Drawing
import Text

/// The effect of a change as pairs of bars, with the reason.
///
/// ```
/// ╭ batches every 50 ms ───────────╮
/// │ messages per value             │
/// │ without ███████████████     50 │
/// │ with    ████                12 │
/// │ Each hop waits up to 50 ms.    │
/// ```
struct BarsPane: Pane {
    struct Bar {
        let label: String
        let length: Double
        let text: String
        var style = Style.bar
    }

    /// Bars on one scale.
    struct Group {
        let heading: String
        let bars: [Bar]
    }

    static let minRows = 7

    let glyphs: GlyphSet
    /// True if the large digits matter more than all reasons but the first.
    let prefersLargeDigits: Bool
    /// The title in several lengths, longest first.
    var titles: [String] = []
    /// The result for large digits.
    var result: (number: String, unit: String)?
    var groups: [Group] = []
    /// The reasons, most important first. Each comes in several lengths, longest first.
    var reasons: [[String]] = []

    init(_ state: DashboardState) {
        (glyphs, prefersLargeDigits) = (state.glyphs, state.preferences.isForProjector)
    }

    var title: String { title(within: .max) }

    func title(within columns: Int) -> String {
        titles.first { $0.columns <= columns } ?? "comparison"
    }

    func summary(within columns: Int) -> StyledText {
        let parts = [result.map { "\($0.number) \($0.unit)" }, reasons.first?.last]
        return .joining(parts.compactMap(\.self).map(StyledText.metric), within: columns)
    }

    func draw(on canvas: inout Canvas, in area: Rect) {
        var charts = groups.map { lines(of: $0, columns: area.columns) }
        let texts: [[[StyledText]]] = reasons.filter { !$0.isEmpty }.map { lengths in
            lengths.map {
                $0.split(separator: "\n").flatMap {
                    String($0).wrapped(to: area.columns, style: .label)
                }
            }
        }
        var spare = area.rows - charts.joined().count
        var digits: [StyledText] = []
        if let result,
            case let large = LargeNumber(number: result.number, unit: result.unit, glyphs: glyphs),
            large.columns <= area.columns
        {
            let needed =
                texts.prefix(prefersLargeDigits ? 1 : 2).compactMap(\.last).joined().count
                + LargeNumber.rows
            if prefersLargeDigits, charts.count == 1, needed == spare + 1 {
                charts[0].removeFirst()
                spare += 1
            }
            if needed <= spare { digits = large.lines(style: .metric) }
        }
        spare -= digits.count
        var sections = [digits] + charts
        for (index, lengths) in texts.enumerated() {
            let next = texts.dropFirst(index + 1).first?.last?.count ?? 0
            let text =
                lengths.first { $0.count + next <= spare } ?? lengths.first { $0.count <= spare }
                ?? []
            sections.append(text)
            spare -= text.count
        }
        var rest = area
        for section in sections where !section.isEmpty {
            canvas.append(section + (spare > 0 ? [.empty] : []), to: &rest)
            spare -= 1
        }
    }

    private func lines(of group: Group, columns: Int) -> [StyledText] {
        let all = groups.flatMap(\.bars)
        let labelColumns = min(columns * 2 / 5, all.map(\.label.columns).max() ?? 0)
        let textColumns = all.map(\.text.columns).max() ?? 0
        let room = max(0, columns - labelColumns - textColumns - 2)
        let longest = group.bars.map(\.length).max() ?? 0
        return [StyledText(group.heading, .title)]
            + group.bars.map { bar in
                let count =
                    bar.length > 0
                    ? max(1, Int((bar.length / longest * Double(room)).rounded())) : 0
                let label = StyledText.label(
                    bar.label.shortened(to: labelColumns).padded(to: labelColumns + 1))
                return label + StyledText.sign("■", bar.style, count: count).padded(to: room + 1)
                    + .metric(bar.text)
            }
    }
}
