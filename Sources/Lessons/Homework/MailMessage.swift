import Files
import Lessons
import Text

/// An e-mail as a mail program saves it, in an `.eml` file or in an mbox (RFC 5322 and MIME).
struct MailMessage {
    /// The number of the first line of the header, from 1.
    let line: Int
    /// The decoded field `From`.
    let sender: String
    /// The decoded text, followed by the attachments that are text.
    private(set) var text = ""
    /// The media types of the other attachments.
    private(set) var unreadTypes: [String] = []

    /// The deepest nesting of parts that is read.
    private static let maxDepth = 8
    /// The fields that tell a saved message from one that was copied from the screen.
    private static let hiddenFields = [
        "mime-version", "content-type", "content-transfer-encoding", "message-id", "received",
        "return-path",
    ]

    /// Returns the messages in `lines`, also those that are attached to another message.
    static func all(in lines: [String]) -> [MailMessage] {
        var (starts, rest) = ([Int](), lines[...])
        while let start = rest.firstIndex(where: beginsHeader) {
            let part = Part(rest[start...])
            if part.fields["from"] != nil, hiddenFields.contains(where: part.fields.keys.contains) {
                starts.append(start)
            }
            rest = lines[max(start + 1, part.body.startIndex)...]
        }
        return zip(starts, starts.dropFirst() + [lines.count]).map { Self(lines[$0..<$1]) }
    }

    private static func beginsHeader(_ line: String) -> Bool {
        guard let name = Part.fieldName(in: line) else { return false }
        return hiddenFields.contains(name) || ["from", "to", "date", "subject"].contains(name)
    }

    private init(_ lines: ArraySlice<String>) {
        let part = Part(lines)
        (line, sender) = (lines.startIndex + 1, Self.decodingWords(in: part["from"]))
        let subject = Self.decodingWords(in: part["subject"])
        if subject.containsBytes(SolutionScanner.solutionOption) { text = subject + "\n\n" }
        read(part, depth: 0)
    }

    private mutating func read(_ part: Part, depth: Int) {
        let type = part["content-type"].prefix { $0 != ";" }.trimmed.lowercased()
        if type.hasPrefix("multipart/"), depth < Self.maxDepth, case let parts = part.parts,
            !parts.isEmpty
        {
            // Alternatives have the same text, and the first is the plainest.
            for inner in parts.prefix(type == "multipart/alternative" ? 1 : .max) {
                read(inner, depth: depth + 1)
            }
            return
        }
        let body = part.body.joined(separator: "\n")
        let bytes =
            switch part["content-transfer-encoding"].lowercased() {
            case "base64": Self.decodingBase64(body)
            case "quoted-printable": Self.decodingQuotedPrintable(body)
            default: Array(body.utf8)
            }
        let own = String(decoding: bytes.decodedFromWindows1252, as: UTF8.self)
        guard !own.isBinaryOrRichText else { return unreadTypes.append(type) }
        text += (type == "text/html" ? own.withoutHTML : own) + "\n\n"
    }

    // MARK: Encodings

    /// Returns a field with its encoded words decoded (RFC 2047).
    private static func decodingWords(in field: String) -> String {
        field.prefix(1_000).replacing(#/=\?[^?]+\?([BbQq])\?([^?]*)\?=(?:\s+(?==\?))?/#) { word in
            let bytes =
                word.1.lowercased() == "b"
                ? decodingBase64(String(word.2))
                : decodingQuotedPrintable(String(word.2).replacingBytes(of: "_", with: " "))
            return String(decoding: bytes.decodedFromWindows1252, as: UTF8.self)
        }.trimmed
    }

    private static func decodingQuotedPrintable(_ text: String) -> [UInt8] {
        var (bytes, rest) = ([UInt8](), Array(text.replacingBytes(of: "=\n", with: "").utf8)[...])
        while let byte = rest.popFirst() {
            if byte == UInt8(ascii: "="), rest.count > 1,
                let value = UInt8(String(decoding: rest.prefix(2), as: UTF8.self), radix: 16)
            {
                bytes.append(value)
                rest.removeFirst(2)
            } else {
                bytes.append(byte)
            }
        }
        return bytes
    }

    private static let base64Values = Dictionary(
        uniqueKeysWithValues: zip(
            "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/".utf8, 0..<64))

    /// Decodes the first paragraph of `text`; in an mbox, the start of the next message follows it.
    private static func decodingBase64(_ text: String) -> [UInt8] {
        var (bytes, bits, bitCount) = ([UInt8](), 0, 0)
        let digits = text.trimmed.utf8.split(separator: "\n\n".utf8, maxSplits: 1).first
        for value in digits?.compactMap({ base64Values[$0] }) ?? [] {
            (bits, bitCount) = ((bits & 0xFF) << 6 | value, bitCount + 6)
            guard bitCount >= 8 else { continue }
            bitCount -= 8
            bytes.append(UInt8(truncatingIfNeeded: bits >> bitCount))
        }
        return bytes
    }
}

extension MailMessage {
    /// A message or one of its parts: a header and a body.
    private struct Part {
        /// The unfolded values, by their names in lower case.
        private(set) var fields: [String: String] = [:]
        private(set) var body: ArraySlice<String>

        init(_ lines: ArraySlice<String>) {
            body = lines
            while let line = body.first, let name = Self.fieldName(in: line) {
                let folds = body.dropFirst().prefix { $0.first == " " || $0.first == "\t" }
                fields[name] = (line.dropFirst(name.count + 1) + folds.joined()).trimmed
                body = body[folds.endIndex...]
            }
        }

        /// The value of a field; empty if it is missing.
        subscript(name: String) -> String { fields[name] ?? "" }

        /// The parts of a multipart body.
        var parts: [Part] {
            let type = self["content-type"].prefix(1_000)
            guard let match = type.firstMatch(of: #/(?i)boundary=(?:"([^"]+)"|([^\s;]+))/#)
            else { return [] }
            let boundary = "--" + (match.1 ?? match.2 ?? "")
            let own = body.prefix { $0.trimmed != boundary + "--" }
            return own.split(omittingEmptySubsequences: false) { $0.trimmed == boundary }
                .dropFirst().map(Part.init)
        }

        /// Returns the name of the field that `line` begins, in lower case; nil if it begins none.
        static func fieldName(in line: String) -> String? {
            let name = line.prefix {
                $0.isASCII && ($0.isLetter || $0.isNumber || "-_.".contains($0))
            }
            return !name.isEmpty && line[name.endIndex...].first == ":" ? name.lowercased() : nil
        }
    }
}
