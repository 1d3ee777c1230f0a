import Text

/// A formula in TeX as one line of Unicode: `\frac{\beta}{n^2}` becomes `β/n²`.
///
/// Braces that are no argument may be a placeholder: `n = {nodes}`, `\frac{{messages}}{n}`.
struct TeXConverter {
    /// The formula, with placeholders as in `InlineText`. Unknown commands stay as they are.
    private(set) var text = ""
    /// The remark on the first part that cannot be shown; nil if there is none.
    private(set) var remark: String?

    private static let maxDepth = 16

    private var source: InlineScanner
    private let isQuantity: (String) -> Bool

    init(_ formula: String, isQuantity: @escaping (String) -> Bool) {
        (source, self.isQuantity) = (InlineScanner(formula), isQuantity)
        text = list(depth: 0).trimmed
    }

    /// Returns `text` as an exponent or an index: in small characters if there are such.
    static func formatScript(_ text: String, isSuperscript isRaised: Bool) -> String {
        let small = text.filter { $0 != " " }.map { (isRaised ? raised : lowered)[$0] }
        guard small.contains(nil) else { return String(small.compactMap(\.self)) }
        let isWord = text.count == 1 || !isRaised && text.allSatisfy(\.isLetter)
        return (isRaised ? "^" : "_") + (isWord ? text : "(\(text))")
    }

    private static let raised = Dictionary(
        uniqueKeysWithValues: zip("0123456789+-()ni", "⁰¹²³⁴⁵⁶⁷⁸⁹⁺⁻⁽⁾ⁿⁱ"))
    private static let lowered = Dictionary(uniqueKeysWithValues: zip("0123456789", "₀₁₂₃₄₅₆₇₈₉"))

    // MARK: Reading

    /// Reads up to the end, or within braces to the closing brace.
    private mutating func list(depth: Int) -> String {
        var result = ""
        while !source.isAtEnd, depth == 0 || !source.read("}") {
            let start = source.position
            if let content = source.read(between: "{", "}"), isQuantity(content) {
                result += content.onOneLine.asPlaceholder
                continue
            }
            source.position = start
            let piece = item(after: Array(result.unicodeScalars.suffix(2)), depth: depth)
            if piece != " " || result.unicodeScalars.last != " " { result += piece }
        }
        return result
    }

    /// Reads a character, a group or a command. `previous` is the end of the output so far.
    private mutating func item(after previous: [Unicode.Scalar], depth: Int) -> String {
        guard let scalar = source.currentScalar else { return "" }
        source.position += 1
        guard depth < Self.maxDepth else {
            fail("its nesting")
            return String(scalar)
        }
        switch scalar {
        case "{": return list(depth: depth + 1)
        case "^", "_":
            let script = Self.formatScript(argument(depth: depth), isSuperscript: scalar == "^")
            // Without a space, `x_i y` would look like one index.
            let isOpen = script.unicodeScalars.first == scalar && script.last != ")"
            return script + (isOpen && isBeforeOperand(skippingSpaces: false) ? " " : "")
        case "\\": return command(after: previous, depth: depth)
        default: return scalar.isSpace || scalar == "~" ? " " : String(scalar)
        }
    }

    private mutating func argument(depth: Int) -> String {
        source.position = source.end(from: source.position, while: \.isSpace)
        return item(after: [], depth: depth + 1).trimmed
    }

    /// Returns true if a letter, a digit, a group or a symbol follows, and no operator.
    private func isBeforeOperand(skippingSpaces: Bool) -> Bool {
        let index = source.end(from: source.position) { skippingSpaces && $0.isSpace }
        guard source[index] == "\\" else {
            return source[index].isAlphanumeric || source[index] == "{"
        }
        let name = name(at: index + 1)
        return name != "right" && Self.symbols[name]?.first?.isLetter ?? true
    }

    /// Returns the name of a command: letters, or else one other character.
    private func name(at index: Int) -> String {
        let end = source.end(from: index) { $0.isASCII && $0.properties.isAlphabetic }
        return end > index ? String(scalars: source.scalars[index..<end]) : String(source[index])
    }

    private mutating func fail(_ part: String) {
        remark = remark ?? "the formula is not shown as on GitHub, because of \(part): simplify it"
    }

    // MARK: Commands

    private mutating func command(after previous: [Unicode.Scalar], depth: Int) -> String {
        let name = name(at: source.position)
        source.position = min(source.position + name.unicodeScalars.count, source.scalars.count)
        if let symbol = Self.symbols[name] { return symbol }
        let space = previous.last?.isAlphanumeric == true ? " " : ""
        if let accent = Self.accents[name] { return "\(space)\(accent)(\(argument(depth: depth)))" }
        if Self.functions.contains(name) {
            let isTouching = isBeforeOperand(skippingSpaces: false)
            return space + name + (isTouching ? " " : "")
        }
        switch name {
        case "frac", "dfrac", "tfrac": return fraction(after: previous, depth: depth)
        case "binom": return "C(\(argument(depth: depth)), \(argument(depth: depth)))"
        case "sqrt" where source.currentScalar != "[":
            let root = "√" + Self.operand(argument(depth: depth))
            return root + (isBeforeOperand(skippingSpaces: false) ? " " : "")
        case "text", "textrm", "textit", "textbf", "texttt", "mbox", "mathrm", "mathit", "mathbf",
            "mathsf", "mathtt", "mathcal", "mathbb", "boldsymbol", "operatorname":
            return item(after: previous, depth: depth + 1)
        case "left", "right":
            _ = source.read(".")
            return ""
        case "big", "Big", "bigl", "bigr", "Bigl", "Bigr", "displaystyle", "limits", "!": return ""
        case ",", ";", ":", " ", "\n", "quad", "qquad": return " "
        case "{", "}", "%", "$", "&", "#", "_": return name
        default:
            fail("'\\\(name.prefix(30))'")
            var text = "\\" + name
            while source.currentScalar == "{" { text += "{\(argument(depth: depth))}" }
            return text
        }
    }

    /// Reads a fraction, and returns it with the parentheses that it needs in one line.
    private mutating func fraction(after previous: [Unicode.Scalar], depth: Int) -> String {
        let (top, bottom) = (argument(depth: depth), argument(depth: depth))
        var level = 0
        let isSum = top.enumerated().contains { index, character in
            level += character == "(" ? 1 : character == ")" ? -1 : 0
            return level == 0 && index > 0 && "+-±/ ".contains(character)
        }
        let text = (isSum ? Self.operand(top) : top) + "/" + Self.operand(bottom)
        let following = source[source.end(from: source.position, while: \.isSpace)]
        let previous = previous.last { $0 != " " } ?? " "
        let isFactor =
            previous.isAlphanumeric || "/)\0".unicodeScalars.contains(previous)
            || "(^/!".unicodeScalars.contains(following) || isBeforeOperand(skippingSpaces: true)
        return isFactor ? "(\(text))" : text
    }

    /// Returns `text` in parentheses, unless it is a number, a symbol, a word or a placeholder.
    private static func operand(_ text: String) -> String {
        let base = text.filter { !raised.values.contains($0) && !lowered.values.contains($0) }
        let isWord = base.allSatisfy(\.isLetter) && (base.count > 3 || base.first == "d")
        let isPlaceholder = text.split(separator: "\0").count == 1 && text.first == "\0"
        let isAtom =
            base.count == 1 || base.allSatisfy { $0.isNumber || $0 == "." } || isWord
            || isPlaceholder
        return isAtom ? text : "(\(text))"
    }

    private static let functions: Set = [
        "log", "ln", "lg", "exp", "min", "max", "lim", "sup", "inf", "Pr", "deg", "det", "gcd",
        "sin", "cos", "tan", "mod",
    ]

    /// The names that stand for accents, as in `bar(x)`. The screen has no combining marks, and few
    /// letters have a precomposed form.
    private static let accents = [
        "bar": "bar", "overline": "bar", "hat": "hat", "widehat": "hat", "tilde": "tilde",
        "widetilde": "tilde", "dot": "dot", "ddot": "ddot", "vec": "vec",
    ]

    private static let symbols = Dictionary(
        uniqueKeysWithValues: stride(from: 0, to: symbolWords.count, by: 2).map {
            (String(symbolWords[$0]), String(symbolWords[$0 + 1]))
        })

    /// The names of commands, each followed by its symbol.
    private static let symbolWords = #"""
        alpha α beta β gamma γ delta δ epsilon ε varepsilon ε zeta ζ eta η theta θ iota ι
        kappa κ lambda λ mu μ nu ν xi ξ pi π rho ρ sigma σ tau τ upsilon υ phi φ varphi φ chi χ
        psi ψ omega ω Gamma Γ Delta Δ Theta Θ Lambda Λ Xi Ξ Pi Π Sigma Σ Phi Φ Psi Ψ Omega Ω
        ell ℓ le ≤ leq ≤ leqslant ≤ ge ≥ geq ≥ geqslant ≥ ne ≠ neq ≠ lt < gt > ll ≪ gg ≫
        approx ≈ sim ∼ simeq ≃ equiv ≡ propto ∝ cdot · times × div ÷ pm ± ast * circ ∘
        infty ∞ partial ∂ nabla ∇ sum ∑ prod ∏ int ∫ to → rightarrow → leftarrow ← gets ←
        leftrightarrow ↔ Rightarrow ⇒ implies ⇒ Leftrightarrow ⇔ iff ⇔ mapsto ↦ in ∈ notin ∉
        subset ⊂ subseteq ⊆ supset ⊃ supseteq ⊇ cup ∪ cap ∩ setminus \ emptyset ∅ forall ∀
        exists ∃ neg ¬ land ∧ wedge ∧ lor ∨ vee ∨ dots … ldots … cdots … lceil ⌈ rceil ⌉
        lfloor ⌊ rfloor ⌋ langle ⟨ rangle ⟩ lbrace { rbrace } mid | vert | lvert | rvert | | ‖
        prime ′ bmod mod
        """#.split(whereSeparator: \.isWhitespace)
}
