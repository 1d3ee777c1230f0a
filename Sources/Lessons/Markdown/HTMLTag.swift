/// An opening or closing tag of HTML in Markdown.
struct HTMLTag {
    /// The name in lower case.
    let name: String
    let isClosing: Bool
    /// True if every attribute has a value or is `open`, unlike those of `a<b and c>d`.
    private let isPlausible: Bool

    private static let blocks: Set = ["details", "summary", "div", "p", "center", "hr"]
    private static let styles: Set = [
        "a", "b", "big", "cite", "code", "em", "font", "i", "ins", "kbd", "mark", "samp", "small",
        "span", "strong", "tt", "u", "var",
    ]

    /// True if the tag ends a paragraph.
    var isBlock: Bool { isPlausible && Self.blocks.contains(name) }

    /// True if the tag only gives its content a style or a place, so that it can be left out.
    var isPresentational: Bool { isBlock || isPlausible && Self.styles.contains(name) }

    /// Parses the text between `<` and `>`; nil if that is no tag.
    init?(_ text: String) {
        isClosing = text.hasPrefix("/")
        var rest = text.dropFirst(isClosing ? 1 : 0).dropLast(text.hasSuffix("/") ? 1 : 0)
        let isNameCharacter = { (next: Character) in
            next.isASCII && (next.isLetter || next.isNumber || next == "-")
        }
        name = rest.prefix(while: isNameCharacter).lowercased()
        guard name.first?.isLetter == true else { return nil }
        rest = rest.dropFirst(name.count)
        var isPlausible = true
        while case let attribute = rest.drop(while: \.isWhitespace), !attribute.isEmpty {
            let key = attribute.prefix { isNameCharacter($0) || "_:.".contains($0) }
            guard rest.first?.isWhitespace == true, let first = key.first,
                first.isLetter || first == "_" || first == ":"
            else { return nil }
            rest = attribute[key.endIndex...]
            guard case let assignment = rest.drop(while: \.isWhitespace), assignment.first == "="
            else {
                isPlausible = isPlausible && key == "open"
                continue
            }
            let value = assignment.dropFirst().drop(while: \.isWhitespace)
            if let quote = value.first, quote == "\"" || quote == "'" {
                guard let end = value.dropFirst().firstIndex(of: quote) else { return nil }
                rest = value[end...].dropFirst()
            } else {
                rest = value.drop { !$0.isWhitespace }
            }
        }
        self.isPlausible = isPlausible
    }
}
