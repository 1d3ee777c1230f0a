/// Turns input from curses into keys, for `Terminal`. One key may consist of several inputs, such
/// as `Esc [ A` for the up arrow, and these may arrive in pieces. So may mouse reports and pastes.
///
/// The difficulty is that Esc is a key, the prefix of Alt keys, and the start of escape sequences.
/// Only the timing tells them apart:
///
///     input                             keys
///     Esc q, together                   Alt-q
///     Esc, and later q                  Esc, q
///     Esc, and 75 ms later [A           Up
///     Esc, and 400 ms later [A          Esc, Up
///     Esc, and 400 ms later [           Esc, [
///     Esc, [ and q, each 75 ms apart    Esc, [, q
///     Esc [, and 75 ms later q          q
///
/// A lone Esc is *held* for `holdTime`, because a slow connection may bring the rest of a sequence
/// later. Then it is *released*: reported as a key. If the rest still arrives in one piece within
/// `maxGap`, it is read as the sequence's key, and not as letters that would run commands.
///
/// An *opener* is the `[` or `O` that follows Esc in a sequence. A person can type those too, so an
/// opener that arrives alone after a held Esc is held with it.
struct KeyReader {
    typealias Inputs = ArraySlice<CursesScreen.Input>

    /// The kinds of input that may wait in `unfinished` for more.
    private enum State {
        case empty
        /// Esc, which has not been reported yet.
        case heldEscape
        /// Esc, which has been reported as a key.
        case releasedEscape
        /// Esc within pasted text.
        case pastedEscape
        /// Esc and an opener that arrived one by one, so that a person may have typed them.
        case heldOpener
        /// Esc and an opener that arrived together, or within pasted text.
        case terminalOpener
        /// The start of a longer sequence or of a mouse report, which only a terminal sends.
        case sequence
    }

    /// The longest pause within one key or mouse report.
    private static let maxGap = Duration.milliseconds(500)
    /// The longest pause after a `terminalOpener` within which any input continues the sequence.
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

    private var state: State {
        if unfinished.isEmpty { return .empty }
        if unfinished == [.escape] {
            if isPasting { return .pastedEscape }
            return isHolding ? .heldEscape : .releasedEscape
        }

        // After Esc, any input but an opener would have completed a key.
        let isEscapeAndOpener = unfinished.count == 2 && unfinished.first == .escape
        if isEscapeAndOpener { return isHolding ? .heldOpener : .terminalOpener }
        return .sequence
    }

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
        lastArrival = now
        let continuesKey = isContinued(by: inputs, after: pause)

        // A lone opener joins a held Esc, and both stay held.
        if continuesKey, state == .heldEscape, Self.isLoneOpener(inputs) {
            unfinished += inputs
            return []
        }

        // Unrelated input ends the unfinished key, which is released if held, or else dropped.
        var keys: [Key] = []
        if !continuesKey {
            keys = heldKeys
            unfinished = []
        }

        // Decode all complete keys, and keep the rest for the next call.
        var rest = (unfinished + inputs)[...]
        if isPasteAbandoned(before: rest, after: pause) { keys += endPaste() }
        keys += takeKeys(from: &rest)
        unfinished = Array(rest)
        isHolding = unfinished == [.escape] && !isPasting
        return keys
    }

    // MARK: Held keys

    /// The held inputs, each read as a key of its own.
    private var heldKeys: [Key] { isHolding ? unfinished.compactMap(Key.decode(single:)) : [] }

    private mutating func releaseHeldKeys(ifDueAt now: ContinuousClock.Instant) -> [Key] {
        guard let deadline, now >= deadline else { return [] }

        // A lone Esc stays in `unfinished`, because the rest of its sequence may still arrive.
        let released = heldKeys
        if state == .heldOpener { unfinished = [] }
        isHolding = false
        return released
    }

    // MARK: Typed keys, or the rest of a sequence?

    /// Returns true if `inputs`, which follow a `pause`, belong to the unfinished key.
    private func isContinued(by inputs: [CursesScreen.Input], after pause: Duration) -> Bool {
        guard pause <= Self.maxGap else { return false }

        switch state {
        case .empty, .sequence: return true
        case .heldEscape, .pastedEscape:
            return inputs.count == 1 ? inputs[0].opensSequence : looksLikeSequence(with: inputs)
        case .releasedEscape:
            // A single input is just the next typed key, even if it is an opener.
            return inputs.count > 1 && looksLikeSequence(with: inputs)
        case .heldOpener: return looksLikeSequence(with: inputs)
        case .terminalOpener: return pause <= Self.maxBurstGap || looksLikeSequence(with: inputs)
        }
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
