/// The cleaning of a file's text before it is parsed: these remove what editors, word processors
/// and other systems add. The bytes are UTF-8, because `TextFile` has decoded the file.
extension Array where Element == UInt8 {
    /// The text with LF in place of CRLF and CR.
    var withPlainLineBreaks: [UInt8] {
        // Ctrl-Z ends some files from Windows.
        let controlZ: UInt8 = 0x1A
        let text = dropLast(last == controlZ ? 1 : 0)
        guard text.contains(UInt8.carriageReturn) else { return Array(text) }

        var result: [UInt8] = []
        var isAfterReturn = false
        for byte in text {
            let endsCRLF = isAfterReturn && byte == .lineFeed
            if !endsCRLF { result.append(byte == .carriageReturn ? .lineFeed : byte) }
            isAfterReturn = byte == .carriageReturn
        }
        return result
    }

    /// The text without the Markdown fence in which it was copied: the lines of three backticks
    /// above and below it. Lines keep their numbers, because the first line break stays.
    var withoutCodeFence: [UInt8] {
        guard starts(with: "```".utf8) else { return self }

        var text = drop { $0 != .lineFeed }
        while let last = text.last, last.isSpaceOrControl || last.ascii == "`" { text.removeLast() }
        return Array(text)
    }

    /// The text with the characters of word processors replaced: no-break spaces, typographic
    /// quotation marks and invisible characters.
    var withPlainTypography: [UInt8] {
        guard contains(where: { !$0.isASCII }) else { return self }

        var result: [UInt8] = []
        for scalar in String(decoding: self, as: UTF8.self).unicodeScalars {
            switch scalar {
            // The no-break, narrow no-break, thin and ideographic spaces.
            case "\u{A0}", "\u{202F}", "\u{2009}", "\u{3000}": result.append(.space)
            case "“", "”", "„": result.append(UInt8(ascii: "\""))
            // The zero-width space, two direction marks, the word joiner and the byte-order mark.
            case "\u{200B}", "\u{200E}", "\u{200F}", "\u{2060}", "\u{FEFF}": break
            default: result += scalar.utf8
            }
        }
        return result
    }
}
