import Lessons
import Text

/// The line that begins a message in a chat log or a copied e-mail, and names its sender.
///
/// ```
/// [20/12/2026, 10:02:11] Ada: text        10:02:11 From Ada to Everyone: text
/// [10:02] <ada> text                      Ada  Today at 10:02 AM
/// From: Ada <ada@example.org>
/// ```
///
/// Text with `SolutionScanner.solutionOption` is a command, and not a sender's name.
struct MessageHeader {
    /// The sender; empty for a notice of the chat program.
    private(set) var sender = ""
    /// The e-mail address; empty in a chat.
    private(set) var address = ""
    private(set) var isEmail = false
    /// The text of the message in the same line.
    private(set) var text = ""

    /// The number of characters of a line that are searched for a time or an e-mail's sender.
    private static var searchedLength: Int { 120 }
    /// The length in bytes from which a text is not taken for a time.
    private static var timeLengthLimit: Int { 60 }

    /// Reads the header at the start of `line`; nil if it has none. The forms are tried in order:
    ///
    /// 1. `From: Ada <ada@example.org>`
    /// 2. `[10:02] Ada: text`
    /// 3. `Ada  Today at 10:02 AM`
    /// 4. `Ada`, if the `next` line is a time.
    init?(_ line: String, before next: String) {
        let start = line.prefix(Self.searchedLength)
        if let label = Self.senderLabel(of: line) {
            let author = String(start.dropFirst(label.count)).nameAndAddress
            sender = author.name
            address = author.address
            isEmail = true
            return
        }

        let time = Self.rangeOfTime(in: start)
        if let time, time.lowerBound == line.startIndex {
            // Form 2: the line begins with the time.
            let afterTime = line[time.upperBound...].drop { " -\t".contains($0) }
            guard readSenderAndText(afterTime) else { return nil }
        } else if let time, time.upperBound == line.endIndex {
            // Form 3: the line ends with the time.
            sender = String(line[..<time.lowerBound]).withoutQuotesAndBullets
            guard sender.mayBeStudentName else { return nil }
        } else {
            // Form 4: the time is in the next line.
            guard Self.isTime(next), line.mayBeStudentName else { return nil }
            sender = line
        }
    }

    /// Returns `From: ` for the line `From: Ada`, and `Von: ` for `Von: Ada <ada@example.org>`; nil
    /// for other lines. A label that is not English counts only with an address.
    private static func senderLabel(of line: String) -> String? {
        let labels = ["From: ", "From:\t", "Von: ", "De: ", "De : "]
        guard let label = labels.first(where: line.hasPrefix),
            !line.containsBytes(SolutionScanner.solutionOption)
        else { return nil }

        let isEnglish = label.hasPrefix("From")
        return isEnglish || line.containsBytes("@") ? label : nil
    }

    /// Reads what follows the time: `<ada> text`, `Ada: text` or `From Ada to Everyone: text`.
    /// Returns false if the line is no header but, for example, a row of a table.
    private mutating func readSenderAndText(_ rest: Substring) -> Bool {
        if rest.first == "<", let closingBracket = rest.firstIndex(of: ">") {
            sender = String(rest[..<closingBracket].dropFirst())
            text = rest[closingBracket...].dropFirst().trimmed
            return true
        }

        // `10:02,Ada,link n0 n6` is a row of a table.
        guard let first = rest.first, first != ",", first != ";" else { return false }

        // `Ada: text` has the label `Ada`. Without a colon, all is label.
        let labeled = LabeledText(String(rest))
        let label = labeled?.label ?? String(rest)
        guard !label.containsBytes(SolutionScanner.solutionOption) else { return false }

        sender = Self.senderName(in: label)
        text = labeled?.text ?? ""

        // A notice, such as `Ada joined`, has neither a colon nor the look of a name.
        let hasNoColon = label == rest
        let isNotice = hasNoColon && !sender.mayBeStudentName
        if isNotice { sender = "" }
        return true
    }

    /// Returns `Ada` for the label `Ada`, and for Zoom's `From Ada to Everyone`.
    private static func senderName(in label: String) -> String {
        guard label.hasPrefix("From ") else { return label.withoutQuotesAndBullets }

        let names = label.dropFirst("From ".count)
        let endOfSender = names.firstRange(of: #/ [Tt]o /#)?.lowerBound ?? names.endIndex
        return String(names[..<endOfSender]).withoutQuotesAndBullets
    }

    // MARK: Times

    /// Returns true if `text` is a time of day, with or without a date.
    static func isTime(_ text: String) -> Bool {
        guard text.utf8.count < timeLengthLimit else { return false }
        return rangeOfTime(in: text[...]) == text.startIndex..<text.endIndex
    }

    /// Finds the first time, such as `10:02`, `[20/12/2026, 10:02:11]` or `Today at 10:02 AM`.
    private static func rangeOfTime(in text: Substring) -> Range<String.Index>? {
        // Every time has a digit after a colon, so most text needs no regular expression.
        let bytes = text.utf8
        let digits = UInt8(ascii: "0")...UInt8(ascii: "9")
        let hasDigitAfterColon = zip(bytes, bytes.dropFirst()).contains { byte, next in
            byte == UInt8(ascii: ":") && digits.contains(next)
        }
        guard hasDigitAfterColon else { return nil }

        // In this order: an optional date (`20/12/2026, ` or `Today at `), the time of day
        // (`10:02:11` or `10:02 AM`), and an optional time zone (`Z`, `+01:00` or ` PST`).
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
