/// A position in the text of a block, and the inline tokens of Markdown that can be read there.
///
/// A method that finds no token leaves the position where it was. Every search ends at the start of
/// the next such token, or is known to succeed, so that a whole text takes linear time.
struct InlineScanner {
    let scalars: [Unicode.Scalar]
    var position = 0
    /// The start of the last run of backticks of each length.
    private lazy var lastBackticks: [Int: Int] = {
        var (starts, index) = ([Int: Int](), 0)
        while let start = scalars[index...].firstIndex(of: "`") {
            index = end(ofRunAt: start)
            starts[index - start] = start
        }
        return starts
    }()

    init(_ text: some StringProtocol) {
        scalars = String(text).unicodeScalars.map { $0 == "\0" ? "\u{FFFD}" : $0 }
    }

    var isAtEnd: Bool { position >= scalars.count }

    var currentScalar: Unicode.Scalar? { isAtEnd ? nil : scalars[position] }

    /// The scalar at `index`; a space beyond the ends of the text.
    subscript(index: Int) -> Unicode.Scalar {
        index >= 0 && index < scalars.count ? scalars[index] : " "
    }

    /// The scalars from a start up to the position.
    subscript(range: PartialRangeFrom<Int>) -> ArraySlice<Unicode.Scalar> {
        scalars[range.lowerBound..<position]
    }

    /// Returns the index after the run of equal scalars that begins at `start`.
    func end(ofRunAt start: Int) -> Int { end(from: start) { $0 == scalars[start] } }

    /// Returns the first index from `start` on whose scalar is not `isIncluded`.
    func end(from start: Int, while isIncluded: (Unicode.Scalar) -> Bool) -> Int {
        var index = start
        while index < scalars.count, isIncluded(scalars[index]) { index += 1 }
        return index
    }

    /// Reads `literal` if the text continues with it.
    mutating func read(_ literal: String) -> Bool {
        guard currentScalar == literal.unicodeScalars.first,
            scalars[position...].starts(with: literal.unicodeScalars)
        else { return false }
        position += literal.unicodeScalars.count
        return true
    }

    /// Skips an escape, a run of backticks, or else one scalar.
    mutating func skipEscapeOrBackticks() {
        let isEscape = currentScalar == "\\" && self[position + 1].isASCIIPunctuation
        position = currentScalar == "`" ? end(ofRunAt: position) : position + (isEscape ? 2 : 1)
    }

    /// Reads a code span, and returns its content.
    mutating func readCodeSpan() -> String? {
        guard currentScalar == "`" else { return nil }
        let start = end(ofRunAt: position)
        let length = start - position
        guard lastBackticks[length] ?? 0 > start else { return nil }
        var stop = start
        position = start
        repeat {
            stop = end(from: position) { $0 != "`" }
            position = end(ofRunAt: stop)
        } while position - stop != length
        let code = scalars[start..<stop].map { $0 == "\n" ? " " : $0 }
        let isPadded = code.first == " " && code.last == " " && code.contains { $0 != " " }
        return String(scalars: isPadded ? code.dropFirst().dropLast() : code[...])
    }

    /// Reads text between `open` and `close` that has neither of them, and returns that text.
    mutating func read(between open: Unicode.Scalar, _ close: Unicode.Scalar) -> String? {
        guard currentScalar == open else { return nil }
        let stop = end(from: position + 1) { $0 != open && $0 != close }
        guard self[stop] == close else { return nil }
        defer { position = stop + 1 }
        return String(scalars: scalars[position + 1..<stop])
    }

    mutating func readAngleBrackets() -> String? { read(between: "<", ">") }

    /// Reads the label of a link in brackets, and returns its `normalizedLinkLabel`.
    mutating func readLabel() -> String? { read(between: "[", "]")?.normalizedLinkLabel }

    /// Reads a formula between `$`, `$$`, or `` $` `` and `` `$ ``, and returns its TeX. Prices,
    /// as in `$5 or $6`, are none.
    mutating func readMath() -> String? {
        guard currentScalar == "$", !self[position - 1].isAlphanumeric else { return nil }
        let length = self[position + 1] == "$" ? 2 : 1
        var stop = position + length
        while stop < scalars.count, scalars[stop] != "$" { stop += scalars[stop] == "\\" ? 2 : 1 }
        guard self[stop] == "$", self[stop + length - 1] == "$" else { return nil }
        var formula = scalars[position + length..<stop]
        if formula.count > 2, formula.first == "`", formula.last == "`" {
            formula = formula.dropFirst().dropLast()
        } else if length == 1 {
            let isTight = !self[position + 1].isSpace && !self[stop - 1].isSpace
            let hasTeX = formula.contains("\\")
            guard hasTeX || isTight && !self[stop + 1].isAlphanumeric else { return nil }
        }
        guard !formula.isEmpty, !formula.contains("`") else { return nil }
        position = stop + length
        return String(scalars: formula)
    }

    // MARK: Links

    private mutating func skipSpaces() { position = end(from: position, while: \.isSpace) }

    /// Skips the destination of a link, its title if it has one, and the spaces around them.
    /// Returns false, at any position, if they are malformed.
    mutating func skipLinkTarget() -> Bool {
        skipSpaces()
        if currentScalar == "<" {
            guard readAngleBrackets()?.contains("\n") == false else { return false }
        } else {
            var depth = 0
            while let scalar = currentScalar, !scalar.isSpace, scalar != ")" || depth > 0 {
                depth += scalar == "(" ? 1 : scalar == ")" ? -1 : 0
                guard depth <= 32 else { return false }
                skipEscapeOrBackticks()
            }
            guard depth == 0 else { return false }
        }
        let end = position
        skipSpaces()
        guard position > end, let open = currentScalar, "\"'(".unicodeScalars.contains(open) else {
            return true
        }
        let close = open == "(" ? ")" : open
        position += 1
        while let scalar = currentScalar, scalar != open, scalar != close {
            skipEscapeOrBackticks()
        }
        guard currentScalar == close else { return false }
        position += 1
        skipSpaces()
        return true
    }
}

extension Unicode.Scalar {
    var isSpace: Bool {
        isASCII ? value == 32 || value >= 9 && value <= 13 : properties.isWhitespace
    }

    var isAlphanumeric: Bool { properties.isAlphabetic || properties.numericType != nil }

    var isASCIIPunctuation: Bool { value > 32 && value < 127 && !isAlphanumeric }

    /// True for punctuation as CommonMark's rules for emphasis define it.
    var isPunctuation: Bool {
        switch properties.generalCategory {
        case .connectorPunctuation, .dashPunctuation, .openPunctuation, .closePunctuation,
            .initialPunctuation, .finalPunctuation, .otherPunctuation:
            true
        default: isASCIIPunctuation
        }
    }
}

extension String {
    init(scalars: some Sequence<Unicode.Scalar>) { self.init(UnicodeScalarView(scalars)) }
}
