/// Turns input from curses into keys. A key or a mouse report may arrive in several pieces.
struct KeyReader {
    /// The longest pause within one key or report; shorter after Esc and one character, which a
    /// person may have typed.
    private static let maxGap = (
        usual: Duration.milliseconds(500), typed: Duration.milliseconds(50)
    )

    /// The pieces of an incomplete key or report, and the time of the last one.
    private var unfinished: [CursesScreen.Input] = []
    private var arrival: ContinuousClock.Instant?
    /// The text that is being pasted; nil if there is none.
    private var pasted: String.UnicodeScalarView?

    /// Returns the keys that `inputs`, which arrived at `now`, complete.
    ///
    /// Unknown keys are dropped with their whole escape sequence: read as Esc and letters, they
    /// would trigger actions.
    mutating func keys(in inputs: [CursesScreen.Input], at now: ContinuousClock.Instant) -> [Key] {
        guard !inputs.isEmpty else { return [] }
        let gap = unfinished.count <= 2 ? Self.maxGap.typed : Self.maxGap.usual
        if let arrival, now - arrival > gap { unfinished = [] }
        var rest = (unfinished + inputs)[...]
        var keys: [Key] = []
        if let arrival, isPasteOver(before: rest, after: now - arrival) { keys += endPaste() }
        while let count = Self.countOfFirst(in: rest) {
            // The rest of the end marker may still arrive.
            if pasted != nil && rest.elementsEqual(Paste.end.prefix(1)) { break }
            let first = rest.prefix(count)
            rest = rest.dropFirst(count)
            if first.elementsEqual(Paste.start) {
                pasted = pasted ?? String.UnicodeScalarView()
            } else if first.elementsEqual(Paste.end) {
                keys += endPaste()
            } else if pasted != nil {
                pasted?.append(contentsOf: first.compactMap(\.scalar))
            } else if let key = Key.key(for: first) {
                keys.append(key)
            }
        }
        unfinished = Array(rest)
        arrival = now
        return keys
    }

    /// Returns true if `inputs`, which follow a `pause`, were typed rather than pasted, although
    /// the paste's end marker is missing.
    ///
    /// Pasted text arrives in large chunks. A single key after a pause was pressed by a person,
    /// perhaps repeatedly because nothing happened.
    private func isPasteOver(
        before inputs: ArraySlice<CursesScreen.Input>, after pause: Duration
    ) -> Bool {
        if pasted == nil || pause > Paste.maxGap { return true }
        return pause > Paste.typingGap && !inputs.elementsEqual(Paste.end)
            && Self.countOfFirst(in: inputs) == inputs.count
    }

    private mutating func endPaste() -> [Key] {
        defer { pasted = nil }
        return pasted.map { [.paste(String($0))] } ?? []
    }

    /// Returns the length of the first key or report in `inputs`; nil if there is none or it is
    /// incomplete.
    ///
    /// A sequence is Esc, `[` and everything up to a letter, or Esc, `O` and one character. Whether
    /// curses recognizes the start of a mouse report depends on the terminfo entry.
    private static func countOfFirst(in inputs: ArraySlice<CursesScreen.Input>) -> Int? {
        guard let first = inputs.first else { return nil }
        let rest = inputs.dropFirst()
        if first == .mouse {
            if rest.isEmpty { return nil }
            let numbers = rest.prefix(while: \.isPartOfReport)
            // The older format has three arbitrary characters.
            let count = numbers.isEmpty ? 3 : numbers.count + 1
            return rest.count < count ? nil : 1 + count
        }
        guard first == .character("\u{1b}"), let second = rest.first else { return 1 }
        switch second {
        case .character("O"): return inputs.count < 3 ? nil : 3
        case .character("["):
            let parts = rest.dropFirst().prefix(while: \.isPartOfSequence)
            let count = 2 + parts.count
            guard count < inputs.count else { return nil }
            // A character that cannot be in a sequence ends it early.
            return inputs[inputs.startIndex + count].endsSequence ? count + 1 : count
        default: return 1
        }
    }
}

extension CursesScreen.Input {
    /// The character; nil for a named key.
    var scalar: Unicode.Scalar? { if case .character(let scalar) = self { scalar } else { nil } }

    fileprivate var isPartOfReport: Bool {
        if case .character("0"..."9") = self { true } else { self == .character(";") }
    }

    fileprivate var isPartOfSequence: Bool {
        if case .character(" "..."?") = self { true } else { false }
    }

    fileprivate var endsSequence: Bool {
        if case .character("@"..."~") = self { true } else { false }
    }
}

extension Key {
    /// Returns the key for `inputs`, which belong together; nil if it is unknown.
    fileprivate static func key(for inputs: ArraySlice<CursesScreen.Input>) -> Key? {
        let rest = inputs.dropFirst()
        if rest.isEmpty { return inputs.first.flatMap(key) }
        if inputs.first == .mouse { return Mouse(report: rest).map(Key.mouse) }
        if rest.starts(with: Mouse.start) {
            return Mouse(report: rest.dropFirst(Mouse.start.count)).map(Key.mouse)
        }
        let sequence = String(String.UnicodeScalarView(rest.compactMap(\.scalar)))
        return sequences[sequence] ?? keypad[sequence]
    }

    private static func key(for input: CursesScreen.Input) -> Key? {
        switch input {
        case .key(let key): key
        case .character("\r"), .character("\n"): .enter
        case .character("\u{1b}"): .escape
        case .character("\u{7f}"), .character("\u{08}"): .backspace
        case .character(let scalar) where ("\u{01}"..."\u{1a}").contains(scalar):
            .control(Character(Unicode.Scalar(UInt8(ascii: "a") - 1 + UInt8(scalar.value))))
        case .character(let scalar) where scalar.properties.generalCategory != .control:
            .character(Character(scalar))
        case .character, .mouse, .other: nil
        }
    }

    /// Sequences that terminals may send even if their terminfo entry lists others. The entry
    /// covers only one of two keyboard modes, and not all terminals follow it.
    private static let sequences: [String: Key] = [
        "[A": .up, "[B": .down, "[C": .right, "[D": .left, "[Z": .backTab,
        "OA": .up, "OB": .down, "OC": .right, "OD": .left, "OM": .enter,
        "[H": .control("a"), "OH": .control("a"), "[1~": .control("a"), "[7~": .control("a"),
        "[F": .control("e"), "OF": .control("e"), "[4~": .control("e"), "[8~": .control("e"),
        "[3~": .delete, "[5~": .pageUp, "[6~": .pageDown,
    ]

    /// The sequences of the numeric keypad in application mode, which curses switches on.
    static let keypad: [String: Key] = [
        "Oj": "*", "Ok": "+", "Ol": ",", "Om": "-", "On": ".", "Oo": "/", "OX": "=",
        "Op": "0", "Oq": "1", "Or": "2", "Os": "3", "Ot": "4",
        "Ou": "5", "Ov": "6", "Ow": "7", "Ox": "8", "Oy": "9",
    ]
}

/// Mouse reports in the SGR format, which all current terminals support: `CSI < button ; column ;
/// row`, then `M` for press or `m` for release.
extension Mouse {
    /// The sequences that switch reports in that format on and off.
    static let enableSequence = "\u{1b}[?1000h\u{1b}[?1002h\u{1b}[?1006h"
    static let disableSequence = "\u{1b}[?1006l\u{1b}[?1002l\u{1b}[?1000l"

    /// The input after Esc at the start of a report.
    static let start: [CursesScreen.Input] = [.character("["), .character("<")]

    /// The valid column and row numbers.
    private static let coordinateRange = 1...65_535

    /// Reads a report without its start; nil unless it is about the left button alone or the wheel,
    /// in the current format.
    init?(report: ArraySlice<CursesScreen.Input>) {
        let numbers = String(String.UnicodeScalarView(report.dropLast().compactMap(\.scalar)))
            .split(separator: ";").map { Int($0) ?? -1 }
        let isUp = report.last == .character("m")
        guard isUp || report.last == .character("M"), numbers.count == 3,
            Self.coordinateRange.contains(numbers[1]), Self.coordinateRange.contains(numbers[2]),
            let action = Self.action(ofButton: numbers[0], isUp: isUp)
        else { return nil }
        self.init(action: action, column: numbers[1] - 1, row: numbers[2] - 1)
    }

    /// Returns the action of a button without modifiers; nil if the button is not used.
    private static func action(ofButton button: Int, isUp: Bool) -> Gesture? {
        switch button {
        case 0: isUp ? .release : .press
        case 32: isUp ? nil : .drag
        case 64: .wheelUp
        case 65: .wheelDown
        default: nil
        }
    }
}

/// Bracketed paste: the terminal marks the start and the end of a text that the user pastes, which
/// would otherwise look like keys.
enum Paste {
    /// The sequences that switch the marks on and off.
    static let enableSequence = "\u{1b}[?2004h"
    static let disableSequence = "\u{1b}[?2004l"

    fileprivate static let start = inputs("\u{1b}[200~")
    fileprivate static let end = inputs("\u{1b}[201~")

    /// The pause after which a paste counts as over, even if its end is missing.
    fileprivate static let maxGap = Duration.seconds(2)
    /// The pause after which a single key is not part of the text.
    fileprivate static let typingGap = Duration.milliseconds(100)

    private static func inputs(_ text: String) -> [CursesScreen.Input] {
        text.unicodeScalars.map(CursesScreen.Input.character)
    }
}
