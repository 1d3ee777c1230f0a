/// Decoding complete keys, and collecting pasted text.
///
/// The terminal puts pasted text between two escape sequences, `Paste.startMarker` and
/// `Paste.endMarker`. The text between them is collected in `pasted`, and reported as a single key.
extension KeyReader {
    /// True after the start marker of a paste, until the paste ends.
    var isPasting: Bool { pasted != nil }

    /// Removes the complete keys from the start of `inputs`, and returns them. Between the markers
    /// of a paste, they are added to its text instead.
    mutating func takeKeys(from inputs: inout Inputs) -> [Key] {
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

    /// Returns true if a paste is in progress whose end marker seems to be lost: the `pause` before
    /// `inputs` is too long, or they look typed. Without this test, that paste would swallow all
    /// keys.
    func isPasteAbandoned(before inputs: Inputs, after pause: Duration) -> Bool {
        guard isPasting else { return false }
        if pause > Paste.maxGap { return true }
        guard pause > Paste.typingGap else { return false }

        // Pasted text usually arrives in large chunks, so a single key after a pause counts as
        // typed, unless it is the end marker itself.
        let isSingleKey = inputs.count == 1 || Self.lengthOfFirstKey(in: inputs) == inputs.count
        return isSingleKey && !inputs.elementsEqual(Paste.endMarker)
    }

    /// Ends the paste in progress, if there is one, and returns its text as a single key.
    mutating func endPaste() -> [Key] {
        defer { pasted = nil }
        return pasted.map { [.paste(String($0))] } ?? []
    }
}
