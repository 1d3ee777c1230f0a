import Lessons
import Text

#if canImport(FoundationEssentials)
    import FoundationEssentials
#else
    import Foundation
#endif

/// The sender and the text of an e-mail as a mail program saves it, in an `.eml` file or in an mbox
/// (RFC 5322 and MIME).
///
///     From: Ada <ada@example.org>
///     Content-Transfer-Encoding: base64
///
///     bGluayBuMCBuNg==
///
/// The text of this message is `link n0 n6`, a student's solution of a puzzle.
///
/// The lines above the blank line are the *header*, and each is a *field*. The body below may
/// consist of *parts*, such as attachments, each with a header and a body of its own.
struct MailMessage {
    /// The number of the first line of the header, from 1.
    let line: Int
    /// The decoded field `From`.
    let sender: String
    /// The decoded text, followed by the attachments that are text.
    private(set) var text = ""
    /// Phrases for the parts that could not be read, such as `text that is not UTF-8`.
    private(set) var unreadParts: [String] = []

    private static let maxDepth = 8
    /// The number of characters of a field that a regular expression searches.
    private static let maxFieldLength = 1_000
    /// The fields that a mail program shows on the screen.
    private static let visibleFields = ["from", "to", "date", "subject"]
    /// The fields that tell a saved message from one that was copied from the screen.
    private static let hiddenFields = [
        "mime-version", "content-type", "content-transfer-encoding", "message-id", "received",
        "return-path",
    ]

    /// Returns the messages in `lines`, also those that are attached to another message.
    ///
    /// A message begins with a header that has `From` and one of the `hiddenFields`, and ends where
    /// the next message begins.
    static func all(in lines: [String]) -> [MailMessage] {
        var starts: [Int] = []
        var rest = lines[...]
        while let start = rest.firstIndex(where: beginsKnownField) {
            let part = Part(rest[start...])
            let hasHiddenField = hiddenFields.contains(where: part.fields.keys.contains)
            if part.fields["from"] != nil, hasHiddenField { starts.append(start) }

            // Go on after this header, so that its further fields begin no message.
            rest = lines[max(start + 1, part.body.startIndex)...]
        }

        let ends = starts.dropFirst() + [lines.count]
        return zip(starts, ends).map { start, end in Self(lines[start..<end]) }
    }

    private static func beginsKnownField(_ line: String) -> Bool {
        guard let name = Part.fieldName(in: line) else { return false }
        return hiddenFields.contains(name) || visibleFields.contains(name)
    }

    private init(_ lines: ArraySlice<String>) {
        let message = Part(lines)
        line = lines.startIndex + 1
        sender = Self.decodingWords(in: message["from"])

        // A student may have pasted the solution, `… --solution 'link n0 n6'`, into the subject.
        let subject = Self.decodingWords(in: message["subject"])
        if subject.containsBytes(SolutionScanner.solutionOption) { text = subject + "\n\n" }
        read(message, depth: 0)
    }

    /// Adds the text of `part` and of the parts within it.
    private mutating func read(_ part: Part, depth: Int) {
        let type = part.mediaType
        let isReadableMultipart = type.hasPrefix("multipart/") && depth < Self.maxDepth
        let subparts = isReadableMultipart ? part.subparts : []
        if subparts.isEmpty {
            readBody(of: part)
        } else if type == "multipart/alternative" {
            // Alternatives have the same text, and the first is the plainest.
            read(subparts[0], depth: depth + 1)
        } else {
            for subpart in subparts { read(subpart, depth: depth + 1) }
        }
    }

    private mutating func readBody(of part: Part) {
        let body = part.body.joined(separator: "\n")
        let bytes: [UInt8]? =
            switch part["content-transfer-encoding"].lowercased() {
            case "base64": Self.decodingBase64(body)
            case "quoted-printable": Self.decodingQuotedPrintable(body)
            default: Array(body.utf8)
            }
        let content = bytes.flatMap { String(bytes: $0, encoding: .utf8) }
        let type = part.mediaType

        if let content, !content.isBinaryOrRichText {
            text += (type == "text/html" ? content.withoutHTML : content) + "\n\n"
        } else if bytes == nil {
            unreadParts.append("a part that is not valid Base64")
        } else if content == nil && (type.isEmpty || type.hasPrefix("text/")) {
            unreadParts.append("text that is not UTF-8")
        } else {
            unreadParts.append("an attachment, \(type.excerpt), that is not plain text")
        }
    }

    // MARK: Encodings

    /// Returns a field with its encoded words decoded (RFC 2047): `=?utf-8?q?J=C3=BCrgen?=` becomes
    /// `Jürgen`. The white space between two encoded words is dropped. A word that is not UTF-8
    /// stays as it is.
    private static func decodingWords(in field: String) -> String {
        // `=?CHARSET?ENCODING?CONTENT?=`, with the white space after it if another `=?` follows.
        let encodedWord = #/=\?[^?]+\?(?<encoding>[BbQq])\?(?<content>[^?]*)\?=(?:\s+(?==\?))?/#
        let decoded = field.prefix(maxFieldLength).replacing(encodedWord) { word in
            // `B` is Base64. `Q` is quoted-printable, with `_` for a space.
            let content = String(word.content)
            let bytes: [UInt8]? =
                word.encoding.lowercased() == "b"
                ? decodingBase64(content)
                : decodingQuotedPrintable(content.replacingBytes(of: "_", with: " "))
            return bytes.flatMap { String(bytes: $0, encoding: .utf8) } ?? String(word.0)
        }
        return decoded.trimmed
    }

    /// Decodes text such as `J=C3=BCrgen`. An `=` at the end of a line joins it to the next.
    private static func decodingQuotedPrintable(_ text: String) -> [UInt8] {
        var bytes: [UInt8] = []
        var rest = Array(text.replacingBytes(of: "=\n", with: "").utf8)[...]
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

    /// Decodes text such as `bGluayBuMCBuNg==`, up to its first blank line; nil if it is damaged.
    /// In an mbox, the start of the next message follows that line.
    private static func decodingBase64(_ text: String) -> [UInt8]? {
        let paragraphs = text.trimmed.utf8.split(separator: "\n\n".utf8, maxSplits: 1)
        guard let digits = paragraphs.first else { return [] }
        let decoded = Data(base64Encoded: Data(digits), options: .ignoreUnknownCharacters)
        return decoded.map { Array($0) }
    }
}

extension MailMessage {
    /// A message or one of its parts: a header and a body.
    private struct Part {
        /// The values of the header's fields, each on one line, by their names in lower case.
        private(set) var fields: [String: String] = [:]
        private(set) var body: ArraySlice<String>

        /// Reads fields such as `Subject: Homework 3`. The body begins at the first other line.
        init(_ lines: ArraySlice<String>) {
            body = lines
            while let line = body.first, let name = Self.fieldName(in: line) {
                // A long field is folded: its further lines begin with white space.
                let foldedLines = body.dropFirst().prefix { $0.first == " " || $0.first == "\t" }
                fields[name] = (line.dropFirst(name.count + 1) + foldedLines.joined()).trimmed
                body = body[foldedLines.endIndex...]
            }
        }

        /// The value of a field; empty if it is missing.
        subscript(name: String) -> String { fields[name] ?? "" }

        /// The type without its parameters: `text/html` for `Content-Type: text/HTML; charset=x`.
        var mediaType: String { self["content-type"].prefix { $0 != ";" }.trimmed.lowercased() }

        /// The parts of a multipart body. With `Content-Type: multipart/mixed; boundary="b"`, a
        /// line `--b` begins each part, and `--b--` ends the last.
        var subparts: [Part] {
            let contentType = self["content-type"].prefix(MailMessage.maxFieldLength)
            let boundaryParameter = #/(?i)boundary=(?:"(?<quoted>[^"]+)"|(?<bare>[^\s;]+))/#
            guard let boundary = contentType.firstMatch(of: boundaryParameter) else { return [] }

            let delimiter = "--" + (boundary.quoted ?? boundary.bare ?? "")
            let lines = body.prefix { $0.trimmed != delimiter + "--" }
            let sections = lines.split(omittingEmptySubsequences: false) { $0.trimmed == delimiter }
            // The text before the first delimiter is a preamble, not a part.
            return sections.dropFirst().map(Part.init)
        }

        /// Returns `subject` for `Subject: Homework 3`; nil if `line` begins no field.
        static func fieldName(in line: String) -> String? {
            let name = line.prefix {
                $0.isASCII && ($0.isLetter || $0.isNumber || "-_.".contains($0))
            }
            guard !name.isEmpty, line[name.endIndex...].first == ":" else { return nil }
            return name.lowercased()
        }
    }
}
