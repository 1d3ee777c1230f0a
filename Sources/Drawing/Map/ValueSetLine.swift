import Engine

/// The value set of a node in the few cells that its box has.
///
/// ```
/// 0-2 3 ·     has 0 to 3, and lacks 4
/// 0-15        has 0 to 15
/// −8          lacks 8 values, if the ranges do not fit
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
    /// True if the holders of some values are unknown.
    private let isPartial: Bool
    private let glyphs: ClusterGlyphs
    private let states: ValueStates

    /// The highest rate of requests, per second, at which single values can be read.
    private static let maxReadableRate = 5.0

    /// Prepares the lines of a cluster. Without `heldRanges`, only the snapshot's values are known.
    init(
        _ snapshot: ClusterSnapshot, heldRanges: [HeldRange]?, focus: ValueSpread?,
        glyphs: ClusterGlyphs
    ) {
        let (workload, recent) = (snapshot.scenario.workload, snapshot.recentValues)
        (self.focus, self.glyphs, states) = (focus, glyphs, snapshot.valueStates)
        let known = heldRanges ?? recent.reduce(into: [HeldRange]()) { $0.add($1) }
        isPartial = known.reduce(0) { $0 + $1.values.count } < states.acceptedCount
        let isUnderLoad = !workload.isPaced && workload.rate > Self.maxReadableRate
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
        for hasSingles in isPartial ? [] : singles.isEmpty ? [false] : [true, false] {
            let words = words(of: node, atMost: columns / 2 + 2, hasSingles: hasSingles)
            if width(of: words) <= columns {
                return Array(words.map(cells).joined(separator: [.blank]))
            }
        }
        let count = states.incomplete.count { !$0.holders.contains(node) }
        guard count > 0 else { return "all".unicodeScalars.map { Cell(glyph: $0, style: .label) } }
        var line = [Cell(glyph: glyphs.minus, style: .label)]
        let fits = count.digitCount < columns
        line.append(digitsOf: fits ? count : count / 1_000, style: .label)
        return fits ? line : line + [Cell(glyph: "k", style: .label)]
    }

    /// Returns the first words of a set.
    private func words(of node: NodeID, atMost count: Int, hasSingles: Bool) -> [Word] {
        var words: [Word] = []
        for index in ranges.indices {
            let isSingle = hasSingles && singles.contains(index)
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

    private func cells(of word: Word) -> [Cell] {
        guard !word.isMissing else { return [Cell(glyph: glyphs.missingValue, style: word.style)] }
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
    /// Returns the union with a range that starts right after this range; nil
    /// for any other range.
    func joined(with other: Self) -> Self? {
        upperBound + 1 == other.lowerBound ? lowerBound...other.upperBound : nil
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
