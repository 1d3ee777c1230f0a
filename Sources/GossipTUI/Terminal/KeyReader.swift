/// Turns input from curses into keys, for `Terminal`. One key may consist of several inputs, such
/// as `Esc [ A` for the up arrow, and these may arrive in pieces. So may mouse reports and pastes.
///
/// The difficulty is that Esc is a key, the prefix of Alt keys, and the start of escape sequences.
/// Only the timing tells them apart. In a sequence, Esc is followed by an *opener*: `[` or `O`.
///
/// A lone Esc is *held* for `holdTime`, because a slow connection may bring the rest of a sequence
/// later. Then it is *released*: reported as a key. If the rest still arrives in one piece within
/// `maxGap`, it is read as the sequence's key, and not as letters that would run commands.
///
///     input (pauses in ms)    keys       why
///     Esc q                   Alt-q      they arrive together
///     Esc (75) q              Esc q      q is no opener
///     Esc (75) [ A            Up         the rest arrives while Esc is held
///     Esc (400) [ A           Esc Up     the rest arrives after Esc was released
///     Esc (400) [             Esc [      a lone opener after the release was typed
///     Esc (75) [ (75) q       Esc [ q    they arrive one by one, and form no usual sequence
///     Esc [ (75) q            q          `Esc [` began a sequence, which broke off and is dropped
///
/// A `ControlString` is dropped up to its terminator, or until the user types again:
///
///     Esc P (75) q            Alt-P q    an Alt key is reported at once
///     Esc P (75) >|tmux 3     Alt-P      the rest of a reply follows after all
///     Esc ] 11;rgb (200) q    q          a single key after a pause was typed
struct KeyReader {
    typealias Inputs = ArraySlice<CursesScreen.Input>

    /// The kinds of input that may wait in `unfinished` for more. A held state changes like this:
    ///
    ///     heldEscape ──holdTime passes──▶ releasedEscape
    ///         │ a lone opener arrives
    ///         ▼
    ///     heldOpener ──holdTime passes──▶ empty
    ///
    /// After any other input, the complete keys are decoded, and `classify` names what is left.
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
        /// The opening of a control string, which has been reported as an Alt key.
        case releasedStringOpening
        /// That opening and a few characters, which are keys unless the string continues soon.
        case heldString
        /// The start of a control string, which only a terminal sends.
        case string
    }

    /// The longest pause within one key or mouse report.
    private static let maxGap = Duration.milliseconds(500)
    /// The longest pause after a `terminalOpener` within which any input continues the sequence.
    private static let maxBurstGap = Duration.milliseconds(50)
    /// The time for which Esc is held back, after the 25 ms that curses waits.
    private static let holdTime = Duration.milliseconds(125)

    /// The number of inputs that are kept from the start of a long control string.
    private static let keptStringLength = 32

    /// The inputs of an incomplete key or mouse report.
    private var unfinished: [CursesScreen.Input] = []
    private var state = State.empty
    /// The time at which curses handed over the latest input.
    private var lastArrival: ContinuousClock.Instant?
    /// The text so far while a paste is in progress; otherwise nil.
    private var pasted: String.UnicodeScalarView?
    /// True if the paste in progress began with an 8-bit control. Only then does one end it,
    /// because terminals remove Esc from pasted text, but not always these controls.
    private var isPasteEightBit = false

    private var isHolding: Bool { [.heldEscape, .heldOpener, .heldString].contains(state) }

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

        // A person can type an opener too, so a lone one is held together with Esc.
        if continuesKey, state == .heldEscape, Self.isLoneOpener(inputs) {
            unfinished += inputs
            state = .heldOpener
            return []
        }

        // Unrelated input ends the unfinished key, which is released if held, or else dropped.
        var keys: [Key] = []
        if !continuesKey {
            keys = heldKeys
            unfinished = []
        }

        // Decode all complete keys, and keep the rest for the next call.
        let hasReportedOpening =
            continuesKey && [.releasedStringOpening, .heldString].contains(state)
        var rest = (unfinished + inputs)[...]
        if isPasteAbandoned(before: rest, after: pause) { keys += endPaste() }
        keys += takeKeys(from: &rest)
        unfinished = Array(rest)
        state = classify(unfinished)

        let isNewOpening = !hasReportedOpening || rest.startIndex > 0
        if state == .releasedStringOpening || state == .heldString, isNewOpening,
            let altKey = Key.decode(rest.prefix(ControlString.openingLength))
        {
            keys.append(altKey)
        }

        // A string may be megabytes long. Its start and its last input tell all that matters.
        if state == .string, unfinished.count > Self.keptStringLength {
            unfinished.removeSubrange(Self.keptStringLength..<unfinished.count - 1)
        }
        return keys
    }

    /// Returns the state for the inputs that are left over after the complete keys.
    private func classify(_ leftover: [CursesScreen.Input]) -> State {
        if leftover.isEmpty { return .empty }
        if leftover == [.escape] { return isPasting ? .pastedEscape : .heldEscape }

        if let string = ControlString(startOf: leftover[...]) {
            if string.isEightBit { return .string }
            if string.body.isEmpty { return .releasedStringOpening }
            return string.mayBeTyped ? .heldString : .string
        }

        // After Esc, any input but an opener would have completed a key.
        let isEscapeAndOpener = leftover.count == 2 && leftover.first == .escape
        return isEscapeAndOpener ? .terminalOpener : .sequence
    }

    // MARK: Held keys

    /// The held inputs, each read as a key of its own.
    private var heldKeys: [Key] {
        guard isHolding else { return [] }
        let reportedCount = state == .heldString ? ControlString.openingLength : 0
        return unfinished.dropFirst(reportedCount).compactMap(Key.decode(single:))
    }

    private mutating func releaseHeldKeys(ifDueAt now: ContinuousClock.Instant) -> [Key] {
        guard let deadline, now >= deadline else { return [] }

        let released = heldKeys
        if state == .heldEscape {
            // Esc stays in `unfinished`, because the rest of its sequence may still arrive.
            state = .releasedEscape
        } else if state == .heldString {
            unfinished = Array(unfinished.prefix(ControlString.openingLength))
            state = .releasedStringOpening
        } else {
            // Esc and the opener count as two typed keys, so nothing is left to wait for.
            unfinished = []
            state = .empty
        }
        return released
    }

    // MARK: Typed keys, or the rest of a sequence?

    /// Returns true if `inputs`, which follow a `pause`, belong to the unfinished key.
    private func isContinued(by inputs: [CursesScreen.Input], after pause: Duration) -> Bool {
        // Nobody types a terminator, so it shows a reply even after a long pause.
        let string = isPasting ? nil : ControlString(startOf: (unfinished + inputs)[...])
        let hasBody = string?.body.isEmpty == false
        if hasBody, string?.isTerminated == true, pause <= Paste.maxGap { return true }
        guard pause <= Self.maxGap else { return false }

        let isPieceOfReply = inputs.count > 1 && string?.beginsLikeReply == true
        switch state {
        case .empty, .sequence: return true
        case .heldEscape, .pastedEscape:
            return Self.isLoneOpener(inputs) || isPieceOfReply || looksLikeSequence(with: inputs)
        case .releasedEscape: return isPieceOfReply || looksLikeSequence(with: inputs)
        case .heldOpener: return string?.beginsLikeReply ?? looksLikeSequence(with: inputs)
        case .releasedStringOpening: return isPieceOfReply || (hasBody && pause <= Self.maxBurstGap)
        case .heldString: return pause <= Self.maxBurstGap || inputs.count > 1
        case .string:
            // As in a paste, text arrives in chunks, and a single key after a pause was typed. So
            // was a line with Enter.
            let isSingleKey = inputs.count == 1 || inputs.first == .escape
            let looksTyped = isSingleKey || inputs.contains(.character("\r"))
            return pause <= Paste.typingGap || !looksTyped
        case .terminalOpener: return pause <= Self.maxBurstGap || looksLikeSequence(with: inputs)
        }
    }

    /// Returns true if the unfinished key and `inputs` together begin as a terminal's sequences do.
    /// `Esc [ A` and `Esc [ 1` do. `Esc [ q` is taken for typing, and `Esc [` is too short to tell.
    private func looksLikeSequence(with inputs: [CursesScreen.Input]) -> Bool {
        let afterEscape = Array((unfinished + inputs).dropFirst())
        guard afterEscape.count >= 2 else { return false }

        // Replies such as `Esc [ ?62;4c` begin with a character that a person may type too.
        let isPrivateReply = afterEscape[0] == .character("[") && afterEscape[1].isPartOfSequence
        if isPrivateReply, inputs.count > 1 { return true }
        return Key.isUsualSequence(opener: afterEscape[0], next: afterEscape[1])
    }

    private static func isLoneOpener(_ inputs: [CursesScreen.Input]) -> Bool {
        inputs.count == 1 && (inputs[0].opensSequence || inputs[0].opensString)
    }

    // MARK: Complete keys and pastes

    private var isPasting: Bool { pasted != nil }

    /// Removes the complete keys from the start of `inputs`, and returns them. Between the markers
    /// of a paste, they are added to its text instead.
    private mutating func takeKeys(from inputs: inout Inputs) -> [Key] {
        var keys: [Key] = []
        while let length = Self.lengthOfFirstKey(in: inputs, isPasted: isPasting) {
            let raw = inputs.prefix(length)
            let first = withSevenBitOpening(raw)
            inputs = inputs.dropFirst(length)

            if first.elementsEqual(Paste.startMarker) {
                guard !isPasting else { continue }
                pasted = String.UnicodeScalarView()
                isPasteEightBit = raw.first != .escape
            } else if first.elementsEqual(Paste.endMarker) {
                keys += endPaste()
            } else if isPasting {
                pasted?.append(contentsOf: raw.compactMap(\.scalar))
            } else if let key = Key.decode(first) {
                keys.append(key)
            }
        }
        return keys
    }

    /// Returns `inputs` with Esc and an opener in place of an 8-bit control that begins a sequence.
    private func withSevenBitOpening(_ inputs: Inputs) -> Inputs {
        let isPlainText = isPasting && !isPasteEightBit
        guard !isPlainText, let opening = inputs.first?.sevenBitOpening else { return inputs }
        return Inputs(opening + Array(inputs.dropFirst()))
    }

    /// Returns true if a paste is in progress whose end marker seems to be lost: the `pause` before
    /// `inputs` is too long, or they look typed. Without this test, that paste would swallow all
    /// keys.
    private func isPasteAbandoned(before inputs: Inputs, after pause: Duration) -> Bool {
        guard isPasting else { return false }
        if pause > Paste.maxGap { return true }
        guard pause > Paste.typingGap else { return false }

        // Pasted text usually arrives in large chunks, so a single key after a pause counts as
        // typed, unless it is the end marker itself.
        let isSingleKey = inputs.count == 1 || Self.lengthOfFirstKey(in: inputs) == inputs.count
        return isSingleKey && !withSevenBitOpening(inputs).elementsEqual(Paste.endMarker)
    }

    /// Ends the paste in progress, if there is one, and returns its text as a single key.
    private mutating func endPaste() -> [Key] {
        defer { pasted = nil }
        return pasted.map { [.paste(String($0))] } ?? []
    }

    // MARK: The end of the first key

    // Unlike the rest of this type, finding where a key ends does not depend on timing.
    //
    //     inputs                length of the first key
    //     q w                   1
    //     Esc q                 2, for Alt-q
    //     Esc [ 1 ; 5 C q       6, for an escape sequence
    //     Esc [ 1               nil, because the sequence is incomplete

    /// Returns the number of inputs in the first key or mouse report; nil if there is none or it is
    /// incomplete.
    private static func lengthOfFirstKey(in inputs: Inputs, isPasted: Bool = false) -> Int? {
        guard let first = inputs.first else { return nil }
        if first.sevenBitOpening != nil { return lengthOfSequence(in: inputs) }
        if !isPasted, let string = ControlString(startOf: inputs) { return string.length }
        guard first == .escape else { return 1 }

        // The input after Esc decides whether this is a sequence, an Alt key or Esc alone.
        let afterEscape = inputs.dropFirst()
        guard let second = afterEscape.first else { return nil }
        if second.opensSequence { return lengthOfSequence(in: inputs) }
        // Esc stands alone in pasted text, which has no Alt keys, and before an 8-bit opening.
        if isPasted || second.sevenBitOpening != nil || second.opensEightBitString { return 1 }
        let isAltKey = second != .escape
        if isAltKey { return 2 }

        // Esc follows Esc. Some terminals send Alt and an arrow as Esc and the arrow's sequence.
        // Otherwise the first Esc is a key of its own.
        guard let arrowLength = lengthOfArrow(in: afterEscape) else { return 1 }
        return 1 + arrowLength
    }

    /// Returns the length of the escape sequence with which `inputs` begin; nil if it is
    /// incomplete. A sequence is Esc, `[` or `O`, parameters and a final character: `Esc [ 1;5 C`.
    private static func lengthOfSequence(in inputs: Inputs) -> Int? {
        let openingLength = inputs.first == .escape ? 2 : 1
        let parameters = inputs.dropFirst(openingLength).prefix(while: \.isPartOfSequence)
        let lengthWithoutFinal = openingLength + parameters.count
        guard let final = inputs.dropFirst(lengthWithoutFinal).first else { return nil }

        // An input that cannot end a sequence breaks it off, and belongs to the next key.
        guard final.endsSequence else { return lengthWithoutFinal }
        let length = lengthWithoutFinal + 1

        let isOlderMouseReport = Mouse.olderReportStarts.contains(Array(inputs.prefix(length)))
        guard isOlderMouseReport else { return length }
        return lengthOfOlderMouseBody(in: inputs.dropFirst(length)).map { length + $0 }
    }

    /// Returns the number of `inputs` that complete a mouse report in the X10 format; nil if more
    /// must follow. The next report or a special key breaks it off.
    private static func lengthOfOlderMouseBody(in inputs: Inputs) -> Int? {
        let body = inputs.prefix(Mouse.olderReportBodyLength).prefix(while: \.mayBePayload)
        let isOver = body.count == Mouse.olderReportBodyLength || body.count < inputs.count
        return isOver ? body.count : nil
    }

    /// Returns the length of the sequence of an arrow key in `inputs`, which begin with Esc; nil
    /// unless they begin with all of such a sequence.
    private static func lengthOfArrow(in inputs: Inputs) -> Int? {
        guard let second = inputs.dropFirst().first, second.opensSequence,
            let length = lengthOfSequence(in: inputs)
        else { return nil }

        let key = Key.decode(inputs.prefix(length))
        return [.left, .right, .up, .down].contains(key) ? length : nil
    }
}
