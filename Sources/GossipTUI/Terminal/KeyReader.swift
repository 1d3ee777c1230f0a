/// Turns input from curses into keys, for `Terminal`. One key may consist of several inputs, such
/// as `Esc [ A` for the up arrow, and these may arrive in pieces. So may mouse reports and pastes.
///
/// The difficulty is that Esc is a key, the prefix of Alt keys, and the start of escape sequences.
/// Only the timing tells them apart:
///
///     input                       keys
///     Esc q, together             Alt-q
///     Esc, and later q            Esc, q
///     Esc, and 75 ms later [A     Up
///     Esc, and 400 ms later [A    Esc, Up
///
/// A lone Esc is *held*, and not yet reported, for 150 ms, because a slow connection may bring the
/// rest of a sequence later. After that, Esc is *released* as a key. If the rest of a sequence
/// still arrives within `maxGap`, it is read as its key, and not as letters that run commands.
struct KeyReader {
    private typealias Inputs = ArraySlice<CursesScreen.Input>

    /// The longest pause within one key or mouse report.
    private static let maxGap = Duration.milliseconds(500)
    /// The longest pause after `Esc [` or `Esc O` within which the next input is taken for part of
    /// the sequence, whatever it is. After a longer pause, a person may have typed that input.
    private static let maxBurstGap = Duration.milliseconds(50)
    /// The time for which Esc is held back, after the 25 ms that curses waits.
    private static let holdTime = Duration.milliseconds(125)

    /// The inputs of an incomplete key or mouse report.
    private var unfinished: [CursesScreen.Input] = []
    /// The time at which the latest input arrived.
    private var lastArrival: ContinuousClock.Instant?
    /// The keys that `unfinished` stands for unless it continues: Esc, and perhaps `[` or `O`. They
    /// are released at the `deadline`, or as soon as unrelated input arrives.
    private var held: [Key] = []
    /// The text so far while a paste is in progress; otherwise nil.
    private var pasted: String.UnicodeScalarView?

    private var isPasting: Bool { pasted != nil }

    /// The time at which `keys(in:at:)` must be called even without input; nil if no key is held.
    var deadline: ContinuousClock.Instant? {
        held.isEmpty ? nil : lastArrival?.advanced(by: Self.holdTime)
    }

    /// Returns the keys that `inputs`, which arrived at `now`, complete.
    ///
    /// Unknown keys are dropped with their whole escape sequence: read as Esc and letters, they
    /// would trigger actions.
    mutating func keys(in inputs: [CursesScreen.Input], at now: ContinuousClock.Instant) -> [Key] {
        guard !inputs.isEmpty else { return releaseHeldKeys(ifDueAt: now) }

        let pause = lastArrival.map { now - $0 } ?? .zero
        var keys: [Key] = []

        // 1. If the input continues the unfinished key, the held keys were only its start, and are
        // dropped. Otherwise a person has typed them, and they are released.
        var continuesHeldEscape = false
        if isContinued(by: inputs, after: pause) {
            continuesHeldEscape = held == [.escape]
        } else {
            keys = held
            unfinished = []
        }
        held = []

        // 2. Decode all complete keys, and keep the rest for the next call.
        var rest = (unfinished + inputs)[...]
        if isPasteAbandoned(before: rest, after: pause) { keys += endPaste() }
        keys += takeKeys(from: &rest)
        unfinished = Array(rest)
        lastArrival = now

        // 3. Hold the rest if a person may have typed it: a lone Esc, or an Esc that was followed
        // later by a lone `[` or `O`.
        let mayBeTyped = unfinished == [.escape] || (continuesHeldEscape && inputs.count == 1)
        if !isPasting, mayBeTyped {
            held = unfinished.compactMap { Key.key(for: [$0]) }
        }
        return keys
    }

    // MARK: Held keys

    private mutating func releaseHeldKeys(ifDueAt now: ContinuousClock.Instant) -> [Key] {
        guard let deadline, now >= deadline else { return [] }

        // A lone Esc stays in `unfinished`, because the rest of its sequence may still arrive. Esc
        // with `[` or `O` now counts as two typed keys, which nothing continues.
        let released = held
        held = []
        if released.count > 1 { unfinished = [] }
        return released
    }

    /// Returns true if `inputs`, which follow a `pause`, belong to the unfinished key.
    private func isContinued(by inputs: [CursesScreen.Input], after pause: Duration) -> Bool {
        guard pause <= Self.maxGap else { return false }

        // Only Esc, `Esc [` and `Esc O` may also be keys that a person has typed. Any other
        // unfinished input comes from the terminal, which will complete it.
        let isAmbiguous = unfinished.first == .escape && unfinished.count <= 2
        guard isAmbiguous else { return true }

        // Esc and a single new input. They belong together if that input is `[` or `O`, and Esc has
        // not been released yet. Within a paste, Esc is neither held nor released.
        let start = Array((unfinished + inputs).prefix(3))
        if start.count < 3 {
            let isEscapeUnreleased = !held.isEmpty || isPasting
            return start[1].opensSequence && isEscapeUnreleased
        }

        // `Esc [` or `Esc O` that is not held has arrived in one piece, from the terminal. Any
        // input that follows it at once continues it.
        let hasOpenerFromTerminal = unfinished.count == 2 && held.isEmpty
        if hasOpenerFromTerminal && pause <= Self.maxBurstGap { return true }

        // Otherwise a person may be typing, so accept only sequences that terminals usually send.
        return Key.isUsualSequence(start)
    }

    // MARK: Complete keys and pastes

    /// Removes the complete keys from the start of `inputs`, and returns them. Between the markers
    /// of a paste, they are added to its text instead.
    private mutating func takeKeys(from inputs: inout Inputs) -> [Key] {
        var keys: [Key] = []
        while let length = Self.lengthOfFirstKey(in: inputs, isPasted: isPasting) {
            let first = inputs.prefix(length)
            inputs = inputs.dropFirst(length)

            if first.elementsEqual(Paste.start) {
                if !isPasting { pasted = String.UnicodeScalarView() }
            } else if first.elementsEqual(Paste.end) {
                keys += endPaste()
            } else if isPasting {
                pasted?.append(contentsOf: first.compactMap(\.scalar))
            } else if let key = Key.key(for: first) {
                keys.append(key)
            }
        }
        return keys
    }

    /// Returns true if a paste is in progress whose end marker seems to be lost, because `inputs`,
    /// which follow a `pause`, look typed. Without this test, that paste would swallow all keys.
    ///
    /// Pasted text arrives in large chunks. A single key after a pause was pressed by a person.
    private func isPasteAbandoned(before inputs: Inputs, after pause: Duration) -> Bool {
        guard isPasting else { return false }
        if pause > Paste.maxGap { return true }
        guard pause > Paste.typingGap, !inputs.elementsEqual(Paste.end) else { return false }

        let isSingleKey = inputs.count == 1 || Self.lengthOfFirstKey(in: inputs) == inputs.count
        return isSingleKey
    }

    /// Ends the paste in progress, if there is one, and returns its text as a single key.
    private mutating func endPaste() -> [Key] {
        defer { pasted = nil }
        return pasted.map { [.paste(String($0))] } ?? []
    }

    // MARK: Where a key ends

    /// Returns the number of inputs in the first key or mouse report; nil if there is none or it is
    /// incomplete.
    ///
    /// A mouse report begins with `.mouse` or with an ordinary escape sequence, depending on
    /// whether the terminfo entry lets curses recognize its start.
    private static func lengthOfFirstKey(in inputs: Inputs, isPasted: Bool = false) -> Int? {
        guard let first = inputs.first else { return nil }
        if first == .mouse { return lengthOfMouseReport(in: inputs) }
        guard first == .escape else { return 1 }

        // The input after Esc decides whether this is a sequence, an Alt key or Esc alone.
        let afterEscape = inputs.dropFirst()
        guard let second = afterEscape.first else { return nil }
        if second.opensSequence { return lengthOfSequence(in: inputs) }
        // Pasted text has no Alt keys, and a mouse report cannot be part of one.
        if isPasted || second == .mouse { return 1 }
        let isAltKey = second != .escape
        if isAltKey { return 2 }

        // Esc follows Esc. Some terminals send Alt and an arrow as Esc and the arrow's sequence.
        // Otherwise the first Esc is a key of its own.
        guard let arrowLength = lengthOfArrow(in: afterEscape) else { return 1 }
        return 1 + arrowLength
    }

    /// Returns the length of the report in `inputs`, which begin with `.mouse`; nil if it is
    /// incomplete.
    private static func lengthOfMouseReport(in inputs: Inputs) -> Int? {
        let body = inputs.dropFirst()
        if body.isEmpty { return nil }

        // The body has numbers and a final letter, as in `0;12;3M`. In the older X10 format, it is
        // one character each for the button, the column and the row.
        let olderBodyLength = 3
        let numbers = body.prefix(while: \.isPartOfReport)
        let bodyLength = numbers.isEmpty ? olderBodyLength : numbers.count + 1
        return body.count < bodyLength ? nil : 1 + bodyLength
    }

    /// Returns the length of the escape sequence with which `inputs` begin; nil if it is
    /// incomplete. A sequence is Esc, `[` or `O`, parameters and a final character: `Esc [ 1;5 C`.
    private static func lengthOfSequence(in inputs: Inputs) -> Int? {
        let openingLength = 2
        let parameters = inputs.dropFirst(openingLength).prefix(while: \.isPartOfSequence)
        let lengthWithoutFinal = openingLength + parameters.count
        guard let final = inputs.dropFirst(lengthWithoutFinal).first else { return nil }

        // An input that cannot end a sequence breaks it off, and belongs to the next key.
        return final.endsSequence ? lengthWithoutFinal + 1 : lengthWithoutFinal
    }

    /// Returns the length of the sequence of an arrow key in `inputs`, which begin with Esc; nil
    /// unless they begin with all of such a sequence.
    private static func lengthOfArrow(in inputs: Inputs) -> Int? {
        guard let second = inputs.dropFirst().first, second.opensSequence,
            let length = lengthOfSequence(in: inputs)
        else { return nil }

        let key = Key.key(for: inputs.prefix(length))
        return [.left, .right, .up, .down].contains(key) ? length : nil
    }
}
