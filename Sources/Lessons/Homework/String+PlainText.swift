import Formats
import Text

/// Getting plain text from what students send: HTML is converted, and documents are recognized so
/// that they can be refused.
extension String {
    /// True for the contents of a PDF, rich text, a ZIP archive, or a file that looks binary.
    var isBinaryOrRichText: Bool {
        // The first bytes of those three formats. Others may have a zero byte near the start.
        let signatures = ["%PDF", "{\\rtf", "PK\u{3}"]
        return signatures.contains { utf8.starts(with: $0.utf8) } || utf8.prefix(16).contains(0)
    }

    /// The text without the HTML of a mail, a chat program or a learning platform. Blocks become
    /// lines, and a quotation begins with `>`.
    ///
    /// Unknown tags stay, because `<ada>` may be the sender in a chat log.
    var withoutHTML: String {
        guard utf8.contains(where: "<&".utf8.contains) else { return self }

        // Matches `<p class="a">`, `</p>` or `<br/>`, and a line break, which counts as `<br>`.
        let tagOrLineBreak = #/<(?<slash>/?)(?<name>[A-Za-z][\w:]{0,9})(?:\s[^<>]{0,1000})?/?>|\n/#
        var quotationDepth = 0
        let text = replacing(tagOrLineBreak) { tag in
            let name = tag.name?.lowercased() ?? "br"
            if Self.inlineTags.contains(name) { return "" }
            guard Self.blockTags.contains(name) else { return String(self[tag.range]) }

            if name == "blockquote" {
                let isClosing = tag.slash == "/"
                quotationDepth = isClosing ? max(0, quotationDepth - 1) : quotationDepth + 1
            }
            return quotationDepth > 0 ? "\n> " : "\n"
        }
        return text.decodingCharacterReferences
    }

    /// The tags that are removed without a trace.
    private static let inlineTags: Set = [
        "span", "code", "strong", "em", "font", "a", "b", "i", "u", "tt", "o:p", "wbr",
    ]
    /// The tags that begin a new line.
    private static let blockTags: Set = [
        "p", "br", "div", "li", "pre", "ul", "ol", "blockquote", "html", "head", "title", "meta",
        "body", "h1", "h2", "h3", "h4",
    ]
}
