import Text

/// A formula in TeX as one line of Unicode: `\frac{\beta}{n^2}` becomes `β/n²`.
///
/// One line has no fraction bar and few raised or lowered characters, so the converter adds
/// parentheses and spaces that keep the grouping: `\frac{a+b}{2c}` becomes `(a+b)/(2c)`.
///
/// An *item* is a character, a group in braces, a command with its arguments, or a *script*: an
/// exponent such as `^2`, or an index such as `_i`. `depth` counts the groups and arguments around
/// it.
///
/// Braces that are no argument may be a placeholder of `Prose`: `n = {nodes}`,
/// `\frac{{messages}}{n}`.
struct TeXConverter {
    /// The formula. A placeholder has `InlineText.placeholderMark` in place of each brace, and
    /// unknown commands stay as they are.
    private(set) var text = ""
    /// A warning for the author about the first part that cannot be shown; nil if there is none.
    private(set) var remark: String?

    /// The end of the output so far, which decides whether the next item needs a space or
    /// parentheses.
    private struct PrecedingText {
        /// The last two scalars, since one of them may be a space.
        private let ending: [Unicode.Scalar]

        init(_ output: String) { ending = Array(output.unicodeScalars.suffix(2)) }

        var endsInLetterOrDigit: Bool { ending.last?.isAlphanumeric ?? false }

        var lastNonSpace: Unicode.Scalar? { ending.last { $0 != " " } }
    }

    private static var maxDepth: Int { 16 }

    private var source: InlineScanner
    /// Returns true if a text in braces, such as `nodes`, is a value from the run.
    private let isQuantity: (String) -> Bool

    init(_ formula: String, isQuantity: @escaping (String) -> Bool) {
        source = InlineScanner(formula)
        self.isQuantity = isQuantity
        text = readSequence(depth: 0).trimmed
    }

    /// Returns `text` as an exponent or an index: in small characters if each has a small form, as
    /// in `²`, or else after its `^` or `_`, as in `^k`, `_max` and `^(k+1)`.
    static func formatScript(_ text: String, isSuperscript: Bool) -> String {
        let smallForms = isSuperscript ? superscripts : subscripts
        let small = text.filter { $0 != " " }.map { smallForms[$0] }
        let hasAllSmallForms = !small.contains(nil)
        if hasAllSmallForms { return String(small.compactMap(\.self)) }

        let sign = isSuperscript ? "^" : "_"
        let isWordAsIndex = !isSuperscript && text.allSatisfy(\.isLetter)
        return (text.count == 1 || isWordAsIndex) ? sign + text : "\(sign)(\(text))"
    }

    // MARK: Reading

    /// Reads items, as in `a + \beta`, up to the end, or within braces to the closing brace.
    private mutating func readSequence(depth: Int) -> String {
        var result = ""
        while !source.isAtEnd {
            if depth > 0, source.read("}") { break }
            if let placeholder = readPlaceholder() {
                result += placeholder
                continue
            }

            let item = readItem(after: PrecedingText(result), depth: depth)
            let repeatsSpace = item == " " && result.unicodeScalars.last == " "
            if !repeatsSpace { result += item }
        }
        return result
    }

    /// Reads a placeholder such as `{nodes}`; nil, without moving, for anything else.
    private mutating func readPlaceholder() -> String? {
        let start = source.position
        if let content = source.read(between: "{", "}"), isQuantity(content) {
            return content.onOneLine.asPlaceholder
        }
        source.position = start
        return nil
    }

    /// Reads a character, a group such as `{a+b}`, a script such as `^2`, or a command such as
    /// `\beta`.
    private mutating func readItem(after preceding: PrecedingText, depth: Int) -> String {
        guard let scalar = source.currentScalar else { return "" }
        source.position += 1
        guard depth < Self.maxDepth else {
            remarkOnUnsupported("its nesting")
            return String(scalar)
        }

        switch scalar {
        case "{": return readSequence(depth: depth + 1)
        case "^", "_": return readScript(after: scalar, depth: depth)
        case "\\": return readCommand(after: preceding, depth: depth)
        // TeX's no-break space.
        case "~": return " "
        default: return scalar.isSpace ? " " : String(scalar)
        }
    }

    /// Reads the argument of a command or a script, such as `{n+1}` or `2`.
    private mutating func readArgument(depth: Int) -> String {
        source.position = nextNonSpaceIndex
        return readItem(after: PrecedingText(""), depth: depth + 1).trimmed
    }

    /// Reads the `{k+1}` of `x^{k+1}`, or the `i` of `x_i`.
    private mutating func readScript(after sign: Unicode.Scalar, depth: Int) -> String {
        let script = Self.formatScript(readArgument(depth: depth), isSuperscript: sign == "^")

        // A script that kept its sign and has no parentheses could run into the next operand. So
        // `x_{i}y` becomes `x_i y`, not `x_iy`.
        let hasOpenEnd = script.unicodeScalars.first == sign && script.last != ")"
        return hasOpenEnd ? script + spaceBeforeOperand : script
    }

    private mutating func remarkOnUnsupported(_ part: String) {
        remark = remark ?? "the formula is not shown as on GitHub, because of \(part): simplify it"
    }

    // MARK: Looking ahead

    private var nextNonSpaceIndex: Int { source.end(from: source.position, while: \.isSpace) }

    /// A space if an operand follows at once, and so would run into the text before it.
    private var spaceBeforeOperand: String { beginsOperand(at: source.position) ? " " : "" }

    /// Returns true for a letter, a digit, a group or a command, except for `\right` and the
    /// symbols that are no letters, such as `\le`.
    private func beginsOperand(at index: Int) -> Bool {
        let scalar = source[index]
        guard scalar == "\\" else { return scalar.isAlphanumeric || scalar == "{" }

        let name = commandName(at: index + 1)
        if let symbol = Self.symbols[name]?.first { return symbol.isLetter }
        return name != "right"
    }

    /// Returns the name of a command: letters, as in `\log`, or else one character, as in `\,`.
    private func commandName(at index: Int) -> String {
        let end = source.end(from: index) { $0.isASCII && $0.properties.isAlphabetic }
        return end > index ? String(scalars: source.scalars[index..<end]) : String(source[index])
    }

    // MARK: Commands

    /// Reads a command with its arguments after the backslash, such as `sqrt{n}`.
    private mutating func readCommand(after preceding: PrecedingText, depth: Int) -> String {
        let name = commandName(at: source.position)
        source.position = min(source.position + name.unicodeScalars.count, source.scalars.count)
        if let symbol = Self.symbols[name] { return symbol }

        // A name that is spelled out must not run into its neighbors: `n\log n` is `n log n`.
        let space = preceding.endsInLetterOrDigit ? " " : ""
        if let accent = Self.accents[name] {
            return "\(space)\(accent)(\(readArgument(depth: depth)))"
        }
        if Self.functions.contains(name) { return space + name + spaceBeforeOperand }

        switch name {
        case "frac", "dfrac", "tfrac": return readFraction(after: preceding, depth: depth)
        case "binom": return "C(\(readArgument(depth: depth)), \(readArgument(depth: depth)))"
        // A root with a degree, such as `\sqrt[3]{n}`, is left to `readUnknownCommand`.
        case "sqrt" where source.currentScalar != "[":
            let radicand = Self.asOperand(readArgument(depth: depth))
            return "√" + radicand + spaceBeforeOperand
        // Of a font, only the argument is shown.
        case "text", "textrm", "textit", "textbf", "texttt", "mbox", "mathrm", "mathit", "mathbf",
            "mathsf", "mathtt", "mathcal", "mathbb", "boldsymbol", "operatorname":
            return readItem(after: preceding, depth: depth + 1)
        case "left", "right":
            // The bracket that follows is read as the next item, but `\left.` stands for no
            // bracket.
            _ = source.read(".")
            return ""
        // Sizes and placement, then spaces, then escaped characters such as `\%`.
        case "big", "Big", "bigl", "bigr", "Bigl", "Bigr", "displaystyle", "limits", "!": return ""
        case ",", ";", ":", " ", "\n", "quad", "qquad": return " "
        case "{", "}", "%", "$", "&", "#", "_": return name
        default: return readUnknownCommand(name, depth: depth)
        }
    }

    /// Reads the arguments of a command such as `\underbrace{a}`, and returns it with its braces.
    private mutating func readUnknownCommand(_ name: String, depth: Int) -> String {
        remarkOnUnsupported("'\\\(name.prefix(30))'")
        var text = "\\" + name
        while source.currentScalar == "{" { text += "{\(readArgument(depth: depth))}" }
        return text
    }

    // MARK: Parentheses

    /// The signs that split a numerator into parts: `a+b`, `a/b`, `log n`.
    private static let numeratorSeparators = "+-±/ "
    /// The length from which letters count as one word, such as `hops`, rather than as a product
    /// such as `nk`.
    private static var minWordLength: Int { 4 }

    /// Reads the `{a+b}{2c}` after `\frac`, and returns the fraction with parentheses around:
    ///
    /// - the numerator, if it has several parts: `(a+b)/2`, but `n(n-1)/2`;
    /// - the denominator, unless it is a single operand: `a/(2c)`, but `a/n²`;
    /// - the whole, if a neighbor would seem to apply only to a part of it: `1/(a/b)`.
    private mutating func readFraction(after preceding: PrecedingText, depth: Int) -> String {
        let numerator = readArgument(depth: depth)
        let denominator = readArgument(depth: depth)

        let top = Self.hasSeveralParts(numerator) ? Self.asOperand(numerator) : numerator
        let fraction = top + "/" + Self.asOperand(denominator)

        let needsParentheses = Self.bindsNumerator(preceding) || nextItemBindsDenominator
        return needsParentheses ? "(\(fraction))" : fraction
    }

    /// Returns true if `numerator` has a separator outside all parentheses, other than the
    /// leading sign of `-a`.
    private static func hasSeveralParts(_ numerator: String) -> Bool {
        var depth = 0
        for (offset, character) in numerator.enumerated() {
            if character == "(" { depth += 1 }
            if character == ")" { depth -= 1 }
            if depth == 0, offset > 0, numeratorSeparators.contains(character) { return true }
        }
        return false
    }

    /// Returns true if the text before a fraction would seem to apply only to its numerator: a
    /// factor, as in `n(a/b)`, `(n)(a/b)` and `{nodes}(a/b)`, or a division, as in `1/(a/b)`.
    private static func bindsNumerator(_ preceding: PrecedingText) -> Bool {
        guard let last = preceding.lastNonSpace else { return false }
        let endsFactor = last.isAlphanumeric || last == ")" || last == InlineText.placeholderMark
        return endsFactor || last == "/"
    }

    /// True if the item after a fraction would seem to apply only to its denominator, as in
    /// `(a/b)(n)`, `(a/b)^k`, `(a/b)/2`, `(a/b)!` and `(a/b)n`.
    private var nextItemBindsDenominator: Bool {
        let next = nextNonSpaceIndex
        return "(^/!".unicodeScalars.contains(source[next]) || beginsOperand(at: next)
    }

    /// Returns `text` in parentheses, unless it is a symbol, a number, a word, a differential such
    /// as `dt`, or a placeholder. Small exponents and indices do not count: `n²` is a symbol.
    private static func asOperand(_ text: String) -> String {
        let base = text.filter {
            !superscripts.values.contains($0) && !subscripts.values.contains($0)
        }
        let isSymbol = base.count == 1
        let isNumber = base.allSatisfy { $0.isNumber || $0 == "." }
        let isOnlyLetters = base.allSatisfy(\.isLetter)
        let isWord = isOnlyLetters && base.count >= minWordLength
        let isDifferential = isOnlyLetters && base.first == "d"

        let mark = Character(InlineText.placeholderMark)
        let isPlaceholder = text.first == mark && text.split(separator: mark).count == 1

        let isSingleOperand = isSymbol || isNumber || isWord || isDifferential || isPlaceholder
        return isSingleOperand ? text : "(\(text))"
    }

    // MARK: Tables

    private static let superscripts = Dictionary(
        uniqueKeysWithValues: zip("0123456789+-()ni", "⁰¹²³⁴⁵⁶⁷⁸⁹⁺⁻⁽⁾ⁿⁱ"))
    private static let subscripts = Dictionary(
        uniqueKeysWithValues: zip("0123456789", "₀₁₂₃₄₅₆₇₈₉"))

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
