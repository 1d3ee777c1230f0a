/// Text in UTF-8, without what editors and other systems add. `TextFile` has decoded the file.
extension Array where Element == UInt8 {
    /// The text without a byte-order mark, and with LF in place of CRLF and CR.
    var withPlainLineBreaks: [UInt8] {
        var start = 0
        while self[start...].starts(with: [0xEF, 0xBB, 0xBF]) { start += 3 }
        // Ctrl-Z ends some files from Windows.
        let text = self[start...].dropLast(last == 0x1A ? 1 : 0)
        guard text.contains(0x0D) else { return Array(text) }
        var (result, isAfterReturn) = ([UInt8](), false)
        for byte in text {
            if !isAfterReturn || byte != 0x0A { result.append(byte == 0x0D ? 0x0A : byte) }
            isAfterReturn = byte == 0x0D
        }
        return result
    }

    /// The text without the Markdown fence in which it was copied. Lines keep their numbers.
    var withoutCodeFence: [UInt8] {
        guard starts(with: "```".utf8) else { return self }
        var text = drop { $0 != 0x0A }
        while let last = text.last, last <= 0x20 || last.ascii == "`" { text.removeLast() }
        return Array(text)
    }

    /// The text with the characters of word processors replaced: no-break spaces, typographic
    /// quotation marks and invisible characters.
    var withPlainTypography: [UInt8] {
        guard contains(where: { $0 >= 0x80 }) else { return self }
        var result: [UInt8] = []
        for scalar in String(decoding: self, as: UTF8.self).unicodeScalars {
            switch scalar {
            case "\u{A0}", "\u{202F}", "\u{2009}", "\u{3000}": result.append(0x20)
            case "“", "”", "„": result.append(0x22)
            case "\u{200B}", "\u{200E}", "\u{200F}", "\u{2060}", "\u{FEFF}": break
            default: result += scalar.utf8
            }
        }
        return result
    }
}
