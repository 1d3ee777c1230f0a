/// Turns input from curses into keys. A key or a mouse report may arrive in several pieces.
///
/// Esc is a key, the prefix of Alt keys, and the start of escape sequences, such as those of the
/// arrow keys. A character that arrives together with Esc is an Alt key. A lone Esc is held back
/// for 150 ms, because a slow connection may bring the rest of a sequence later. If the rest
/// arrives even later, within `maxGap`, it is still read as its key, and not as letters that would
/// run commands.
struct KeyReader {
    private typealias Inputs = ArraySlice<CursesScreen.Input>

    /// The longest pause within one key or report; shorter if a person may have typed the pieces.
    private static let maxGap = (
        usual: Duration.milliseconds(500), typed: Duration.milliseconds(50)
    )
    /// The time for which Esc is held back, after the 25 ms that curses waits.
    private static let holdTime = Duration.milliseconds(125)

    /// The pieces of an incomplete key or report, and the time of the last one.
    private var unfinished: [CursesScreen.Input] = []
    private var arrival: ContinuousClock.Instant?
    /// The keys that `unfinished` stands for unless it continues: Esc, and perhaps `[` or `O`.
    private var held: [Key] = []
    /// The text that is being pasted; nil if there is none.
    private var pasted: String.UnicodeScalarView?

    /// The time at which `keys(in:at:)` must be called even without input; nil if no key is held.
    var deadline: ContinuousClock.Instant? {
        held.isEmpty ? nil : arrival?.advanced(by: Self.holdTime)
    }

    /// Returns the keys that `inputs`, which arrived at `now`, complete.
    ///
    /// Unknown keys are dropped with their whole escape sequence: read as Esc and letters, they
    /// would trigger actions.
    mutating func keys(in inputs: [CursesScreen.Input], at now: ContinuousClock.Instant) -> [Key] {
        guard !inputs.isEmpty else {
            guard let deadline, now >= deadline else { return [] }
            // The sequence that begins with a released Esc may still arrive.
            if held.count > 1 { unfinished = [] }
            return takeHeld()
        }
        let pause = arrival.map { now - $0 } ?? .zero
        var keys: [Key] = []
        if !isContinued(by: inputs, after: pause) { (keys, unfinished) = (takeHeld(), []) }
        let followsEscape = takeHeld() == [.escape]
        var rest = (unfinished + inputs)[...]
        if isPasteOver(before: rest, after: pause) { keys += endPaste() }
        keys += takeKeys(from: &rest)
        (unfinished, arrival) = (Array(rest), now)
        if pasted == nil, unfinished == [.escape] || followsEscape && inputs.count == 1 {
            held = unfinished.compactMap { Key.key(for: [$0]) }
        }
        return keys
    }

    private mutating func takeHeld() -> [Key] {
        defer { held = [] }
        return held
    }

    /// Returns true if `inputs`, which follow a `pause`, belong to the unfinished key.
    private func isContinued(by inputs: [CursesScreen.Input], after pause: Duration) -> Bool {
        guard pause <= Self.maxGap.usual else { return false }
        guard unfinished.first == .escape, unfinished.count <= 2 else { return true }
        let start = Array((unfinished + inputs).prefix(3))
        if start.count < 3 { return start[1].opensSequence && (!held.isEmpty || pasted != nil) }
        // After a pause, a typed key is as likely, so only what terminals send counts.
        let isPrompt = unfinished.count == 2 && held.isEmpty && pause <= Self.maxGap.typed
        return isPrompt || Key.isUsualSequence(start)
    }

    /// Removes the complete keys from the start of `inputs`, and returns them.
    private mutating func takeKeys(from inputs: inout Inputs) -> [Key] {
        var keys: [Key] = []
        while let count = Self.countOfFirst(in: inputs, isPasted: pasted != nil) {
            let first = inputs.prefix(count)
            inputs = inputs.dropFirst(count)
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
        return keys
    }

    /// Returns true if `inputs`, which follow a `pause`, were typed rather than pasted, although
    /// the paste's end marker is missing.
    ///
    /// Pasted text arrives in large chunks. A single key after a pause was pressed by a person,
    /// perhaps repeatedly because nothing happened.
    private func isPasteOver(before inputs: Inputs, after pause: Duration) -> Bool {
        if pasted == nil || pause > Paste.maxGap { return true }
        return pause > Paste.typingGap && !inputs.elementsEqual(Paste.end)
            && (inputs.count == 1 || Self.countOfFirst(in: inputs) == inputs.count)
    }

    private mutating func endPaste() -> [Key] {
        defer { pasted = nil }
        return pasted.map { [.paste(String($0))] } ?? []
    }

    /// Returns the length of the first key or report in `inputs`; nil if there is none or it is
    /// incomplete.
    ///
    /// A sequence is Esc, `[` or `O`, and everything up to a letter. Whether curses recognizes the
    /// start of a mouse report depends on the terminfo entry.
    private static func countOfFirst(in inputs: Inputs, isPasted: Bool = false) -> Int? {
        guard let first = inputs.first else { return nil }
        let rest = inputs.dropFirst()
        if first == .mouse {
            if rest.isEmpty { return nil }
            let numbers = rest.prefix(while: \.isPartOfReport)
            // The older format has three arbitrary characters.
            let count = numbers.isEmpty ? 3 : numbers.count + 1
            return rest.count < count ? nil : 1 + count
        }
        guard first == .escape else { return 1 }
        guard let second = rest.first else { return nil }
        if second.opensSequence {
            let count = 2 + rest.dropFirst().prefix(while: \.isPartOfSequence).count
            guard count < inputs.count else { return nil }
            // A character that cannot be in a sequence ends it early.
            return inputs[inputs.startIndex + count].endsSequence ? count + 1 : count
        }
        if isPasted || second == .mouse { return 1 }
        guard second == .escape else { return 2 }
        // Some terminals send Alt and an arrow as Esc and the arrow's sequence.
        guard rest.dropFirst().first?.opensSequence == true else { return 1 }
        guard let count = countOfFirst(in: rest) else { return 1 }
        let key = Key.key(for: rest.prefix(count))
        return [.left, .right, .up, .down].contains(key) ? 1 + count : 1
    }
}

extension CursesScreen.Input {
    fileprivate static let escape = character("\u{1b}")

    /// The character; nil for a named key.
    var scalar: Unicode.Scalar? { if case .character(let scalar) = self { scalar } else { nil } }

    fileprivate var opensSequence: Bool { self == .character("[") || self == .character("O") }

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
        guard rest.first?.opensSequence == true else { return key(for: rest)?.withAlt }
        let sequence = String(String.UnicodeScalarView(rest.compactMap(\.scalar)))
        return sequences[sequence] ?? overriddenSequences[sequence]
    }

    /// The key with Alt held down; nil if that has no meaning.
    private var withAlt: Key? {
        switch self {
        case .character(let character): .alt(character)
        case .left: .alt("b")
        case .right: .alt("f")
        case .backspace: .control("w")
        default: nil
        }
    }

    /// Returns true if three inputs are a sequence that terminals send, or the start of one.
    fileprivate static func isUsualSequence(_ start: [CursesScreen.Input]) -> Bool {
        guard start[1].opensSequence else { return false }
        return switch start[2] {
        // `O` is missing, because it is a key that people repeat.
        case .character("0"..."<"), .character("A"..."N"), .character("P"..."Z"): true
        default: key(for: start[...]) != nil
        }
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

    /// The sequences that curses must not decode, because terminfo entries disagree about them.
    static let overriddenSequences: [String: Key] = [
        // The arrows with Alt, Control and Meta, which move by words.
        "[1;3D": .alt("b"), "[1;5D": .alt("b"), "[1;9D": .alt("b"),
        "[1;3C": .alt("f"), "[1;5C": .alt("f"), "[1;9C": .alt("f"),
        // The numeric keypad in application mode, which curses switches on.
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
