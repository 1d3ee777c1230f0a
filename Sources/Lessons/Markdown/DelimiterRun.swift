/// A run of `*`, `_` or `~` that may begin or end emphasis, by CommonMark's flanking rules (§6.2 of
/// version 0.31.2).
///
/// `***a** b*` has three runs, and each of their stars is a *mark*. The first run is an *opener*,
/// and the others are *closers*. The second run pairs with two marks of the first, and the third
/// with the mark that is left.
///
/// The *source* is the Markdown text. The *output* is the plain text that `InlineText` builds from
/// it, and from which it removes the marks of a pair.
struct DelimiterRun {
    /// The marks that begin and end one emphasis.
    struct Pair {
        let opener: DelimiterRun
        let closer: DelimiterRun
        /// The indices of the marks in the output.
        let outputIndices: [Int]
    }

    /// The properties that decide which openers a closer can close. The length matters because of a
    /// rule about multiples of 3, which `isClosed(by:)` explains.
    private struct CloserKind: Hashable {
        let mark: Unicode.Scalar
        let lengthModulo3: Int
        let canOpen: Bool
    }

    let mark: Unicode.Scalar
    /// The index of the run in the source.
    let start: Int
    let precedingScalar: Unicode.Scalar
    let followingScalar: Unicode.Scalar
    let length: Int
    /// The indices in the output of the marks that are not yet paired.
    private var unpairedMarks: Range<Int>
    private let canOpen: Bool
    private let canClose: Bool

    /// Creates the run in `range` of the source `text`. Its first mark is at `outputIndex` in the
    /// output. Beyond the ends of `text`, its neighbors count as spaces.
    init(_ range: Range<Int>, of text: InlineScanner, outputIndex: Int) {
        let before = text[range.lowerBound - 1]
        let after = text[range.upperBound]
        mark = text[range.lowerBound]
        start = range.lowerBound
        length = range.count
        precedingScalar = before
        followingScalar = after
        unpairedMarks = outputIndex..<outputIndex + range.count

        // A left-flanking run stands at the left edge of some text, as in `*a`, and a
        // right-flanking run at the right edge, as in `a*`. The run in `a*b` is both.
        let isLeftFlanking = Self.flanks(after, otherSide: before)
        let isRightFlanking = Self.flanks(before, otherSide: after)
        switch mark {
        case "_":
            // Underscores within a word, as in `snake_case_name`, are text.
            canOpen = isLeftFlanking && (!isRightFlanking || before.isPunctuation)
            canClose = isRightFlanking && (!isLeftFlanking || after.isPunctuation)
        case "~" where length > 2:
            // Only one or two tildes strike text through.
            canOpen = false
            canClose = false
        default:
            canOpen = isLeftFlanking
            canClose = isRightFlanking
        }
    }

    /// Returns true if a run can enclose the text on the side of its `neighbor`. To its right, the
    /// star can do so in `a*b` and `a *"b"`, but not in `a* b` or `a*"b"`.
    private static func flanks(_ neighbor: Unicode.Scalar, otherSide: Unicode.Scalar) -> Bool {
        if neighbor.isSpace { return false }
        if neighbor.isPunctuation { return otherSide.isSpace || otherSide.isPunctuation }
        return true
    }

    private var closerKind: CloserKind {
        CloserKind(mark: mark, lengthModulo3: length % 3, canOpen: canOpen)
    }

    private func isClosed(by closer: DelimiterRun) -> Bool {
        guard mark == closer.mark else { return false }
        if mark == "~" { return length == closer.length }

        let opener = self
        let hasAmbiguousRun = opener.canClose || closer.canOpen
        guard hasAmbiguousRun else { return true }

        // One of the runs could both open and close, as the `**` in `a**b`. Then their lengths
        // decide (rules 9 and 10 of §6.2). Two multiples of 3 always pair.
        if opener.length.isMultiple(of: 3) && closer.length.isMultiple(of: 3) { return true }

        // Other runs stay apart if their lengths add up to a multiple of 3. So the first `**` in
        // `*a**b**c*` does not close the `*`.
        return !(opener.length + closer.length).isMultiple(of: 3)
    }

    /// Returns the index of the last of `openers` that this run closes; nil if there is none. The
    /// search goes backwards, and stops at the first opener that starts before `floor`.
    private func indexOfOpener(among openers: [DelimiterRun], notBefore floor: Int) -> Int? {
        for index in openers.indices.reversed() {
            if openers[index].start < floor { return nil }
            if openers[index].isClosed(by: self) { return index }
        }
        return nil
    }

    /// Returns the emphases among `runs`, in linear time. This is the procedure "process emphasis"
    /// in the appendix of CommonMark.
    static func pairs(in runs: ArraySlice<DelimiterRun>) -> [Pair] {
        var pairs: [Pair] = []
        var openers: [DelimiterRun] = []
        // A floor is the index in the source at which a closer found no opener. Later closers of
        // the same kind need not search before the floor, which keeps the time linear.
        var floors: [CloserKind: Int] = [:]

        for var run in runs {
            while run.canClose, !run.unpairedMarks.isEmpty {
                let floor = floors[run.closerKind] ?? 0
                guard let index = run.indexOfOpener(among: openers, notBefore: floor) else {
                    floors[run.closerKind] = run.start
                    break
                }

                var opener = openers[index]
                pairs.append(takePair(from: &opener, and: &run))

                // Emphases do not overlap, so the openers within the pair remain text.
                openers.removeSubrange(index...)
                if !opener.unpairedMarks.isEmpty { openers.append(opener) }
            }
            if run.canOpen, !run.unpairedMarks.isEmpty { openers.append(run) }
        }
        return pairs
    }

    /// Pairs the innermost marks of two runs: two of each if both have two left, or else one.
    private static func takePair(from opener: inout DelimiterRun, and closer: inout DelimiterRun)
        -> Pair
    {
        let count = min(2, opener.unpairedMarks.count, closer.unpairedMarks.count)
        let indices = Array(opener.unpairedMarks.suffix(count)) + closer.unpairedMarks.prefix(count)
        let pair = Pair(opener: opener, closer: closer, outputIndices: indices)

        opener.unpairedMarks = opener.unpairedMarks.dropLast(count)
        closer.unpairedMarks = closer.unpairedMarks.dropFirst(count)
        return pair
    }
}
