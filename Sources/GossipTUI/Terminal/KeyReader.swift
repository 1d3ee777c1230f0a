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
/// A lone Esc is *held*, and not yet reported, for `holdTime`, because a slow connection may bring
/// the rest of a sequence later. After that, Esc is *released* as a key. If the rest of a sequence
/// still arrives within `maxGap`, it is read as its key, and not as letters that run commands.
///
/// All times count from the moment at which curses hands an input over.
///
/// An *opener* is the `[` or `O` that follows Esc at the start of a sequence.
struct KeyReader {
    typealias Inputs = ArraySlice<CursesScreen.Input>

    /// The longest pause within one key or mouse report.
    private static let maxGap = Duration.milliseconds(500)
    /// The longest pause after Esc and an opener within which the next input is taken for part of
    /// the sequence, whatever it is. After a longer pause, a person may have typed that input.
    private static let maxBurstGap = Duration.milliseconds(50)
    /// The time for which Esc is held back, after the 25 ms that curses waits.
    private static let holdTime = Duration.milliseconds(125)

    /// The states between two reads, which `waiting` derives from `unfinished` and `isHolding`.
    ///
    /// *Held* inputs will be reported as typed keys, unless the rest of a sequence follows.
    /// *Unheld* inputs will not: they are kept only as the possible start of a sequence.
    private enum Waiting {
        /// Esc has arrived alone, less than `holdTime` ago.
        case heldEscape
        /// Esc has arrived alone, and was reported after `holdTime`. Or it has arrived in a paste,
        /// where nothing is held.
        case unheldEscape
        /// Esc and an opener have arrived one by one, so a person may have typed them.
        case heldOpener
        /// Esc and an opener have arrived together, as from a terminal, or in a paste.
        case unheldOpener
        /// Nothing is unfinished, or something that only a terminal sends.
        case other
    }

    /// The inputs of an incomplete key or mouse report.
    private var unfinished: [CursesScreen.Input] = []
    /// The time at which the latest input arrived.
    private var lastArrival: ContinuousClock.Instant?
    /// True while `unfinished` is held: it is Esc, and perhaps an opener, which a person may have
    /// typed. These keys are released at the `deadline`, or as soon as unrelated input arrives.
    private var isHolding = false
    /// The text so far while a paste is in progress; otherwise nil.
    private var pasted: String.UnicodeScalarView?

    private var isPasting: Bool { pasted != nil }
    /// True if `unfinished` is Esc alone.
    private var hasLoneEscape: Bool { unfinished == [.escape] }
    /// True if `unfinished` is Esc and an opener. The second input needs no test: Esc and any other
    /// input, such as Esc q for Alt-q, are decoded at once, and do not stay in `unfinished`.
    private var hasEscapeAndOpener: Bool { unfinished.count == 2 && unfinished.first == .escape }

    private var waiting: Waiting {
        if hasLoneEscape { return isHolding ? .heldEscape : .unheldEscape }
        if hasEscapeAndOpener { return isHolding ? .heldOpener : .unheldOpener }
        return .other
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
        let continuesKey = isContinued(by: inputs, after: pause)
        let isOpenerAfterHeldEscape =
            waiting == .heldEscape && continuesKey && Self.isLoneOpener(inputs)

        // 1. Unrelated input shows that a person has typed the held keys, so release them. An
        // unfinished key that is not held is dropped.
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

        // 3. Hold the rest if a person may have typed it: a lone Esc, or Esc and an opener that
        // have arrived one by one.
        let mayBeTyped = hasLoneEscape || isOpenerAfterHeldEscape
        isHolding = mayBeTyped && !isPasting
        return keys
    }

    // MARK: Held keys

    /// The held inputs, each read as a key of its own.
    private var heldKeys: [Key] { isHolding ? unfinished.compactMap(Key.decode(single:)) : [] }

    private mutating func releaseHeldKeys(ifDueAt now: ContinuousClock.Instant) -> [Key] {
        guard let deadline, now >= deadline else { return [] }

        // A lone Esc stays in `unfinished`, because the rest of its sequence may still arrive. Esc
        // with an opener now counts as two typed keys, which nothing continues.
        let released = heldKeys
        if hasEscapeAndOpener { unfinished = [] }
        isHolding = false
        return released
    }

    // MARK: Typed keys, or the rest of a sequence?

    /// Returns true if `inputs`, which follow a `pause`, belong to the unfinished key.
    private func isContinued(by inputs: [CursesScreen.Input], after pause: Duration) -> Bool {
        guard pause <= Self.maxGap else { return false }

        switch waiting {
        case .heldEscape:
            // A lone opener may be typed or begin a sequence. It joins Esc for now, and both are
            // held (`heldOpener`) until the next input or the `deadline` decides.
            return inputs.count > 1 ? looksLikeSequence(with: inputs) : Self.isLoneOpener(inputs)
        case .unheldEscape:
            if inputs.count > 1 { return looksLikeSequence(with: inputs) }
            // Outside a paste, Esc has been reported already, and a lone opener is the next typed
            // key. In a paste, Esc and the opener may begin the marker that ends the paste.
            return Self.isLoneOpener(inputs) && isPasting
        case .heldOpener: return looksLikeSequence(with: inputs)
        case .unheldOpener: return pause <= Self.maxBurstGap || looksLikeSequence(with: inputs)
        case .other: return true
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
    ///
    /// A paste has two time limits of its own, which are independent of those for keys:
    ///
    /// - After `Paste.maxGap` (2 s), any input ends it.
    /// - After `Paste.typingGap` (100 ms), a single key ends it. Pasted text arrives in large
    ///   chunks, so a person must have pressed that key. The end marker has the form of a single
    ///   key too, but is not typed. It is left to `takeKeys`, which ends the paste normally.
    private func isPasteAbandoned(before inputs: Inputs, after pause: Duration) -> Bool {
        guard isPasting else { return false }
        if pause > Paste.maxGap { return true }
        guard pause > Paste.typingGap, !inputs.elementsEqual(Paste.endMarker) else { return false }

        // A lone Esc has no length yet, but counts as a key here.
        let isSingleKey = inputs.count == 1 || Self.lengthOfFirstKey(in: inputs) == inputs.count
        return isSingleKey
    }

    /// Ends the paste in progress, if there is one, and returns its text as a single key.
    private mutating func endPaste() -> [Key] {
        defer { pasted = nil }
        return pasted.map { [.paste(String($0))] } ?? []
    }
}
