import Text

/// The block quotes and list items that are open at a line of Markdown, outermost first.
struct ContainerStack {
    private enum Container {
        case quote
        case item(Item)
    }

    private struct Item {
        /// The columns by which the content is indented in the file.
        let width: Int
        /// The bullet, or the `.` or `)` after the number.
        let delimiter: Character
        /// The number that is shown; nil for a bullet.
        var number: Int?
        var isMarkerShown = false

        var marker: String { number.map { "\($0). " } ?? "- " }
    }

    /// The depth beyond which markers are text.
    private static let maxCount = 16

    private var containers: [Container] = []

    var count: Int { containers.count }

    var isInQuote: Bool { containers.contains { if case .quote = $0 { true } else { false } } }

    /// Returns true if `line` begins a quote or an item.
    static func beginsContainer(_ line: Substring) -> Bool {
        var (stack, line) = (ContainerStack(), line)
        return stack.open(in: &line, at: 0, interruptsParagraph: true)
    }

    /// Returns the number of containers that `line` continues, and removes their markers from it.
    func consumeContinuationMarkers(_ line: inout Substring) -> Int {
        containers.firstIndex { container in
            guard case .item(let item) = container else { return !Self.readQuote(&line) }
            guard line.prefix(item.width).allSatisfy(\.isWhitespace) else { return true }
            line = line.dropFirst(item.width)
            return false
        } ?? count
    }

    mutating func close(from depth: Int) { containers.removeSubrange(depth...) }

    /// Opens the containers with which `line` begins, in place of those from `depth` on, and
    /// removes their markers. Returns false, and changes nothing, if there are none.
    mutating func open(in line: inout Substring, at depth: Int, interruptsParagraph: Bool) -> Bool {
        var new: [Container] = []
        while depth + new.count < Self.maxCount, !line.isThematicBreak {
            if Self.readQuote(&line) {
                new.append(.quote)
                continue
            }
            var rest = line
            guard var item = Self.readItem(&rest) else { break }
            if new.isEmpty {
                // A line of a paragraph may begin with a year and a full stop.
                let mayInterrupt =
                    !rest.isEmpty && (item.number ?? 1 == 1 || rest.taskListItem != nil)
                guard mayInterrupt || !interruptsParagraph else { break }
                if depth < count, case .item(let previous) = containers[depth],
                    previous.delimiter == item.delimiter
                {
                    item.number = previous.number.map { $0 + 1 }
                }
            }
            line = rest
            new.append(.item(item))
        }
        if !new.isEmpty { containers.replaceSubrange(depth..., with: new) }
        return !new.isEmpty
    }

    /// Returns the text before the first line of a block, and before its further lines. Only the
    /// first block of an item has its marker.
    mutating func takePrefixes() -> (marker: String, indent: String) {
        var (marker, indent) = ("", "")
        for index in containers.indices {
            guard case .item(var item) = containers[index] else {
                (marker, indent) = (marker + "│ ", indent + "│ ")
                continue
            }
            let blank = "".padded(to: item.marker.count)
            (marker, indent) = (marker + (item.isMarkerShown ? blank : item.marker), indent + blank)
            item.isMarkerShown = true
            containers[index] = .item(item)
        }
        return (marker, indent)
    }

    private static func readQuote(_ line: inout Substring) -> Bool {
        let rest = line.drop(while: \.isWhitespace)
        guard rest.first == ">" else { return false }
        line = rest.dropFirst(rest.hasPrefix("> ") ? 2 : 1)
        return true
    }

    private static func readItem(_ line: inout Substring) -> Item? {
        let start = line.drop(while: \.isWhitespace)
        let digits = start.prefix { $0.isASCII && $0.isNumber }
        guard digits.count <= 9, let delimiter = start[digits.endIndex...].first,
            (digits.isEmpty ? "-*+" : ".)").contains(delimiter),
            case let rest = start[digits.endIndex...].dropFirst(), rest.first?.isWhitespace ?? true
        else { return nil }
        let content = rest.drop(while: \.isWhitespace)
        let gap = content.isEmpty || rest.indentation > 4 ? 1 : rest.indentation
        let width = line.indentation + digits.count + 1 + gap
        line = content
        return Item(width: width, delimiter: delimiter, number: Int(digits))
    }
}
