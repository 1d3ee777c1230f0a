/// Finding where the first key ends in a row of inputs from curses. Unlike the rest of `KeyReader`,
/// this does not depend on timing.
///
///     inputs                length of the first key
///     q w                   1
///     Esc q                 2, for Alt-q
///     Esc [ 1 ; 5 C q       6, for an escape sequence
///     Esc [ 1               nil, because the sequence is incomplete
extension KeyReader {
    /// Returns the number of inputs in the first key or mouse report; nil if there is none or it is
    /// incomplete.
    ///
    /// A mouse report begins with `.mouse` or with an ordinary escape sequence, depending on
    /// whether the terminfo entry lets curses recognize its start.
    static func lengthOfFirstKey(in inputs: Inputs, isPasted: Bool = false) -> Int? {
        guard let first = inputs.first else { return nil }
        if first == .mouse { return lengthOfMouseReport(in: inputs) }
        guard first == .escape else { return 1 }

        // The input after Esc decides whether this is a sequence, an Alt key or Esc alone.
        let afterEscape = inputs.dropFirst()
        guard let second = afterEscape.first else { return nil }
        if second.opensSequence { return lengthOfSequence(in: inputs) }
        // Esc stands alone in pasted text, which has no Alt keys, and before a mouse report.
        if isPasted || second == .mouse { return 1 }
        if let string = ControlString(startOf: inputs) { return string.length }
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
        let numbers = body.prefix(while: \.isPartOfMouseReport)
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

        let key = Key.decode(inputs.prefix(length))
        return [.left, .right, .up, .down].contains(key) ? length : nil
    }
}
