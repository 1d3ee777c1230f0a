import Lessons
import Text

/// The start of a message in a chat log, or of an e-mail.
///
/// ```
/// [20/12/2026, 10:02:11] Ada: text        10:02:11 From Ada to Everyone: text
/// [10:02] <ada> text                      Ada  Today at 10:02 AM
/// From: Ada <ada@example.org>
/// ```
struct MessageHeader {
    /// The sender; empty for a notice of the chat program.
    private(set) var sender = ""
    private(set) var address = ""
    private(set) var isEmail = false
    /// The text of the message in the same line.
    private(set) var text = ""

    /// Reads the header at the start of `line`; nil if it has none. The time may be in `next`.
    init?(_ line: String, before next: String) {
        let start = line.prefix(120)
        if let label = ["From: ", "From:\t", "Von: ", "De: ", "De : "].first(where: line.hasPrefix),
            !line.containsBytes(SolutionScanner.solutionOption),
            label.first == "F" || line.containsBytes("@")
        {
            (sender, address) = String(start.dropFirst(label.count)).nameAndAddress
            isEmail = true
        } else if let time = Self.time(in: start), time.lowerBound == line.startIndex {
            guard read(line[time.upperBound...].drop { " -\t".contains($0) }) else { return nil }
        } else if let time = Self.time(in: start), time.upperBound == line.endIndex {
            sender = String(line[..<time.lowerBound]).withoutQuotesAndBullets
            guard sender.mayBeStudentName else { return nil }
        } else {
            guard Self.isTime(next), line.mayBeStudentName else { return nil }
            sender = line
        }
    }

    /// Reads the line after its time. Returns false if it is a row of a table.
    private mutating func read(_ rest: Substring) -> Bool {
        if rest.first == "<", let end = rest.firstIndex(of: ">") {
            (sender, text) = (String(rest[..<end].dropFirst()), rest[end...].dropFirst().trimmed)
            return true
        }
        let (label, own) = String(rest).labelAndText ?? (String(rest), "")
        guard !label.containsBytes(SolutionScanner.solutionOption),
            !",;".contains(rest.first ?? ",")
        else {
            return false
        }
        var name = label[...]
        if name.hasPrefix("From ") {
            name = name.dropFirst("From ".count)
            name = name[..<(name.firstRange(of: #/ [Tt]o /#)?.lowerBound ?? name.endIndex)]
        }
        (sender, text) = (String(name).withoutQuotesAndBullets, own)
        if label == rest, !sender.mayBeStudentName { sender = "" }
        return true
    }

    /// Returns true if `text` is a time of day, with or without a date.
    static func isTime(_ text: String) -> Bool {
        text.utf8.count < 60 && time(in: text[...]) == text.startIndex..<text.endIndex
    }

    private static func time(in text: Substring) -> Range<String.Index>? {
        let bytes = text.utf8
        guard zip(bytes, bytes.dropFirst()).contains(where: { $0 == 0x3A && 0x30...0x39 ~= $1 })
        else { return nil }
        return text.firstRange(
            of:
                #/
                \[? (?: (?: \d{1,4} [./-] \w{1,3} (?: [./-] \d{1,4} )? | Today | Yesterday )
                        [,T\ ]* (?: at\  )? )?
                \d{1,2} : \d\d (?: : \d\d )? (?: \. \d+ )? (?: \ ? [AaPp] \.? [Mm] \b \.? )?
                (?: Z \b | \ ? (?: GMT | UTC ) [-+:\d]* | [-+] \d\d :? \d\d | \ [A-Z]{1,2} [SD] T \b )? \]?
                /#.wordBoundaryKind(.simple))
    }
}

/// Names among other text.
extension String {
    /// The text before the first colon that ends a word, and the text after it.
    var labelAndText: (label: String, text: String)? {
        let scalars = unicodeScalars
        let colon = scalars.indices.first { index in
            scalars[index] == ":"
                && scalars[index...].dropFirst().first.map(" \t*".unicodeScalars.contains) != false
        }
        return colon.map {
            (String(scalars[..<$0]).trimmed, String(scalars[$0...].dropFirst()).withoutStars)
        }
    }

    /// The parts of `Ada <ada@example.org>`. The address stands in for a missing name.
    var nameAndAddress: (name: String, address: String) {
        let words = replacing("mailto:", with: "").split { " \t<>\"[]()".contains($0) }
        let address = words.last { $0.contains("@") }.map(String.init) ?? ""
        let name = words.filter { $0 != address }.joined(separator: " ")
        return (name.isEmpty ? address : name, address)
    }

    private var withoutStars: String { drop { $0 == "*" }.trimmed }

    /// The text without quotes, and without bullets, dashes and prompts at its ends.
    var withoutQuotesAndBullets: String {
        let isSign = { (scalar: Unicode.Scalar) in
            " \t-:,*•~>%❯→\u{200E}".unicodeScalars.contains(scalar)
        }
        let scalars = unicodeScalars.filter { !"\"`$".unicodeScalars.contains($0) }
            .drop(while: isSign)
        return scalars.lastIndex { !isSign($0) }.map { String(scalars[...$0]) } ?? ""
    }

    /// True unless the text looks like a sentence or a title.
    var mayBeStudentName: Bool {
        let words = prefix(200).split { $0.isWhitespace || $0 == "," }
        guard let first = words.first, words.count <= 6, !contains(where: "!?".contains),
            !containsBytes(SolutionScanner.solutionOption),
            contains(where: { $0.isLetter || $0.isNumber })
        else { return false }
        return !Self.openings.contains(first.lowercased())
            && !words.contains(where: Self.commonWords.contains) && !ColumnHeading(self).isTitle
    }

    private static let openings: Set<String> = [
        "i", "i'm", "hi", "hello", "dear", "thanks", "sorry", "please", "here", "here's", "ok",
        "regards",
    ]
    private static let commonWords: Set<Substring> = [
        "is", "are", "was", "my", "mine", "the", "this", "it", "not", "no", "for", "you", "to",
        "joined", "left", "added", "wrote",
    ]
}
