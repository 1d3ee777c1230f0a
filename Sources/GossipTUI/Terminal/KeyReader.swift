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
/// A lone Esc is held back for 150 ms, because a slow connection may bring the rest of a sequence
/// later. If the rest arrives even later, within `maxGap`, it is still read as its key, and not as
/// letters that would run commands.
struct KeyReader {
    private typealias Inputs = ArraySlice<CursesScreen.Input>

    /// The longest pause within one key or mouse report.
    private static let maxGap = Duration.milliseconds(500)
    /// The longest pause within which any input continues `Esc [` or `Esc O`. After a longer pause,
    /// a person may have typed the pieces.
    private static let maxPromptGap = Duration.milliseconds(50)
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

        // 1. If the input does not continue the unfinished key, the held keys were typed.
        if !isContinued(by: inputs, after: pause) {
            keys = takeHeld()
            unfinished = []
        }
        let continuesHeldEscape = takeHeld() == [.escape]

        // 2. Decode all complete keys, and keep the rest for the next call.
        var rest = (unfinished + inputs)[...]
        if isPasteOver(before: rest, after: pause) { keys += endPaste() }
        keys += takeKeys(from: &rest)
        unfinished = Array(rest)
        lastArrival = now

        // 3. Hold a rest that a person may have typed: Esc, or Esc and later `[` or `O`.
        let mayBeTyped = unfinished == [.escape] || (continuesHeldEscape && inputs.count == 1)
        if pasted == nil, mayBeTyped {
            held = unfinished.compactMap { Key.key(for: [$0]) }
        }
        return keys
    }

    // MARK: Held keys

    private mutating func releaseHeldKeys(ifDueAt now: ContinuousClock.Instant) -> [Key] {
        guard let deadline, now >= deadline else { return [] }

        // A lone Esc stays in `unfinished`, because the rest of its sequence may still arrive.
        if held.count > 1 { unfinished = [] }
        return takeHeld()
    }

    private mutating func takeHeld() -> [Key] {
        defer { held = [] }
        return held
    }

    /// Returns true if `inputs`, which follow a `pause`, belong to the unfinished key.
    private func isContinued(by inputs: [CursesScreen.Input], after pause: Duration) -> Bool {
        guard pause <= Self.maxGap else { return false }

        // Only Esc, or Esc and one character, may also be keys that a person has typed.
        let isAmbiguous = unfinished.first == .escape && unfinished.count <= 2
        guard isAmbiguous else { return true }

        // Esc and a single new input: that must be `[` or `O`, and Esc must not be released yet.
        let start = Array((unfinished + inputs).prefix(3))
        if start.count < 3 {
            let isEscapePending = !held.isEmpty || pasted != nil
            return start[1].opensSequence && isEscapePending
        }

        // After a pause, a typed key is as likely, so only what terminals send counts.
        let isPrompt = unfinished.count == 2 && held.isEmpty && pause <= Self.maxPromptGap
        return isPrompt || Key.isUsualSequence(start)
    }

    // MARK: Complete keys and pastes

    /// Removes the complete keys from the start of `inputs`, and returns them. Between the markers
    /// of a paste, they are added to its text instead.
    private mutating func takeKeys(from inputs: inout Inputs) -> [Key] {
        var keys: [Key] = []
        while let length = Self.lengthOfFirstKey(in: inputs, isPasted: pasted != nil) {
            let first = inputs.prefix(length)
            inputs = inputs.dropFirst(length)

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
        if isPasted || second == .mouse { return 1 }
        let isAltKey = second != .escape
        if isAltKey { return 2 }

        // Some terminals send Alt and an arrow as Esc and the arrow's sequence.
        return 1 + (lengthOfArrow(in: afterEscape) ?? 0)
    }

    /// Returns the length of the report in `inputs`, which begin with `.mouse`; nil if it is
    /// incomplete.
    private static func lengthOfMouseReport(in inputs: Inputs) -> Int? {
        let body = inputs.dropFirst()
        if body.isEmpty { return nil }

        // The body has numbers and a letter, as in `0;12;3M`. The older format has three arbitrary
        // characters.
        let numbers = body.prefix(while: \.isPartOfReport)
        let bodyLength = numbers.isEmpty ? 3 : numbers.count + 1
        return body.count < bodyLength ? nil : 1 + bodyLength
    }

    /// Returns the length of the escape sequence with which `inputs` begin; nil if it is
    /// incomplete. A sequence is Esc, `[` or `O`, parameters and a final character: `Esc [ 1;5 C`.
    private static func lengthOfSequence(in inputs: Inputs) -> Int? {
        let parameters = inputs.dropFirst(2).prefix(while: \.isPartOfSequence)
        let finalOffset = 2 + parameters.count
        guard finalOffset < inputs.count else { return nil }

        // A character that cannot be in a sequence ends it early.
        return inputs[inputs.startIndex + finalOffset].endsSequence ? finalOffset + 1 : finalOffset
    }

    /// Returns the length of the sequence of an arrow key in `inputs`, which begin with Esc; nil
    /// unless they begin with all of such a sequence.
    private static func lengthOfArrow(in inputs: Inputs) -> Int? {
        guard inputs.dropFirst().first?.opensSequence == true,
            let length = lengthOfSequence(in: inputs)
        else { return nil }

        let key = Key.key(for: inputs.prefix(length))
        return [.left, .right, .up, .down].contains(key) ? length : nil
    }
}
