import Text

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
