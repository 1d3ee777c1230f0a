/// Decoding the inputs that a terminal sends for one key. `KeyReader` has already found where the
/// key begins and ends.
///
///     inputs           key
///     q                q
///     0x03             Ctrl-C
///     Esc q            Alt-q
///     Esc [A           Up
///     Esc [<0;12;3M    a press of the mouse button
extension Key {
    /// Returns the key for `inputs`, which belong together; nil if it is unknown.
    static func decode(_ inputs: ArraySlice<CursesScreen.Input>) -> Key? {
        let rest = inputs.dropFirst()
        if rest.isEmpty { return inputs.first.flatMap(decode(single:)) }

        // Without Esc, several inputs are a control string with an 8-bit opening.
        guard inputs.first == .escape else { return nil }

        if rest.starts(with: Mouse.reportPrefix) {
            return Mouse(report: rest.dropFirst(Mouse.reportPrefix.count)).map(Key.mouse)
        }

        if rest.count > 1, ControlString(startOf: inputs) != nil { return nil }

        // Anything else is an Alt key or an escape sequence.
        let isSequence = rest.first?.opensSequence ?? false
        guard isSequence else { return decode(rest)?.withAlt }
        let sequence = String(String.UnicodeScalarView(rest.compactMap(\.scalar)))
        return sequences[sequence] ?? overriddenSequences[sequence]
    }

    /// The key with Alt held down; nil if that has no meaning.
    ///
    /// As in a shell, the command line moves by words with Alt-b and Alt-f, and deletes a word with
    /// Ctrl-W. Alt with Left, Right and Backspace are translated to those three keys.
    private var withAlt: Key? {
        switch self {
        case .character(let character): .alt(character)
        case .left: .alt("b")
        case .right: .alt("f")
        case .backspace: .control("w")
        default: nil
        }
    }

    /// Returns true if Esc, `opener` and `next` are likely to come from the terminal, as the whole
    /// or the start of a sequence, and not from a person who types.
    static func isUsualSequence(opener: CursesScreen.Input, next: CursesScreen.Input) -> Bool {
        guard opener.opensSequence else { return false }

        switch next {
        // Digits and `: ; <` begin the parameters of a longer sequence.
        case .character("0"..."<"): return true
        // Capital letters end a short sequence. `O` is left out, because `Esc O O` is what a person
        // sends who presses Esc and then repeats the key O.
        case .character("A"..."N"), .character("P"..."Z"): return true
        // Anything else counts if it completes a known key, such as `Esc O p` of the keypad.
        default: return decode([.escape, opener, next]) != nil
        }
    }

    /// Returns the key for a single input; nil if it has no meaning.
    static func decode(single input: CursesScreen.Input) -> Key? {
        switch input {
        case .key(let key): key
        case .character("\r"), .character("\n"): .enter
        case .character("\u{1b}"): .escape
        case .character("\u{7f}"), .character("\u{08}"): .backspace
        // The codes 1 to 26 are Ctrl-A to Ctrl-Z.
        case .character(let scalar) where ("\u{01}"..."\u{1a}").contains(scalar):
            .control(Character(Unicode.Scalar(UInt8(ascii: "a") - 1 + UInt8(scalar.value))))
        case .character(let scalar) where scalar.properties.generalCategory != .control:
            .character(Character(scalar))
        case .character, .other: nil
        }
    }

    /// The common sequences for special keys, in case curses does not recognize them. Curses knows
    /// only those in the terminal's terminfo entry. That covers one of two keyboard modes, and not
    /// all terminals follow it.
    ///
    /// They are written without their Esc. Home and End count as Ctrl-A and Ctrl-E.
    private static let sequences: [String: Key] = [
        "[A": .up, "[B": .down, "[C": .right, "[D": .left, "[Z": .backTab,
        "OA": .up, "OB": .down, "OC": .right, "OD": .left, "OM": .enter,
        "[H": .control("a"), "OH": .control("a"), "[1~": .control("a"), "[7~": .control("a"),
        "[F": .control("e"), "OF": .control("e"), "[4~": .control("e"), "[8~": .control("e"),
        "[3~": .delete, "[5~": .pageUp, "[6~": .pageDown,
    ]

    /// The sequences that are always decoded here: `CursesScreen` tells curses to pass them on
    /// undecoded. Terminfo entries disagree about some of them, such as those of the keypad.
    static let overriddenSequences: [String: Key] = [
        // Left and Right with Alt (3), Control (5) or Meta (9), which move by words.
        "[1;3D": .alt("b"), "[1;5D": .alt("b"), "[1;9D": .alt("b"),
        "[1;3C": .alt("f"), "[1;5C": .alt("f"), "[1;9C": .alt("f"),
        // The numeric keypad in application mode, which curses switches on.
        "Oj": "*", "Ok": "+", "Ol": ",", "Om": "-", "On": ".", "Oo": "/", "OX": "=",
        "Op": "0", "Oq": "1", "Or": "2", "Os": "3", "Ot": "4",
        "Ou": "5", "Ov": "6", "Ow": "7", "Ox": "8", "Oy": "9",
    ]
}
