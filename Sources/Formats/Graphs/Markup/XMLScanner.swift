import Text

/// Reads the elements of an XML document one by one, without validating them.
///
/// Names lose their namespace prefix. A document type declaration is skipped, so no entity is ever
/// fetched or expanded: a reference to one is an error.
///
/// The scanner is our own, because on Linux we import only FoundationEssentials, which has no XML
/// parser.
struct XMLScanner {
    /// The start tag of an element.
    struct Tag {
        let name: String
        var attributes: [(name: String, text: String)] = []
        let line: Int

        /// The value of an attribute; nil if there is none. O(attributes).
        subscript(name: String) -> String? {
            attributes.first { $0.name.utf8.elementsEqual(name.utf8) }?.text
        }
    }

    private let bytes: [UInt8]
    private var position = 0
    private var line = 1
    /// The open elements, from the outside in.
    private var open: [(name: String, line: Int)] = []
    /// True if the innermost open element is an empty-element tag, such as `<node/>`.
    private var isInEmptyElement = false

    init(_ bytes: [UInt8]) { self.bytes = bytes }

    /// Returns true if a file that begins with `head`, in lower case, is XML or HTML. A name in an
    /// edge list may be in angle brackets too.
    static func recognizes(_ head: String) -> Bool {
        ["<?", "<!", "<graphml"].contains(where: head.hasPrefix)
            || head.hasPrefix("<") && (head.contains("</") || head.contains("=\""))
    }

    /// Opens and returns the next child of the innermost open element. At the end of that element,
    /// closes it and returns nil.
    mutating func nextChild() throws(GraphFileError) -> Tag? {
        var text = ""
        return try nextChild(after: &text)
    }

    /// Returns the next child like `nextChild()`, and appends the text before it to `text`.
    mutating func nextChild(after text: inout String) throws(GraphFileError) -> Tag? {
        if isInEmptyElement {
            isInEmptyElement = false
            open.removeLast()
            return nil
        }
        while true {
            text += try readText { $0 == "<" }
            guard position < bytes.count else {
                guard let (name, line) = open.last else { return nil }
                throw GraphFileError("<\(name)> is not closed: add </\(name)>", line: line)
            }
            if take("<!--") {
                _ = try read(through: "-->")
            } else if take("<![CDATA[") {
                text += String(decoding: try read(through: "]]>"), as: UTF8.self)
            } else if take("<?") {
                _ = try read(through: "?>")
            } else if take("<!") {
                try skipDeclaration()
            } else if take("</") {
                try readEndTag()
                return nil
            } else {
                return try readStartTag()
            }
        }
    }

    /// Reads the rest of the innermost open element, and returns its text without that of its
    /// descendants. `visit` gets each descendant at its end, with its own text.
    @discardableResult
    mutating func readContent(
        visit: (Tag, _ text: String) -> Void = { _, _ in }
    ) throws(GraphFileError) -> String {
        var text = ""
        while let child = try nextChild(after: &text) {
            visit(child, try readContent(visit: visit))
        }
        return text
    }

    // MARK: Tags

    private mutating func readStartTag() throws(GraphFileError) -> Tag {
        position += 1
        let startLine = line
        var tag = Tag(name: try readName("the name of an element after '<'"), line: startLine)
        guard open.count < MarkupGraph.maximumDepth else {
            throw GraphFileError(
                "elements may be nested at most \(MarkupGraph.maximumDepth) deep", line: line)
        }
        open.append((tag.name, tag.line))
        while true {
            skipBlanks()
            isInEmptyElement = take("/>")
            if isInEmptyElement || take(">") { return tag }
            let name = try readName("an attribute, or '>' to end <\(tag.name)")
            skipBlanks()
            guard take("=") else { throw unexpected("'=' after '\(name)'") }
            skipBlanks()
            let quote: Unicode.Scalar? = take("\"") ? "\"" : take("'") ? "'" : nil
            guard let quote else { throw unexpected("the value of '\(name)' in straight quotes") }
            tag.attributes.append((name, try readText { $0 == quote || $0 == "<" }))
            guard take(String(quote)) else {
                throw unexpected("the closing quote of '\(name)' (inside a value, write &lt;)")
            }
        }
    }

    private mutating func readEndTag() throws(GraphFileError) {
        let name = try readName("the name of an element after '</'")
        skipBlanks()
        guard take(">") else { throw unexpected("'>' to end </\(name)") }
        guard let start = open.popLast() else {
            throw GraphFileError("</\(name)> closes no element", line: line)
        }
        guard start.name == name else {
            throw GraphFileError(
                "expected </\(start.name)> to close the element of line \(start.line), found "
                    + "</\(name)>", line: line)
        }
    }

    /// Skips a declaration up to its `>`, or up to the `[` before the declarations inside it.
    private mutating func skipDeclaration() throws(GraphFileError) {
        let startLine = line
        while !take(">") && !take("[") {
            guard position < bytes.count else {
                throw GraphFileError("the declaration is not closed: add '>'", line: startLine)
            }
            if let quote = ["\"", "'"].first(where: { take($0) }) {
                _ = try read(through: quote)
            } else {
                advance()
            }
        }
    }

    // MARK: Characters

    private mutating func advance() {
        if bytes[position] == 0x0A { line += 1 }
        position += 1
    }

    private mutating func skipBlanks() {
        while position < bytes.count, bytes[position] <= 0x20 { advance() }
    }

    /// Skips `text`, which has no line break, and returns true if it is next.
    private mutating func take(_ text: String) -> Bool {
        guard position < bytes.count, bytes[position] == text.utf8.first,
            bytes[position...].starts(with: text.utf8)
        else { return false }
        position += text.utf8.count
        return true
    }

    /// Skips the next `end`, and returns the bytes before it.
    private mutating func read(through end: String) throws(GraphFileError) -> ArraySlice<UInt8> {
        let (start, startLine) = (position, line)
        while !take(end) {
            guard position < bytes.count else {
                throw GraphFileError("the closing \(end) is missing", line: startLine)
            }
            advance()
        }
        return bytes[start..<position - end.utf8.count]
    }

    /// Reads a name, and returns it without its prefix.
    private mutating func readName(
        _ expected: @autoclosure () -> String
    ) throws(GraphFileError) -> String {
        var start = position
        scan: while position < bytes.count, position - start < GraphBuilder.maximumNameLength {
            switch bytes[position].ascii {
            case ":": start = position + 1
            case "a"..."z", "A"..."Z", "0"..."9", "_", "-", ".", "\u{80}"...: break
            default: break scan
            }
            position += 1
        }
        guard position > start else { throw unexpected(expected()) }
        return String(decoding: bytes[start..<position], as: UTF8.self).terminalEscaped
    }

    /// Reads text up to a delimiter or the end of the file, and decodes its references.
    private mutating func readText(
        until isDelimiter: (Unicode.Scalar) -> Bool
    ) throws(GraphFileError) -> String {
        let (start, startLine) = (position, line)
        while position < bytes.count, !isDelimiter(bytes[position].ascii) { advance() }
        var entity: String?
        let text = String(decoding: bytes[start..<position], as: UTF8.self).replacingReferences {
            let isPredefined =
                $0.hasPrefix("#") || ["lt", "gt", "amp", "quot", "apos"].contains($0)
            if !isPredefined { entity = entity ?? $0 }
            return Unicode.Scalar(reference: $0)
        }
        guard let entity else { return text }
        throw GraphFileError(
            "the entity \("&\(entity);".quotedExcerpt) is not expanded: write its text in its place",
            line: startLine + bytes[start..<position].prefix { $0 != 0x26 }.count { $0 == 0x0A })
    }

    private func unexpected(_ expected: String) -> GraphFileError {
        let rest = String(
            decoding: bytes[position...].prefix(20).prefix { $0 != 0x0A }, as: UTF8.self)
        let found = position == bytes.count ? "the end of the file" : rest.quotedExcerpt
        return GraphFileError(
            "it is not valid XML: expected \(expected), found \(found)", line: line)
    }
}
