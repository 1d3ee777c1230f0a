import Text

/// Decodes a token of a DOT file, either as the name of a node or as a label.
///
/// The two have different escapes. For example, `"host \N"` is the name `host \N`, but as the label
/// of the node `a`, it is `host a`.
extension DOTScanner.Token {
    /// The tags that change the font, and so do not separate words.
    private static let fontTags: Set = ["font", "b", "i", "u", "o", "s", "sub", "sup"]
    /// The number of bytes of a tag's name that are compared with `fontTags`.
    private static var comparedTagLength: Int { 8 }
    /// The number of bytes at which the expansion of a label's escapes stops.
    private static var maximumExpandedLength: Int { 4_096 }
    private static var space: UInt8 { UInt8(ascii: " ") }

    /// The text as the name of a node. In a quoted name, this decodes the escapes that the program
    /// itself writes in DOT files:
    ///
    /// * `\\` becomes a backslash.
    /// * A reference to a control character, such as `&#27;`, becomes that character.
    /// * `&#38;#` becomes `&#`. It keeps those two characters from being read as a reference.
    var nodeName: String {
        guard kind == .quoted else { return text }

        let withBackslashes = text.replacingBytes(of: "\\\\", with: "\\")
        let withControls = withBackslashes.replacingReferences(with: Self.controlCharacter)
        return withControls.replacingBytes(of: "&#38;#", with: "&#")
    }

    /// Returns the control character for a numeric reference such as `#27`; nil for any other
    /// reference.
    private static func controlCharacter(for reference: String) -> Unicode.Scalar? {
        guard reference.hasPrefix("#"), let scalar = Unicode.Scalar(reference: reference) else {
            return nil
        }
        return scalar.isTerminalControl || scalar == "\n" ? scalar : nil
    }

    /// Returns the text as Graphviz shows it in a node, but with a space for `\n` or `<br/>`.
    ///
    /// The names `node` and `graph` replace `\N` and `\G`. A record is a node with `shape=record`
    /// or `Mrecord`. Its label has fields, which may have names called *ports*: `<p> one|two` shows
    /// the fields `one` and `two`, but not the port `p`.
    func displayedText(node: String, graph: String, isRecord: Bool) -> String {
        let bytes =
            kind == .html
            ? withoutTags : expandingEscapes(node: node, graph: graph, isRecord: isRecord)
        return String(decoding: bytes, as: UTF8.self)
            .replacingBytes(of: "&nbsp;", with: " ")
            .decodingCharacterReferences
    }

    /// The text of an HTML label without its tags: `x<b>y</b><br/>z` becomes `xy z`.
    private var withoutTags: [UInt8] {
        var result: [UInt8] = []
        var rest = Array(text.utf8)[...]
        while let byte = rest.popFirst() {
            guard byte.ascii == "<" else {
                result.append(byte)
                continue
            }

            let tag = rest.prefix { $0.ascii != ">" }
            rest = rest.dropFirst(tag.count + 1)
            if !Self.isFontTag(tag) { result.append(Self.space) }
        }
        return result
    }

    /// Returns true for the inside of a tag such as `<font color="red">` or `</b>`.
    private static func isFontTag(_ tag: ArraySlice<UInt8>) -> Bool {
        let afterSlashes = tag.drop { $0.ascii == "/" }
        let name = afterSlashes.prefix(comparedTagLength).prefix { $0 > space }
        return fontTags.contains(String(decoding: name, as: UTF8.self).lowercased())
    }

    /// Returns the text of a plain label without its escapes: for the node `a`, `\N\nhub` becomes
    /// `a hub`.
    private func expandingEscapes(node: String, graph: String, isRecord: Bool) -> [UInt8] {
        var result: [UInt8] = []
        var rest = Array(text.utf8)[...]
        while result.count < Self.maximumExpandedLength, let byte = rest.popFirst() {
            switch byte.ascii {
            case "\\":
                guard let escaped = rest.popFirst() else { return result }
                switch escaped.ascii {
                case "N": result += node.utf8
                case "G": result += graph.utf8.prefix(GraphBuilder.maximumNameLength)
                // `\E` stands for the name of an edge, and so for nothing in a node's label.
                case "E": break
                // The end of a line that is centred, left-justified or right-justified.
                case "n", "l", "r": result.append(Self.space)
                default: result.append(escaped)
                }
            case "<" where isRecord:
                // A port, such as `<p>`, is not shown.
                rest = rest.drop { $0.ascii != ">" }.dropFirst()
            case "{", "|", "}":
                // In a record, these separate the fields.
                result.append(isRecord ? Self.space : byte)
            default:
                result.append(byte)
            }
        }
        return result
    }
}
