import Engine

/// The value set of a node in the few cells that its box has.
///
/// ```
/// 0-2 3 ·     has 0 to 3, and lacks 4
/// … 12        has 12, and older values for which there is no room
/// 0-230 …     under load: has all values up to 230, and some newer values
/// ```
///
/// The value in focus and the newest incomplete values stand alone, each in its colour. A dot
/// replaces the value in focus if the node lacks it. Every node has such a line in every frame, so
/// it is built without strings, and from no more ranges than fit.
struct ValueSetLine {
    /// Consecutive values that are written together.
    private struct Word {
        var values: ClosedRange<Int>
        let style: Style
        /// True for a value that stands alone.
        var isSingle = false
        var isMissing = false
    }

    /// The holders of the values, ascending.
    private let ranges: [HeldRange]
    /// The indices in `ranges` of the values that stand alone.
    private var singles: Set<Int> = []
    private let focus: ValueSpread?
    /// True if the holders of the oldest values are unknown.
    private let isPartial: Bool
    /// True if values come too quickly to be read one by one. A line then starts with the oldest
    /// values, which change least, and the part with the value in focus has its colour.
    private let isUnderLoad: Bool
    private let missingSign: Unicode.Scalar

    /// The highest rate of requests, per second, at which single values can be read.
    private static let maxReadableRate = 5.0

    /// Prepares the lines of a cluster. Without `heldRanges`, only the snapshot's values are known.
    init(
        _ snapshot: ClusterSnapshot, heldRanges: [HeldRange]?, focus: ValueSpread?,
        glyphs: ClusterGlyphs
    ) {
        let (workload, recent) = (snapshot.scenario.workload, snapshot.recentValues)
        (self.focus, missingSign) = (focus, glyphs.missingValue)
        isPartial = heldRanges == nil && recent.count < snapshot.valueCount
        isUnderLoad = !workload.isPaced && workload.rate > Self.maxReadableRate && !isPartial
        let known = heldRanges ?? recent.reduce(into: [HeldRange]()) { $0.add($1) }
        guard !isUnderLoad else {
            ranges = known
            return
        }
        let liveCount = snapshot.liveCount
        let incomplete = recent.suffix(Style.valueColorCount).filter { $0.holderCount < liveCount }
        let numbers = (incomplete + [focus].compactMap(\.self)).map(\.value.index)
        let split = known.separating(numbers)
        ranges = split
        singles = Set(split.indices.filter { numbers.contains(split[$0].values.lowerBound) })
    }

    /// Returns the set of `node` in at most `columns` cells.
    func cells(of node: NodeID, within columns: Int) -> [Cell] {
        var words = words(of: node, atMost: columns / 2 + 2)
        var isCut = isPartial
        // The ellipsis gives up its space before the last word gives way.
        while let last = words.last,
            width(of: words) + (!isCut ? 0 : words.count > 1 ? 2 : 1) > columns
        {
            words.removeLast()
            isCut = true
            if words.isEmpty, last.values.count > 1 {
                // Of a range, the newest value may still fit.
                let newest = last.values.upperBound
                let word = Word(values: newest...newest, style: last.style)
                guard width(of: [word]) < columns else { break }
                return [Cell(glyph: "…", style: .label)] + cells(of: word)
            }
        }
        var line: [Cell] = []
        line.reserveCapacity(columns + 1)
        let gap = width(of: words) + 2 <= columns && !words.isEmpty ? [Cell.blank] : []
        if isCut && !isUnderLoad { line += [ellipsis(of: node, beside: words)] + gap }
        for index in words.indices {
            if index > 0 { line.append(.blank) }
            line += cells(of: words[isUnderLoad ? index : words.count - 1 - index])
        }
        if isCut && isUnderLoad { line += gap + [ellipsis(of: node, beside: words)] }
        return line
    }

    /// Returns the first words of a set: from its oldest values under load, or else from its
    /// newest.
    private func words(of node: NodeID, atMost count: Int) -> [Word] {
        var words: [Word] = []
        for step in ranges.indices {
            let index = isUnderLoad ? step : ranges.count - 1 - step
            let isSingle = !singles.isEmpty && singles.contains(index)
            let isHeld = ranges[index].holders.contains(node)
            let values = ranges[index].values
            guard isHeld || isSingle && values.lowerBound == focus?.value.index else { continue }
            let isCertain = isHeld && !ranges[index].presumedHolders.contains(node)
            let style: Style =
                isSingle && isHeld
                ? .value(values.lowerBound, isFaint: !isCertain) : isCertain ? .label : .faint
            if !isSingle, let last = words.last, !last.isSingle, last.style == style,
                let joined = last.values.joined(with: values)
            {
                words[words.count - 1].values = joined
            } else if words.count < count {
                words.append(
                    Word(values: values, style: style, isSingle: isSingle, isMissing: !isHeld))
            } else {
                break
            }
        }
        return words
    }

    /// Returns the sign for the values that do not fit beside `words`.
    private func ellipsis(of node: NodeID, beside words: [Word]) -> Cell {
        guard let focus, focus.holders.contains(node),
            !words.contains(where: { $0.values.contains(focus.value.index) })
        else { return Cell(glyph: "…", style: .label) }
        return Cell(glyph: "…", style: .value(focus.value.index))
    }

    private func cells(of word: Word) -> [Cell] {
        guard !word.isMissing else { return [Cell(glyph: missingSign, style: word.style)] }
        var style = word.style
        if style == .label, let number = focus?.value.index, word.values.contains(number) {
            style = .value(number)
        }
        var cells: [Cell] = []
        cells.append(digitsOf: word.values.lowerBound, style: style)
        guard word.values.count > 1 else { return cells }
        cells.append(Cell(glyph: "-", style: style))
        cells.append(digitsOf: word.values.upperBound, style: style)
        return cells
    }

    /// Returns the width of the words with a space between each two.
    private func width(of words: [Word]) -> Int {
        words.reduce(-1) { sum, word in
            guard !word.isMissing else { return sum + 2 }
            let end = word.values.count > 1 ? 1 + word.values.upperBound.digitCount : 0
            return sum + 1 + word.values.lowerBound.digitCount + end
        }
    }
}

extension [HeldRange] {
    /// Returns the same ranges, split so that each of the values with these numbers has its own.
    func separating(_ numbers: [Int]) -> [HeldRange] {
        var ranges = self
        for number in numbers {
            guard let index = ranges.lastIndex(where: { $0.values.contains(number) }),
                ranges[index].values.count > 1
            else { continue }
            let whole = ranges[index]
            let parts = [
                whole.values.lowerBound..<number, number..<number + 1,
                number + 1..<whole.values.upperBound + 1,
            ]
            let pieces = parts.filter { !$0.isEmpty }.map {
                HeldRange(
                    values: ClosedRange($0), holders: whole.holders,
                    presumedHolders: whole.presumedHolders)
            }
            ranges.replaceSubrange(index...index, with: pieces)
        }
        return ranges
    }
}

extension ClosedRange<Int> {
    /// Returns the union with a range that ends right before or starts right after this range; nil
    /// for any other range.
    fileprivate func joined(with other: Self) -> Self? {
        if upperBound + 1 == other.lowerBound { return lowerBound...other.upperBound }
        return other.upperBound + 1 == lowerBound ? other.lowerBound...upperBound : nil
    }
}

extension Int {
    /// The number of decimal digits of a number that is not negative.
    fileprivate var digitCount: Int { self < 10 ? 1 : 1 + (self / 10).digitCount }
}

extension [Cell] {
    /// Appends the decimal digits of a number that is not negative.
    mutating func append(digitsOf number: Int, style: Style) {
        if number >= 10 { append(digitsOf: number / 10, style: style) }
        append(Cell(glyph: GlyphSet.digits[number % 10], style: style))
    }
}
