import Text

/// Cleaning up text that people wrote in other programs, such as a lesson or a mailed solution.
extension StringProtocol {
    /// The text with ASCII in place of the quotes, dashes and spaces that word processors and mail
    /// programs put into a command: `–seed “7”` becomes `--seed "7"`.
    package var withASCIIPunctuation: String {
        var result = String.UnicodeScalarView()
        for scalar in unicodeScalars {
            switch scalar {
            case "‘", "’", "‚", "‛", "′", "´": result.append("'")
            case "“", "”", "„", "‟", "″", "«", "»": result.append("\"")
            case "–", "—":
                // A dash that begins a word was typed as the `--` of an option, so restore both
                // hyphens.
                let beginsWord = result.last?.properties.isWhitespace ?? true
                result += beginsWord ? ["-", "-"] : ["-"]
            case "‐", "‑", "−": result.append("-")
            // The zero-width space and the byte-order mark.
            case "\u{200B}", "\u{FEFF}": break
            // A tab stays. All other white space, such as a no-break space, becomes a plain space.
            case "\t": result.append(scalar)
            default: result.append(scalar.properties.isWhitespace ? " " : scalar)
            }
        }
        return String(result)
    }

    /// The lines of the text, with any kind of line break.
    package var lines: [String] {
        String(self)
            .split(
                omittingEmptySubsequences: false,
                whereSeparator: { $0 == "\n" || $0 == "\r\n" || $0 == "\r" }
            )
            .map { String($0) }
    }
}

extension String {
    /// Returns true if the text contains the bytes of `part`.
    package func containsBytes(_ part: String) -> Bool { utf8.firstRange(of: part.utf8) != nil }

    /// The start of the text in quotes, on one line and safe to print, for an error message.
    package var excerpt: String { "'\(onOneLine.clipped.terminalEscaped.shortened(to: 40))'" }

    /// The text, cut off after 4,000 scalars.
    package var clipped: String {
        let maxScalarCount = 4_000
        if utf8.count <= maxScalarCount { return self }
        return String(scalars: unicodeScalars.prefix(maxScalarCount))
    }

    /// The text with spaces in place of each tab, up to the next multiple of four columns.
    var expandingTabs: String {
        guard utf8.contains(UInt8(ascii: "\t")) else { return self }

        let tabWidth = 4
        var column = 0
        return escaping { scalar in
            guard scalar == "\t" else {
                column += 1
                return nil
            }
            let width = tabWidth - column % tabWidth
            column += width
            return String(repeating: " ", count: width)
        }
    }
}

// MARK: - Accents

/// Accents for a screen that omits combining marks.
///
/// Unicode can write `é` as one *precomposed* letter, or as `e` and the *combining mark* U+0301.
/// The screen would show the second form as `e`.
extension String {
    /// The text with a precomposed letter in place of each letter with combining marks, if
    /// `precomposedLetters` has one.
    var precomposed: String {
        let mayHaveCombiningMark = unicodeScalars.contains { $0.displayWidth == 0 }
        guard mayHaveCombiningMark else { return self }

        let letters = map { letter -> Character in
            // Look up a letter with one to three marks. Swift considers both forms of `é` equal, so
            // the set finds the precomposed form.
            guard (2...4).contains(letter.unicodeScalars.count),
                let index = Self.precomposedLetters.firstIndex(of: letter)
            else { return letter }
            return Self.precomposedLetters[index]
        }
        return String(letters)
    }

    /// A warning for the text's author about the first combining mark; nil if there is none.
    var remarkOnCombiningMark: String? {
        guard let mark = unicodeScalars.first(where: \.isCombiningMark) else { return nil }
        return "the combining mark U+\(mark.hexadecimal) is not shown: write the text without it"
    }

    /// Latin, Greek and Cyrillic letters, negated relations, kana and Hangul syllables.
    private static let precomposedLetters: Set<Character> = {
        let blocks: [ClosedRange<UInt32>] = [
            0xC0...0x24F, 0x386...0x4FF, 0x1E00...0x1FFF, 0x2190...0x22FF, 0x3041...0x30FF,
            0xAC00...0xD7A3,
        ]
        return Set(blocks.joined().compactMap { Unicode.Scalar($0) }.map { Character($0) })
    }()
}

extension Unicode.Scalar {
    /// True for a scalar without width, except for controls that are invisible anyway, such as the
    /// zero-width joiner and the selector of an emoji's style.
    fileprivate var isCombiningMark: Bool {
        displayWidth == 0 && properties.generalCategory != .format
            && !properties.isVariationSelector
    }

    /// The code point with at least four digits.
    fileprivate var hexadecimal: String {
        let digits = String(value, radix: 16, uppercase: true)
        return String(repeating: "0", count: Swift.max(0, 4 - digits.count)) + digits
    }
}
