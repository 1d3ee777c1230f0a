extension CursesScreen {
    /// One unit of raw input from the terminal. A key that curses does not know arrives as several
    /// characters, such as `Esc [ 1 ; 5 C`, which `KeyReader` puts together.
    enum Input: Hashable {
        case character(Unicode.Scalar)
        /// A special key that curses has recognized, such as an arrow.
        case key(Key)
        /// Anything that the dashboard has no use for, such as a function key or an invalid byte.
        case other
    }
}

/// The roles of characters in an escape sequence:
///
///     Esc   [               1;5                C
///           opensSequence   isPartOfSequence   endsSequence
///
/// Some terminals send one *8-bit control* in place of Esc and the opener, such as U+009B (CSI) for
/// `Esc [`.
extension CursesScreen.Input {
    static let escape = character("\u{1b}")

    /// The character; nil for any other input.
    var scalar: Unicode.Scalar? { if case .character(let scalar) = self { scalar } else { nil } }

    /// True if this input begins an escape sequence when it follows Esc.
    var opensSequence: Bool { self == .character("[") || self == .character("O") }

    /// Esc and the opener for which this 8-bit control stands, if it begins an escape sequence;
    /// otherwise nil.
    var sevenBitOpening: [Self]? {
        switch self {
        case .character("\u{9b}"): [.escape, .character("[")]
        case .character("\u{8f}"): [.escape, .character("O")]
        default: nil
        }
    }

    /// True if this input may be a byte of a reply's text, or of a mouse report in the X10 format.
    /// These can have any byte but Esc: an invalid one, and the one that curses reads as Backspace.
    var mayBePayload: Bool {
        switch self {
        case .character: self != .escape
        case .key(let key): key == .backspace
        case .other: true
        }
    }

    /// True for the characters that may stand between the start of a sequence and its end: the
    /// ASCII range with the digits and the semicolon.
    var isPartOfSequence: Bool {
        if case .character(" "..."?") = self { true } else { false }
    }

    /// True for the characters that can be the last of a sequence, such as letters and `~`.
    var endsSequence: Bool {
        if case .character("@"..."~") = self { true } else { false }
    }
}
