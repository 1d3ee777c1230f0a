/// A run of `*`, `_` or `~` that may begin or end emphasis, by CommonMark's flanking rules.
struct DelimiterRun {
    /// The marks that begin and end one emphasis.
    struct Pair {
        let opener: DelimiterRun
        let closer: DelimiterRun
        /// The places of the marks in the output.
        let outputIndices: [Int]
    }

    let mark: Unicode.Scalar
    /// The index of the run in the source.
    let start: Int
    let precedingScalar: Unicode.Scalar
    let followingScalar: Unicode.Scalar
    let length: Int
    /// The places in the output of the marks that are not yet paired.
    private var places: Range<Int>
    private let canOpen: Bool
    private let canClose: Bool

    /// Creates the run in `range` of `text`, which is at `place` in the output.
    init(_ range: Range<Int>, of text: InlineScanner, outputIndex place: Int) {
        (mark, start, length) = (text[range.lowerBound], range.lowerBound, range.count)
        let (before, after) = (text[range.lowerBound - 1], text[range.upperBound])
        (self.precedingScalar, self.followingScalar, places) = (
            before, after, place..<place + range.count
        )
        let isLeft =
            !after.isSpace && (!after.isPunctuation || before.isSpace || before.isPunctuation)
        let isRight =
            !before.isSpace && (!before.isPunctuation || after.isSpace || after.isPunctuation)
        let isMark = mark != "~" || range.count <= 2
        canOpen = isMark && isLeft && (mark != "_" || !isRight || before.isPunctuation)
        canClose = isMark && isRight && (mark != "_" || !isLeft || after.isPunctuation)
    }

    private func isClosed(by closer: DelimiterRun) -> Bool {
        guard mark == closer.mark else { return false }
        guard mark != "~" else { return length == closer.length }
        return !(canClose || closer.canOpen) || (length + closer.length) % 3 != 0 || length % 3 == 0
    }

    /// Returns the emphases among `runs`, in linear time.
    static func pairs(in runs: ArraySlice<DelimiterRun>) -> [Pair] {
        var (openers, pairs) = ([DelimiterRun](), [Pair]())
        // For each kind of closer, the start in the source before which it has no opener.
        var floors: [Int: Int] = [:]
        for var closer in runs {
            let kind = Int(closer.mark.value) * 6 + closer.length % 3 * 2 + (closer.canOpen ? 1 : 0)
            while closer.canClose, !closer.places.isEmpty {
                let floor = floors[kind] ?? 0
                let found = openers.lastIndex { $0.start < floor || $0.isClosed(by: closer) }
                guard let index = found, openers[index].start >= floor else {
                    floors[kind] = closer.start
                    break
                }
                var opener = openers[index]
                let count = min(2, opener.places.count, closer.places.count)
                let places = Array(opener.places.suffix(count)) + closer.places.prefix(count)
                pairs.append(Pair(opener: opener, closer: closer, outputIndices: places))
                opener.places = opener.places.dropLast(count)
                closer.places = closer.places.dropFirst(count)
                openers.replaceSubrange(index..., with: opener.places.isEmpty ? [] : [opener])
            }
            if closer.canOpen, !closer.places.isEmpty { openers.append(closer) }
        }
        return pairs
    }
}
