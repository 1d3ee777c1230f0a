/// An opening or closing tag of HTML in Markdown, such as `<a href="x">` or `</details>`.
///
/// A terminal cannot show HTML. This type tells which tags can be left out without loss.
struct HTMLTag {
    /// The name in lower case.
    let name: String
    let isClosing: Bool
    /// True if every attribute has a value, or is the `open` of `<details open>`. The comparisons
    /// in `a<b and c>d` also parse as a tag, but its attributes `and` and `c` have no values.
    private let isPlausible: Bool

    private static let blockNames: Set = ["details", "summary", "div", "p", "center", "hr"]
    private static let styleNames: Set = [
        "a", "b", "big", "cite", "code", "em", "font", "i", "ins", "kbd", "mark", "samp", "small",
        "span", "strong", "tt", "u", "var",
    ]

    /// True if the tag ends a paragraph.
    var isBlock: Bool { isPlausible && Self.blockNames.contains(name) }

    /// True if the tag only gives its content a style or a place, so that it can be left out.
    var isPresentational: Bool { isBlock || (isPlausible && Self.styleNames.contains(name)) }

    /// Parses the text between `<` and `>`, such as `details open` or `br/`; nil if that is no tag.
    init?(_ text: String) {
        isClosing = text.hasPrefix("/")
        var rest = text.dropFirst(isClosing ? 1 : 0).dropLast(text.hasSuffix("/") ? 1 : 0)

        name = rest.prefix(while: \.isInTagName).lowercased()
        guard let initial = name.first, initial.isLetter else { return nil }
        rest = rest.dropFirst(name.count)

        var isPlausible = true
        while !rest.allSatisfy(\.isWhitespace) {
            guard let attribute = Self.readAttributeName(&rest) else { return nil }

            let assignment = rest.drop(while: \.isWhitespace)
            if assignment.first == "=" {
                rest = assignment.dropFirst()
                guard Self.skipAttributeValue(&rest) else { return nil }
            } else if attribute != "open" {
                isPlausible = false
            }
        }
        self.isPlausible = isPlausible
    }

    /// Reads white space and a name, such as ` data-id`; nil if either is missing.
    private static func readAttributeName(_ text: inout Substring) -> Substring? {
        guard let separator = text.first, separator.isWhitespace else { return nil }

        let rest = text.drop(while: \.isWhitespace)
        let name = rest.prefix(while: \.isInAttributeName)
        guard let initial = name.first, initial.canBeginAttributeName else { return nil }

        text = rest[name.endIndex...]
        return name
    }

    /// Skips a value such as `"a b"`, `'a b'` or `center`; returns false if its quote has no end.
    private static func skipAttributeValue(_ text: inout Substring) -> Bool {
        let value = text.drop(while: \.isWhitespace)
        if let quote = value.first, quote == "\"" || quote == "'" {
            guard let end = value.dropFirst().firstIndex(of: quote) else { return false }
            text = value[end...].dropFirst()
        } else {
            text = value.drop { !$0.isWhitespace }
        }
        return true
    }
}

/// The characters of names in HTML (§6.6 of CommonMark 0.31.2).
extension Character {
    fileprivate var isInTagName: Bool { isASCII && (isLetter || isNumber || self == "-") }

    fileprivate var isInAttributeName: Bool { isInTagName || "_:.".contains(self) }

    fileprivate var canBeginAttributeName: Bool { isLetter || self == "_" || self == ":" }
}
