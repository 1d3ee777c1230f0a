/// Escaping and measuring text for a terminal.
///
/// A terminal obeys some characters instead of showing them: ESC followed by `[2J` clears the
/// screen. Once escaped, that text is shown as `\u{1b}[2J`.
///
/// This is the entry to the module `Text`, which extends the standard library's types and has no
/// dependencies. Strings, numbers and lists go in, and mostly text for people comes out. Read
/// `String+Layout.swift` next. The other files are:
///
/// - `String+Layout.swift`: padding, shortening and wrapping, in columns of the terminal.
/// - `String+Scalars.swift`: searching and splitting by bytes or Unicode scalars.
/// - `StringProtocol+NormalizedName.swift`: comparing names however the user spelled them.
/// - `Int+Text.swift`, `Double+Text.swift`: numbers, such as `1,240 values` or `82.60 %`.
/// - `Collection+Text.swift`: lists that are cut short, such as `n3 n4 n8 …`.
/// - `Array+Hash.swift`: a hash that is the same in every process.
extension String {
    /// The text with escapes for the characters that a terminal would interpret: control characters
    /// other than tabs and line feeds, and invisible formatting such as bidirectional overrides.
    ///
    /// Use it for untrusted text, such as the names and the output of nodes.
    package var terminalEscaped: String {
        escapingControls { "\\u{\(String($0.value, radix: 16))}" }
    }

    /// Like `terminalEscaped`, but with escapes such as `\u001b`, so that the text of JSON or EDN
    /// keeps its meaning.
    package var withUnicodeEscapes: String { escapingControls(\.unicodeEscape) }

    private func escapingControls(_ escape: (Unicode.Scalar) -> String) -> String {
        let hasControls = !isPrintableASCII && unicodeScalars.contains(where: \.isTerminalControl)
        guard hasControls else { return self }
        return escaping { $0.isTerminalControl ? escape($0) : nil }
    }

    /// The width of `terminalEscaped` in cells of a terminal.
    package var displayWidth: Int {
        if isPrintableASCII { return utf8.count }
        return terminalEscaped.unicodeScalars.reduce(0) { $0 + $1.displayWidth }
    }

    /// True if all characters are between the space and `~`, so that each byte takes one cell.
    private var isPrintableASCII: Bool { utf8.allSatisfy { (0x20..<0x7F).contains($0) } }
}

extension Unicode.Scalar {
    /// The escape of JSON and EDN, such as `\u009b`.
    package var unicodeEscape: String {
        let escapes = utf16.map { codeUnit in
            // Adding 0x1_0000 keeps the leading zeros: 0x9B becomes `1009b`, and then `009b`.
            let fourDigits = String(0x1_0000 + Int(codeUnit), radix: 16).dropFirst()
            return "\\u\(fourDigits)"
        }
        return escapes.joined()
    }

    /// True if terminals interpret the character instead of showing it. Tabs and line feeds do not
    /// count.
    package var isTerminalControl: Bool {
        // A fast path for ASCII and symbols, which make up most of the screen.
        if (0x20..<0x7F).contains(value) || (0x2190..<0xFE00).contains(value) { return false }

        switch properties.generalCategory {
        case .control: return self != "\n" && self != "\t"
        case .format:
            // Two kinds of invisible characters are part of ordinary text: joiners shape their
            // neighbours, and tag characters form regional flags, such as Scotland's.
            let isJoiner = (0x200C...0x200D).contains(value)
            let isTag = value >= 0xE0000
            return !isJoiner && !isTag
        case .lineSeparator, .paragraphSeparator: return true
        default: return false
        }
    }

    /// The width in terminal cells: 2 for Chinese, Japanese, Korean and emoji, 0 for combining
    /// marks, otherwise 1.
    package var displayWidth: Int {
        switch value {
        // Letters, arrows, blocks and braille, which are most of what the screen shows.
        case ..<0x300, 0x2190..<0x231A, 0x2500..<0x25FD, 0x2800..<0x2900: return 1
        // The vowels and final consonants of a Hangul syllable.
        case 0x1160..<0x1200: return 0
        default: break
        }

        return switch properties.generalCategory {
        case .nonspacingMark, .enclosingMark, .format: 0
        default: isWide ? 2 : 1
        }
    }

    /// True if the character is wide according to Unicode Standard Annex 11.
    private var isWide: Bool {
        switch value {
        case ..<0x1100: false
        // A flag is two regional indicators of one cell each.
        case 0x1F1E6...0x1F1FF: false
        // Hangul: initial consonants, and whole syllables.
        case 0x1100...0x115F, 0xA960...0xA97C, 0xAC00...0xD7A3: true
        // CJK ideographs, radicals and punctuation, kana, and Yi.
        case 0x2E80...0x303E, 0x3041...0x4DBF, 0x4E00...0xA4CF, 0xF900...0xFAFF: true
        // Vertical, small and full-width forms.
        case 0xFE10...0xFE19, 0xFE30...0xFE6B, 0xFF01...0xFF60, 0xFFE0...0xFFE6: true
        // Historic East Asian scripts, and enclosed and rare ideographs.
        case 0x16FE0...0x18DFF, 0x1AFF0...0x1B2FB, 0x1F200...0x1F265, 0x20000...0x3FFFD: true
        default: properties.isEmojiPresentation
        }
    }
}
