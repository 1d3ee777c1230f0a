import Drawing
import Engine
import Text

/// The comparison of two topologies: which is faster, by how much, and why.
///
/// ```
/// ╭ heap beats grid ───────────────╮
/// │ At worst 500 ms against 800.   │
/// │ ms to the last node, by origin │
/// │      400  500  600  700  800   │
/// │ heap ●●●● ●×21                 │
/// │ grid ★    ●●●● ●×8  ●×8  ●●●●  │
/// │ ★ grid wins only from its      │
/// │   middle, n12.                 │
/// │ Why: new nodes at each hop     │
/// │ from n0, grid's worst origin   │
/// │ heap 2 4 8 10           400 ms │
/// │ grid 2 3 4 5 4 3 2 1    800 ms │
/// ```
struct ComparisonPane: Pane, Equatable {
    let verdict: TopologyVerdict
    let glyphs: GlyphSet

    /// The fewest rows that have the whole argument.
    static let minRows = 12

    /// The choices that trade detail for rows.
    private struct Form {
        /// The index of the sentences' length; 0 is the longest.
        var brevity = 3
        /// The most rows of dots for a topology.
        var depth = 1
        var hasGaps = false
        var hasLargeDigits = false
        /// The number of sentences beyond those that the plot needs.
        var remarkCount = 0
    }

    /// The improvements of the smallest form, most important first.
    private static let improvements: [@Sendable (inout Form) -> Void] = [
        { $0.brevity = 2 }, { $0.brevity = 1 }, { $0.hasGaps = true }, { $0.depth = 4 },
        { $0.hasLargeDigits = true },
        { $0.remarkCount = 1 }, { $0.brevity = 0 }, { $0.remarkCount = 2 },
        { $0.remarkCount = 3 }, { $0.remarkCount = 4 },
    ]

    private var comparison: TopologyComparison { verdict.comparison }

    var title: String { verdict.title }

    func title(within columns: Int) -> String { title.columns <= columns ? title : "comparison" }

    func summary(within columns: Int) -> StyledText {
        .metric(verdict.texts.first { $0.columns <= columns } ?? "")
    }

    private struct Key: Equatable {
        let pane: ComparisonPane
        let size: Rect
    }

    private static let pictures = Cache<Key, Canvas>()

    func draw(on canvas: inout Canvas, in area: Rect) {
        let size = Rect(columns: area.columns, rows: area.rows)
        let picture = Self.pictures.value(for: Key(pane: self, size: size)) {
            var picture = Canvas(columns: size.columns, rows: size.rows)
            compose(on: &picture, in: size)
            return picture
        }
        canvas.draw(picture, column: area.column, row: area.row)
    }

    private func compose(on canvas: inout Canvas, in area: Rect) {
        guard
            let plot = OriginPlot(
                comparison, present: verdict.scenario.overlay, glyphs: glyphs,
                columns: area.columns)
        else { return canvas.write(verdict.texts[0], wrappedIn: area, style: .metric) }
        let lines = { (form: Form) in self.lines(plot, form, columns: area.columns) }
        var form = Form()
        for improve in Self.improvements {
            var better = form
            improve(&better)
            better.hasLargeDigits = better.hasLargeDigits && fitsLargeDigits(in: area.columns)
            if lines(better).joined().count <= area.rows { form = better }
        }
        var rest = area
        // Sections are whole or absent.
        for section in lines(form) where section.count <= rest.rows {
            canvas.append(section, to: &rest)
        }
    }

    /// Returns the sections of the pane.
    private func lines(_ plot: OriginPlot, _ form: Form, columns: Int) -> [[StyledText]] {
        let gap: [StyledText] = form.hasGaps ? [.empty] : []
        let sentence = { (texts: [String], columns: Int) -> [StyledText] in
            texts.prefix(form.brevity + 1).last?.wrapped(to: columns, style: .label) ?? []
        }
        var exception = sentence(verdict.exception, columns)
        if let star = plot.star(depth: form.depth) {
            exception = sentence(verdict.exception, columns - 2).enumerated().map { row, line in
                (row == 0 ? star : .empty).padded(to: 2) + line
            }
        }
        let remarks = [verdict.remainingGap, verdict.cost, verdict.average]
            .filter { !$0.isEmpty }.prefix(form.remarkCount)
        return [
            result(form, columns: columns),
            gap + [plotHeading(dot: plot.dot, columns: columns)] + plot.lines(depth: form.depth),
            exception + sentence(verdict.advantage, columns), sentence(verdict.caveat, columns),
            gap + fronts(form, columns: columns),
            (remarks.isEmpty ? [] : gap) + remarks.flatMap { sentence($0, columns) },
        ]
    }

    // MARK: The result

    /// The slowest flood of the winner and of the loser.
    private var worstFloods: [FloodProfile.Flood] {
        comparison.sides.compactMap { $0.worstFlood }
    }

    private var scale: FloodScale { FloodScale(longest: worstFloods[1]) }

    private var isExact: Bool { comparison.sides.allSatisfy(\.profile.isExact) }

    private var worst: String { isExact ? "at worst" : "worst found" }

    private var largeDigits: [LargeNumber] {
        worstFloods.map {
            LargeNumber(number: scale.number($0.length), unit: scale.unit, glyphs: glyphs)
        }
    }

    private func fitsLargeDigits(in columns: Int) -> Bool {
        !comparison.isTie && title.columns < columns
            && comparison.sides.allSatisfy { "\($0.overlay.title), \(worst)".columns < columns / 2 }
            && largeDigits.allSatisfy { $0.columns + 1 <= columns / 2 }
    }

    private func result(_ form: Form, columns: Int) -> [StyledText] {
        guard !form.hasLargeDigits else {
            let halves = { (parts: [StyledText]) in parts[0].padded(to: columns / 2) + parts[1] }
            let names = comparison.sides.map { side in
                StyledText.metric(side.overlay.title)
                    + .label(", \(worst)")
            }
            let digits = zip(largeDigits, [Style.metric, .label]).map { $0.lines(style: $1) }
            return [halves(names)] + zip(digits[0], digits[1]).map { halves([$0, $1]) }
        }
        let times = worstFloods.map { scale.number($0.length) }
        let margin =
            "\(times[0]) \(scale.unit)" + (comparison.isTie ? " in both" : " against \(times[1])")
        // The title has the names if they fit there.
        let start = title.columns <= columns - 1 ? "" : "\(title): "
        return "\(start)\(margin), \(worst)".wrapped(to: columns, style: .metric)
    }

    private func plotHeading(dot: String, columns: Int) -> StyledText {
        let (unit, origin) = (scale.unit, isExact ? "origin" : "sample")
        let texts = [
            "\(unit) to the last node; each \(dot) is \(isExact ? "an" : "a sampled") origin",
            "\(unit) to the last node, by \(origin)", "\(unit) to the last node",
        ]
        return StyledText(texts.first { $0.columns <= columns } ?? "", .title)
    }

    // MARK: The reason

    /// Returns the floods from one origin, with the nodes that each hop reaches.
    private func fronts(_ form: Form, columns: Int) -> [StyledText] {
        guard let origin = comparison.origin.map({ verdict.names[$0] }) else { return [] }
        let isWorst = comparison.isFromWorstOrigin
        let places = [
            "from \(origin), \(comparison.worstOriginPhrase)",
            "from \(origin), the worst origin",
        ].filter { isWorst && $0.columns <= columns }
        let place = places.first ?? "from \(origin)"
        let why = "\(comparison.isTie ? "" : "why: ")new nodes at each hop"
        var heading = verdict.countsHops ? [why, place] : [place]
        if form.brevity == 3 && verdict.countsHops {
            heading = ["new per hop, \(isWorst ? "worst origin" : "from") \(origin)"]
        }
        let whole = heading.joined(separator: " ")
        let names = comparison.sides.map { $0.overlay.title.shortened(to: columns / 3) }
        let times = comparison.sides.map { side in
            let hops = form.hasGaps && scale.unit != "hops" && verdict.countsHops
            return (hops ? "\(side.front.count.grouped("hop")), " : "in ")
                + "\(scale.number(side.flood?.length ?? 0)) \(scale.unit)"
        }
        let widths = [names, times].map { $0.map(\.columns).max() ?? 0 }
        let room = columns - widths[0] - widths[1] - 2
        return (whole.columns <= columns ? [whole] : heading).map { StyledText($0, .title) }
            + comparison.sides.enumerated().map { index, side in
                let isPresent = side.overlay == verdict.scenario.overlay
                let sizes = verdict.countsHops ? side.front.map { "\($0)" } : []
                return StyledText(
                    names[index].padded(to: widths[0] + 1), isPresent ? .metric : .plain)
                    + StyledText(
                        sizes.joined(separator: " ").shortened(to: room).padded(to: room + 1),
                        isPresent ? .bar : .plain)
                    + .label(times[index].rightAligned(to: widths[1]))
            }
    }
}

extension PaneKind {
    /// The effect of the latest change: of the topology, a partition or the batches.
    static let comparison = PaneKind("comparison", in: .map)
}
