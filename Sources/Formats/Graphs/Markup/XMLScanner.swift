import Text

/// Reads the elements of an XML document one by one, without validating them.
///
/// An element is *open* from its start tag to its end tag. In `<graph><node id="a"/></graph>`, four
/// calls of `nextChild()` return `graph`, `node`, nil for the end of `node`, and nil for the end of
/// `graph`. So the caller must read each child to its end before it asks for the next child.
///
/// Names lose their namespace prefix. A document type declaration is skipped, so no entity that
/// it declares is ever fetched or expanded: a reference such as `&city;` is an error.
///
/// The scanner is our own, because on Linux we import only FoundationEssentials, which has no XML
/// parser.
struct XMLScanner {
    /// The start tag of an element, such as `<node id="a">`.
    struct Tag {
        let name: String
        var attributes: [Attribute] = []
        let line: Int

        /// The value of an attribute; nil if there is none. O(attributes).
        subscript(name: String) -> String? {
            attributes.first { $0.name.utf8.elementsEqual(name.utf8) }?.text
        }
    }

    struct Attribute {
        let name: String
        let text: String
    }

    private struct OpenElement {
        let name: String
        /// The line of the start tag.
        let line: Int
    }

    private let bytes: [UInt8]
    private var position = 0
    private var line = 1
    /// The open elements, from the outside in.
    private var openElements: [OpenElement] = []
    /// True if the innermost open element is an empty-element tag, such as `<node/>`.
    private var isInEmptyElement = false

    init(_ bytes: [UInt8]) { self.bytes = bytes }

    /// Returns true if a file that begins with `head`, in lower case, is XML or HTML, such as
    /// `<?xml version="1.0"?>` or `<html lang="en">`.
    static func recognizes(_ head: String) -> Bool {
        if ["<?", "<!", "<graphml"].contains(where: head.hasPrefix) { return true }
        guard head.hasPrefix("<") else { return false }

        // The names in an edge list may be in angle brackets too: `<a> <b>`.
        let hasEndTagOrAttribute = head.contains("</") || head.contains("=\"")
        return hasEndTagOrAttribute
    }

    /// Opens and returns the next child of the innermost open element. At the end of that element,
    /// closes it and returns nil.
    mutating func nextChild() throws(GraphFileError) -> Tag? {
        var text = ""
        return try nextChild(collectingTextIn: &text)
    }

    private mutating func nextChild(
        collectingTextIn text: inout String
    ) throws(GraphFileError) -> Tag? {
        // `<node/>` has no children and no end tag, so it ends here.
        if isInEmptyElement {
            isInEmptyElement = false
            openElements.removeLast()
            return nil
        }

        while true {
            text += try readText { $0 == "<" }
            guard position < bytes.count else {
                guard let element = openElements.last else { return nil }
                throw GraphFileError(
                    "<\(element.name)> is not closed: add </\(element.name)>", line: element.line)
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
    mutating func readContent(
        visit: (Tag, _ text: String) -> Void = { _, _ in }
    ) throws(GraphFileError) -> String {
        var text = ""
        while let child = try nextChild(collectingTextIn: &text) {
            let childText = try readContent(visit: visit)
            visit(child, childText)
        }
        return text
    }

    mutating func skipContent() throws(GraphFileError) { _ = try readContent() }

    // MARK: Tags

    /// Reads `<node id="a">` or `<node id="a"/>`, and opens the element.
    private mutating func readStartTag() throws(GraphFileError) -> Tag {
        position += 1
        let name = try readName(expected: "the name of an element after '<'")
        var tag = Tag(name: name, line: line)

        guard openElements.count < MarkupGraph.maximumDepth else {
            throw GraphFileError(
                "elements may be nested at most \(MarkupGraph.maximumDepth) deep", line: line)
        }
        openElements.append(OpenElement(name: name, line: line))

        while true {
            skipBlanks()
            isInEmptyElement = take("/>")
            if isInEmptyElement || take(">") { return tag }
            tag.attributes.append(try readAttribute(ofElement: name))
        }
    }

    /// Reads `id="a"` or `id = 'a'`.
    private mutating func readAttribute(
        ofElement element: String
    ) throws(GraphFileError) -> Attribute {
        let name = try readName(expected: "an attribute, or '>' to end <\(element)")
        skipBlanks()
        guard take("=") else { throw unexpected("'=' after '\(name)'") }
        skipBlanks()

        guard let quote = takeQuote() else {
            throw unexpected("the value of '\(name)' in straight quotes")
        }
        let text = try readText { $0 == quote || $0 == "<" }
        guard take(String(quote)) else {
            throw unexpected("the closing quote of '\(name)' (inside a value, write &lt;)")
        }
        return Attribute(name: name, text: text)
    }

    /// Reads the rest of `</node>` after its `</`, and closes the element.
    private mutating func readEndTag() throws(GraphFileError) {
        let name = try readName(expected: "the name of an element after '</'")
        skipBlanks()
        guard take(">") else { throw unexpected("'>' to end </\(name)") }

        guard let start = openElements.popLast() else {
            throw GraphFileError("</\(name)> closes no element", line: line)
        }
        guard start.name == name else {
            throw GraphFileError(
                "expected </\(start.name)> to close the element of line \(start.line), found "
                    + "</\(name)>", line: line)
        }
    }

    /// Skips the rest of a declaration such as `<!DOCTYPE graphml SYSTEM "g.dtd">`, up to its `>`,
    /// or up to the `[` before the declarations inside it.
    private mutating func skipDeclaration() throws(GraphFileError) {
        let startLine = line
        while !take(">") && !take("[") {
            guard position < bytes.count else {
                throw GraphFileError("the declaration is not closed: add '>'", line: startLine)
            }
            if let quote = takeQuote() {
                _ = try read(through: String(quote))
            } else {
                advance()
            }
        }
    }

    // MARK: Characters

    private mutating func advance() {
        if bytes[position].ascii == "\n" { line += 1 }
        position += 1
    }

    private mutating func skipBlanks() {
        while position < bytes.count, bytes[position].ascii <= " " { advance() }
    }

    /// If `text` is next, skips it and returns true. `text` must not contain a line break.
    private mutating func take(_ text: String) -> Bool {
        guard position < bytes.count, bytes[position] == text.utf8.first,
            bytes[position...].starts(with: text.utf8)
        else { return false }
        position += text.utf8.count
        return true
    }

    private mutating func takeQuote() -> Unicode.Scalar? {
        if take("\"") { return "\"" }
        if take("'") { return "'" }
        return nil
    }

    /// Moves past the next occurrence of `end`, and returns the bytes before that occurrence.
    private mutating func read(through end: String) throws(GraphFileError) -> ArraySlice<UInt8> {
        let start = position
        let startLine = line
        while !take(end) {
            guard position < bytes.count else {
                throw GraphFileError("the closing \(end) is missing", line: startLine)
            }
            advance()
        }
        return bytes[start..<position - end.utf8.count]
    }

    /// Reads a name such as `y:NodeLabel`, and returns it without its prefix: `NodeLabel`.
    /// `expected` describes the name for the error if there is none.
    private mutating func readName(
        expected: @autoclosure () -> String
    ) throws(GraphFileError) -> String {
        var start = position
        while position < bytes.count, position - start < GraphBuilder.maximumNameLength {
            let character = bytes[position].ascii
            if character == ":" {
                start = position + 1
            } else if !Self.isNameCharacter(character) {
                break
            }
            position += 1
        }

        guard position > start else { throw unexpected(expected()) }
        return String(decoding: bytes[start..<position], as: UTF8.self).terminalEscaped
    }

    private static func isNameCharacter(_ character: Unicode.Scalar) -> Bool {
        switch character {
        case "a"..."z", "A"..."Z", "0"..."9", "_", "-", ".": true
        default: !character.isASCII
        }
    }

    /// Reads text such as `Z&#xFC;rich &amp; Bern` up to a delimiter or the end of the file, and
    /// decodes its references. Throws at an entity that XML does not predefine, such as `&nbsp;`.
    private mutating func readText(
        until isDelimiter: (Unicode.Scalar) -> Bool
    ) throws(GraphFileError) -> String {
        let start = position
        let startLine = line
        while position < bytes.count, !isDelimiter(bytes[position].ascii) { advance() }

        var unknownEntity: String?
        let rawText = String(decoding: bytes[start..<position], as: UTF8.self)
        let text = rawText.replacingReferences { name in
            let isPredefined =
                name.hasPrefix("#") || ["lt", "gt", "amp", "quot", "apos"].contains(name)
            if !isPredefined && unknownEntity == nil { unknownEntity = name }
            return Unicode.Scalar(reference: name)
        }

        if let unknownEntity {
            // The error gives the line of the reference, since the text may have several lines.
            let reference = "&\(unknownEntity);"
            let referenceStart = bytes[start..<position].firstRange(of: reference.utf8)?.lowerBound
            let textBefore = bytes[start..<(referenceStart ?? start)]
            throw GraphFileError(
                "the entity \(reference.quotedExcerpt) is not expanded: write its text in its place",
                line: startLine + textBefore.count { $0.ascii == "\n" })
        }
        return text
    }

    /// Returns an error such as `it is not valid XML: expected '=' after 'id', found '/>'`.
    private func unexpected(_ expected: String) -> GraphFileError {
        let excerptBytes = bytes[position...].prefix(20).prefix { $0.ascii != "\n" }
        let excerpt = String(decoding: excerptBytes, as: UTF8.self)
        let found = position == bytes.count ? "the end of the file" : excerpt.quotedExcerpt
        return GraphFileError(
            "it is not valid XML: expected \(expected), found \(found)", line: line)
    }
}
