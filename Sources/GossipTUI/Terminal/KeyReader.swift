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
/// A lone Esc is *held* for `holdTime`, because a slow connection may bring the rest of a sequence
/// later. Then it is *released*: reported as a key. If the rest still arrives within `maxGap`, it
/// is read as the sequence's key, and not as letters that would run commands.
///
/// An *opener* is the `[` or `O` that follows Esc in a sequence. A person can type those too, so an
/// opener that arrives alone after a held Esc is held with it.
struct KeyReader {
    typealias Inputs = ArraySlice<CursesScreen.Input>

    /// The longest pause within one key or mouse report.
    private static let maxGap = Duration.milliseconds(500)
    /// The longest pause after Esc and an opener that does not suggest a person typing.
    private static let maxBurstGap = Duration.milliseconds(50)
    /// The time for which Esc is held back, after the 25 ms that curses waits.
    private static let holdTime = Duration.milliseconds(125)

    /// The inputs of an incomplete key or mouse report.
    private var unfinished: [CursesScreen.Input] = []
    /// The time at which curses handed over the latest input.
    private var lastArrival: ContinuousClock.Instant?
    /// True while `unfinished` is held. Nothing is held during a paste.
    private var isHolding = false
    /// The text so far while a paste is in progress; otherwise nil.
    private var pasted: String.UnicodeScalarView?

    private var isPasting: Bool { pasted != nil }
    private var hasLoneEscape: Bool { unfinished == [.escape] }
    /// True if `unfinished` is Esc and an opener. After Esc, any other input completes a key.
    private var hasEscapeAndOpener: Bool { unfinished.count == 2 && unfinished.first == .escape }

    /// The time at which `keys(in:at:)` must be called even without input; nil if no key is held.
    var deadline: ContinuousClock.Instant? {
        isHolding ? lastArrival?.advanced(by: Self.holdTime) : nil
    }

    /// Returns the keys that `inputs`, which arrived at `now`, complete.
    ///
    /// Unknown keys are dropped with their whole escape sequence: read as Esc and letters, they
    /// would trigger actions.
    mutating func keys(in inputs: [CursesScreen.Input], at now: ContinuousClock.Instant) -> [Key] {
        guard !inputs.isEmpty else { return releaseHeldKeys(ifDueAt: now) }

        let pause = lastArrival.map { now - $0 } ?? .zero
        let continuesKey = isContinued(by: inputs, after: pause)
        let isOpenerAfterHeldEscape =
            isHolding && hasLoneEscape && continuesKey && Self.isLoneOpener(inputs)

        // 1. Unrelated input ends the unfinished key, which is released if held, or else dropped.
        var keys: [Key] = []
        if !continuesKey {
            keys = heldKeys
            unfinished = []
        }

        // 2. Decode all complete keys, and keep the rest for the next call.
        var rest = (unfinished + inputs)[...]
        if isPasteAbandoned(before: rest, after: pause) { keys += endPaste() }
        keys += takeKeys(from: &rest)
        unfinished = Array(rest)
        lastArrival = now

        // 3. Hold the rest if a person may have typed it.
        let mayBeTyped = hasLoneEscape || isOpenerAfterHeldEscape
        isHolding = mayBeTyped && !isPasting
        return keys
    }

    // MARK: Held keys

    /// The held inputs, each read as a key of its own.
    private var heldKeys: [Key] { isHolding ? unfinished.compactMap(Key.decode(single:)) : [] }

    private mutating func releaseHeldKeys(ifDueAt now: ContinuousClock.Instant) -> [Key] {
        guard let deadline, now >= deadline else { return [] }

        // A lone Esc stays in `unfinished`, because the rest of its sequence may still arrive.
        let released = heldKeys
        if hasEscapeAndOpener { unfinished = [] }
        isHolding = false
        return released
    }

    // MARK: Typed keys, or the rest of a sequence?

    /// Returns true if `inputs`, which follow a `pause`, belong to the unfinished key.
    private func isContinued(by inputs: [CursesScreen.Input], after pause: Duration) -> Bool {
        guard pause <= Self.maxGap else { return false }

        if hasLoneEscape { return continuesEscape(inputs) }
        if hasEscapeAndOpener { return continuesOpener(inputs, after: pause) }

        // Any other unfinished key is a sequence or a mouse report that only a terminal sends.
        return true
    }

    /// Returns true if `inputs` continue a lone Esc.
    private func continuesEscape(_ inputs: [CursesScreen.Input]) -> Bool {
        if inputs.count > 1 { return looksLikeSequence(with: inputs) }

        // Once Esc has been released, a lone opener is just the next typed key.
        let isEscapeReleased = !isHolding && !isPasting
        return Self.isLoneOpener(inputs) && !isEscapeReleased
    }

    /// Returns true if `inputs`, which follow a `pause`, continue Esc and an opener.
    private func continuesOpener(_ inputs: [CursesScreen.Input], after pause: Duration) -> Bool {
        let mayBeTyped = isHolding || pause > Self.maxBurstGap
        if mayBeTyped { return looksLikeSequence(with: inputs) }
        return true
    }

    /// Returns true if the unfinished key and `inputs`, together at least three inputs, begin as a
    /// terminal's sequences do. `Esc [ A` and `Esc [ 1` do, but `Esc [ q` is taken for typing.
    private func looksLikeSequence(with inputs: [CursesScreen.Input]) -> Bool {
        let afterEscape = Array((unfinished + inputs).dropFirst())
        return Key.isUsualSequence(opener: afterEscape[0], next: afterEscape[1])
    }

    private static func isLoneOpener(_ inputs: [CursesScreen.Input]) -> Bool {
        inputs.count == 1 && inputs[0].opensSequence
    }

    // MARK: Complete keys and pastes

    /// Removes the complete keys from the start of `inputs`, and returns them. Between the markers
    /// of a paste, they are added to its text instead.
    private mutating func takeKeys(from inputs: inout Inputs) -> [Key] {
        var keys: [Key] = []
        while let length = Self.lengthOfFirstKey(in: inputs, isPasted: isPasting) {
            let first = inputs.prefix(length)
            inputs = inputs.dropFirst(length)

            if first.elementsEqual(Paste.startMarker) {
                if !isPasting { pasted = String.UnicodeScalarView() }
            } else if first.elementsEqual(Paste.endMarker) {
                keys += endPaste()
            } else if isPasting {
                pasted?.append(contentsOf: first.compactMap(\.scalar))
            } else if let key = Key.decode(first) {
                keys.append(key)
            }
        }
        return keys
    }

    /// Returns true if a paste is in progress whose end marker seems to be lost, because `inputs`,
    /// which follow a `pause`, look typed. Without this test, that paste would swallow all keys.
    private func isPasteAbandoned(before inputs: Inputs, after pause: Duration) -> Bool {
        guard isPasting else { return false }
        if pause > Paste.maxGap { return true }
        guard pause > Paste.typingGap else { return false }

        // Pasted text arrives in large chunks, so a single key after a pause was typed, unless it
        // is the end marker itself.
        let isSingleKey = inputs.count == 1 || Self.lengthOfFirstKey(in: inputs) == inputs.count
        return isSingleKey && !inputs.elementsEqual(Paste.endMarker)
    }

    /// Ends the paste in progress, if there is one, and returns its text as a single key.
    private mutating func endPaste() -> [Key] {
        defer { pasted = nil }
        return pasted.map { [.paste(String($0))] } ?? []
    }
}
