/// Finds values and attributes among the tokens that `ListScanner` has made of one line.
///
/// In `graph = {0: [1]}`, the value is the *literal* between the braces.
extension ArraySlice<ListScanner.Token> {
    /// The tokens between the brackets if the line is one value, as in `[…]`, `graph = {…}` or
    /// `array([…])`; nil otherwise, as for `[0] [1]`.
    var collectionLiteralContents: Self? {
        guard let start = startOfLiteral else { return nil }
        let end = self[start...].firstIndex { $0.kind == .closingBracket && $0.depth == 0 }
        guard let end else { return nil }

        let hasSecondValue = self[end...].contains { $0.kind == .openingBracket }
        return hasSecondValue ? nil : self[(start + 1)..<end]
    }

    private var startOfLiteral: Int? {
        // In an assignment such as `graph = {…}`, it is the first bracket after `=`.
        let equalsSign = firstIndex {
            $0.depth == 0 && $0.kind == .relationSymbol && $0.text == "="
        }
        if let equalsSign,
            let bracket = self[equalsSign...].firstIndex(where: { $0.kind == .openingBracket })
        {
            return bracket
        }

        // Otherwise it must begin the line, or follow a constructor: `[…]`, but not `a [b]`.
        guard let bracket = firstIndex(where: { $0.kind == .openingBracket }) else { return nil }
        return bracket == startIndex || beginsWithConstructor ? bracket : nil
    }

    /// True for a line such as Go's `map[…]`, Elixir's `%{…}` or NumPy's `np.array([…])`, whose
    /// first word is `np.array(`.
    private var beginsWithConstructor: Bool {
        let examinedLength = 20
        let name = first?.text.prefix(examinedLength).lowercased() ?? ""
        return name == "map" || name == "%"
            || ["array(", "matrix(", "tensor(", "dict("].contains { name.contains($0) }
    }

    /// The pairs such as `'weight': 3` or `delay=5`.
    var attributes: [NeighborList.Attribute] {
        indices.dropFirst().dropLast().compactMap { index in
            let name = self[index - 1]
            let value = self[index + 1]
            let isPair =
                self[index].kind == .relationSymbol && name.kind == .word && value.kind == .word
            return isPair ? (name.text, value.text) : nil
        }
    }
}
