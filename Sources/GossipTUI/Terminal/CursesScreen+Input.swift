extension CursesScreen {
    /// One unit of raw input from the terminal. A key that curses does not know arrives as several
    /// characters, such as `Esc [ 1 ; 5 C`, which `KeyReader` puts together.
    enum Input: Hashable {
        case character(Unicode.Scalar)
        /// A special key that curses has recognized, such as an arrow.
        case key(Key)
        /// The start of a mouse report, where curses has recognized it. The rest of the report
        /// follows as characters.
        case mouse
        /// Anything that the dashboard has no use for, such as a function key.
        case other
    }
}

/// The roles of characters in an escape sequence:
///
///     Esc   [               1;5                C
///           opensSequence   isPartOfSequence   endsSequence
extension CursesScreen.Input {
    static let escape = character("\u{1b}")

    /// The character; nil for any other input.
    var scalar: Unicode.Scalar? { if case .character(let scalar) = self { scalar } else { nil } }

    /// True if this input begins an escape sequence when it follows Esc.
    var opensSequence: Bool { self == .character("[") || self == .character("O") }

    /// True for the digits and semicolons of a mouse report.
    var isPartOfMouseReport: Bool {
        if case .character("0"..."9") = self { true } else { self == .character(";") }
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
