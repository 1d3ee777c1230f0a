import Text

/// The block quotes and list items that are open at a line of Markdown, outermost first.
///
/// CommonMark calls them *containers*, because they hold other blocks. The line `> 1. Push` opens a
/// quote and an item inside it. A later line continues both if it begins with their *markers*: the
/// `>`, and then spaces up to the column of `Push`. Section numbers refer to CommonMark 0.31.2.
struct ContainerStack {
    /// The text that the screen shows before the lines of a block, such as `│ 1. ` and `│    `.
    struct Prefixes {
        var firstLine = ""
        var continuation = ""
    }

    private enum Container: Equatable {
        case quote
        case item(Item)
    }

    private struct Item: Equatable {
        /// The columns by which the content is indented in the file.
        let width: Int
        /// The bullet, or the `.` or `)` after the number.
        let delimiter: Character
        /// The number that is shown; nil for a bullet.
        var number: Int?
        /// True once a block has got the item's marker as its prefix.
        var isMarkerShown = false

        var marker: String { number.map { "\($0). " } ?? "- " }
    }

    /// The depth beyond which markers are text.
    private static var maxDepth: Int { 16 }
    /// The most digits in an item's number (§5.2).
    private static var maxDigitCount: Int { 9 }
    /// The most spaces after an item's marker that all count as its indentation (§5.2).
    private static var maxGap: Int { 4 }
    private static let bullets = "-*+"
    private static let numberDelimiters = ".)"
    private static let quoteBar = "│ "

    private var containers: [Container] = []

    var count: Int { containers.count }

    var isInQuote: Bool { containers.contains(.quote) }

    /// Returns true if `line` begins a quote or an item, even right below a paragraph.
    static func beginsContainer(_ line: Substring) -> Bool {
        var stack = ContainerStack()
        var line = line
        return stack.open(in: &line, at: 0, interruptsParagraph: true)
    }

    /// Returns the number of containers that `line` continues, and removes their markers from it.
    func consumeContinuationMarkers(_ line: inout Substring) -> Int {
        for (depth, container) in containers.enumerated() {
            switch container {
            case .quote:
                guard Self.readQuoteMarker(&line) else { return depth }
            case .item(let item):
                guard line.prefix(item.width).allSatisfy(\.isWhitespace) else { return depth }
                line = line.dropFirst(item.width)
            }
        }
        return count
    }

    mutating func close(from depth: Int) { containers.removeSubrange(depth...) }

    /// Opens the containers with which `line` begins, in place of those from `depth` on, and
    /// removes their markers. Returns false, and changes nothing, if there are none.
    ///
    /// `interruptsParagraph` is true if the line would otherwise continue a paragraph.
    mutating func open(in line: inout Substring, at depth: Int, interruptsParagraph: Bool) -> Bool {
        var opened: [Container] = []
        // `* * *` is a horizontal rule, not three items (§4.1).
        while depth + opened.count < Self.maxDepth, !line.isThematicBreak {
            if Self.readQuoteMarker(&line) {
                opened.append(.quote)
                continue
            }

            var content = line
            guard var item = Self.readItemMarker(&content) else { break }

            // Only the first new container can follow a paragraph or an earlier item. Any further
            // one, such as the `-` in `1. - Push`, begins inside the first.
            if opened.isEmpty {
                if interruptsParagraph, !Self.mayInterruptParagraph(item, content) { break }
                continueNumbering(of: &item, at: depth)
            }
            line = content
            opened.append(.item(item))
        }

        guard !opened.isEmpty else { return false }
        containers.replaceSubrange(depth..., with: opened)
        return true
    }

    /// Returns true if `item` may begin a list right below a line of a paragraph. It needs content,
    /// and its number must be 1, because a paragraph's line may begin with `1986.` (§5.2, §5.3).
    /// Unlike in CommonMark, an item with a check box, such as `2. [x] Pull`, may have any number.
    private static func mayInterruptParagraph(_ item: Item, _ content: Substring) -> Bool {
        guard !content.isEmpty else { return false }
        let isBullet = item.number == nil
        return isBullet || item.number == 1 || content.taskListItem != nil
    }

    /// Counts on from the previous item of the same list, since only the first number of a list
    /// matters (§5.3): `1.`, `1.`, `1.` is shown as 1, 2, 3.
    private func continueNumbering(of item: inout Item, at depth: Int) {
        guard depth < count, case .item(let previous) = containers[depth],
            previous.delimiter == item.delimiter
        else { return }
        item.number = previous.number.map { $0 + 1 }
    }

    /// Returns the prefixes of the next block. Only the first block of an item has its marker.
    mutating func takePrefixes() -> Prefixes {
        var prefixes = Prefixes()
        for index in containers.indices {
            switch containers[index] {
            case .quote:
                prefixes.firstLine += Self.quoteBar
                prefixes.continuation += Self.quoteBar
            case .item(var item):
                let blank = "".padded(to: item.marker.count)
                prefixes.firstLine += item.isMarkerShown ? blank : item.marker
                prefixes.continuation += blank
                item.isMarkerShown = true
                containers[index] = .item(item)
            }
        }
        return prefixes
    }

    /// Removes the `> ` from a line such as `> Push` (§5.1); returns false if it is no quote.
    private static func readQuoteMarker(_ line: inout Substring) -> Bool {
        let rest = line.drop(while: \.isWhitespace)
        guard rest.first == ">" else { return false }
        line = rest.dropFirst(rest.hasPrefix("> ") ? 2 : 1)
        return true
    }

    /// Removes the marker from a line such as `- Push` or `12) Pull` (§5.2); nil if it is no item.
    private static func readItemMarker(_ line: inout Substring) -> Item? {
        let start = line.drop(while: \.isWhitespace)
        let digits = start.prefix { $0.isASCII && $0.isNumber }
        guard digits.count <= maxDigitCount else { return nil }

        var rest = start[digits.endIndex...]
        let delimiters = digits.isEmpty ? bullets : numberDelimiters
        guard let delimiter = rest.popFirst(), delimiters.contains(delimiter) else { return nil }
        if let next = rest.first, !next.isWhitespace { return nil }

        // Later lines must be indented as far as the content: by 4 for `12) Pull`. The gap after
        // the marker counts as one space if it exceeds `maxGap`, or if there is no content. So a
        // `-` alone, or with five spaces before its text, needs an indentation of 2.
        let content = rest.drop(while: \.isWhitespace)
        let gap = (content.isEmpty || rest.indentation > maxGap) ? 1 : rest.indentation
        let markerWidth = digits.count + 1
        let width = line.indentation + markerWidth + gap
        line = content
        return Item(width: width, delimiter: delimiter, number: Int(digits))
    }
}
