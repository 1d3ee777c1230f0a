import ArgumentParser
import Engine
import Text

/// A recursive-descent parser of arithmetic on metrics and values: `2 * rounds of push`,
/// `log2(nodes) + 1`.
///
///     sum       products, joined by + or -
///     product   factors, joined by * or /
///     factor    -factor, operand, or operand ^ factor
///     operand   (sum), a value, function(sum), a quantity, or a setting such as --latency
///
/// A *value* is a literal such as `800ms`. A *quantity* is a metric, which may name a cluster and a
/// time: `reached of pull at 1.5`.
///
/// Names may contain the characters of operators. A hyphen before a letter belongs to the name, as
/// do the slash of `msgs/op` and the whole name of a cluster, such as `push-pull`.
struct TermParser {
    /// The most characters in a term with parentheses or operators, which bounds its nesting.
    private static let maxLength = 300
    private static let asciiOperators: [Character: Character] = [
        "×": "*", "·": "*", "÷": "/", "−": "-",
    ]

    /// The whole text, for error messages.
    private let text: String
    /// The names of the clusters, or scenes, that a quantity may name, such as `push` and `pull`.
    private let scenes: [String]
    private let suggestsNames: Bool
    private var rest: Substring

    static func isOperator(_ character: Character) -> Bool { "+-*/^()×·÷−".contains(character) }

    /// Throws a `ValidationError` that says what would be right. With `suggestsNames`, it names
    /// the metric nearest to an unknown name, which is slow.
    static func parse(text: String, sceneNames scenes: [String], suggestsNames: Bool = true) throws
        -> Term
    {
        let text = text.split(whereSeparator: \.isWhitespace).joined(separator: " ")
        guard text.count <= maxLength || !text.contains(where: isOperator) else {
            throw ValidationError("arithmetic has at most \(maxLength) characters: shorten it")
        }

        var parser = TermParser(
            text: text, scenes: scenes, suggestsNames: suggestsNames, rest: text[...])
        let term = try parser.readSum()
        guard parser.rest.isEmpty else {
            let hasUnmatchedParenthesis = parser.rest.first == ")"
            throw parser.error(missing: hasUnmatchedParenthesis ? "'('" : "an operator, such as *,")
        }
        return term
    }

    /// Returns an error such as `'2 * (nodes' needs ')' at its end`.
    private func error(missing: String) -> ValidationError {
        let place = rest.isEmpty ? "at its end" : "before '\(rest)'"
        return ValidationError("'\(text)' needs \(missing) \(place)")
    }

    // MARK: Symbols

    private mutating func skipSpaces() { rest = rest.drop { $0 == " " } }

    /// Skips spaces, and reads the next character if it is `symbol` or another spelling of it.
    private mutating func read(_ symbol: Character) -> Bool {
        skipSpaces()
        guard let next = rest.first, (Self.asciiOperators[next] ?? next) == symbol else {
            return false
        }
        rest.removeFirst()
        return true
    }

    private mutating func readOperator(among operators: Term.Operator...) -> Term.Operator? {
        for candidate in operators {
            if read(candidate.rawValue) { return candidate }
        }
        return nil
    }

    /// True if a setting such as `--latency` comes next, whose dashes are no minus signs.
    private var isAtSetting: Bool { rest.hasPrefix("--") }

    // MARK: Arithmetic

    /// Reads `2 * links - nodes + 1`.
    private mutating func readSum() throws -> Term {
        var term = try readProduct()
        while let operation = readOperator(among: .plus, .minus) {
            term = try term.joined(by: operation, with: readProduct())
        }
        return term
    }

    /// Reads `2 * links / nodes`.
    private mutating func readProduct() throws -> Term {
        var term = try readFactor()
        while let operation = readOperator(among: .times, .over) {
            term = try term.joined(by: operation, with: readFactor())
        }
        return term
    }

    /// Reads `nodes`, `-14` or `nodes^2`.
    private mutating func readFactor() throws -> Term {
        skipSpaces()
        if !isAtSetting, read("-") {
            return try Term(-1, .decimal).joined(by: .times, with: readFactor())
        }

        let base = try readOperand()
        guard read("^") else { return base }
        return try base.joined(by: .power, with: readFactor())
    }

    /// Reads `(nodes - 1)`, `800ms`, `log2(nodes)` or `rounds of push`.
    private mutating func readOperand() throws -> Term {
        if read("(") {
            let term = try readSum()
            guard read(")") else { throw error(missing: "')'") }
            return term
        }

        guard let first = rest.first, !Self.isOperator(first) || isAtSetting else {
            throw error(missing: "a metric or a value")
        }
        if first.isNumber || first == "." { return try readValue() }

        let word = rest.prefix { $0.isLetter || $0.isNumber }
        if let call = try readFunctionCall(named: word) { return call }
        return Term(try readQuantity(beginningWith: word))
    }

    /// Reads `log2(nodes)`, where `name` is the next word; nil if that word is not meant as a
    /// function.
    private mutating func readFunctionCall(named name: Substring) throws -> Term? {
        let afterName = rest[name.endIndex...]
        guard let function = Term.functions.first(where: { $0.key == name })?.value else {
            // A bare `log` is no function here, but the error lists `ln`, `log2` and `log10`.
            let looksLikeFunction = name == "log" || afterName.first == "("
            guard looksLikeFunction else { return nil }
            throw ValidationError(
                "there is no function '\(name.prefix(30))': use "
                    + Term.functions.map(\.key).joined(separator: ", "))
        }

        rest = afterName
        skipSpaces()
        guard rest.first == "(" else { throw error(missing: "'('") }
        return try readOperand().applying(function)
    }

    // MARK: Values and quantities

    /// Reads `2.5`, `800ms`, `10kB`, `5%`, or a percentage of something: `90% of nodes`.
    private mutating func readValue() throws -> Term {
        // A value ends before an operator, or after its percent sign.
        var source = rest.prefix { !Self.isOperator($0) }
        if let percentSign = source.firstIndex(of: "%") { source = source[...percentSign] }
        rest = rest[source.endIndex...]
        let literal = source.trimmed

        if literal.hasSuffix("%"), let share = OptionText.ratio(literal[...]) {
            guard rest.hasPrefix(" of ") else { return Term(share, .share) }
            rest = rest.dropFirst(" of ".count)
            return try Term(share, .decimal).joined(by: .times, with: readFactor())
        }

        for unit in [MetricUnit.decimal, .milliseconds, .bytes] {
            if let number = unit.value(in: literal) { return Term(number, unit) }
        }
        throw ValidationError(
            "'\(literal.shortened(to: 30))' is no value: write it like 2.5, 800ms or 5%, and a "
                + "product like '2 * rounds'")
    }

    /// Reads a metric with its cluster and its time: `reached of pull at 1.5`.
    private mutating func readQuantity(beginningWith word: Substring) throws -> Quantity {
        let start = rest.startIndex
        skipStartOfName(word)
        skipRestOfQuantity(from: start)
        let source = text[start..<rest.startIndex]

        // Without suggestions, fail here at an unknown name, before `Quantity` searches for the
        // nearest name. The name ends before ` of pull`, ` at 1.5` or `@1.5`.
        if !suggestsNames {
            let name = source.prefix { $0 != " " && $0 != "@" }
            guard Metric.find(name) != nil else { throw error(missing: "a metric") }
        }
        return try Quantity(singleMetric: String(source), sceneNames: scenes)
    }

    /// Skips the start of a name, up to and including any operators that belong to it: the `--` of
    /// `--latency`, or the `msgs/` of `msgs/op`. `word` is the name's leading letters and digits.
    private mutating func skipStartOfName(_ word: Substring) {
        rest = isAtSetting ? rest.dropFirst("--".count) : rest[word.endIndex...]

        // `mark.L` counts the nodes that the map marks with `L`. Skip the dot and that one
        // character, which may look like an operator, as in `mark.*`.
        if word == "mark", rest.first == "." { rest = rest.dropFirst(2) }

        if rest.first == "/" {
            // The slash is part of the name if no metric precedes it, as in `msgs/op`, or if the
            // whole is a metric too, as `bytes/op` is. Otherwise it divides, as in `max/median`.
            let nameWithSlash = "\(word)/\(rest.dropFirst().prefix(while: \.isLetter))"
            let isSlashInName = Metric.find(word) == nil || Metric.find(nameWithSlash) != nil
            if isSlashInName { rest.removeFirst() }
        }
    }

    /// Skips to the next operator that is not part of a name. The quantity begins at `start`.
    private mutating func skipRestOfQuantity(from start: String.Index) {
        while let next = rest.first {
            if let reference = rest.leadingSceneReference(among: scenes) {
                rest = rest[reference.endIndex...]
            } else if !Self.isOperator(next) || isAtHyphen(inName: text[start..<rest.startIndex]) {
                rest.removeFirst()
            } else {
                return
            }
        }
    }

    /// Returns true if the next character is a hyphen that continues `name`, and no minus sign.
    private func isAtHyphen(inName name: Substring) -> Bool {
        guard rest.first == "-", name.last != " " else { return false }

        let afterHyphen = rest.dropFirst()
        if let next = afterHyphen.first, next.isLetter { return true }

        // `time-to-90` is one name, but `nodes-1` is a difference.
        return Metric.find("\(name)-\(afterHyphen.prefix(while: \.isNumber))") != nil
    }
}

extension Substring {
    /// Returns the start of the text if it names a cluster, as in ` of push-pull`; nil otherwise.
    /// The longest name wins, so that `push-pull` is not taken for `push`. If there is only one
    /// cluster, a quantity never names it.
    func leadingSceneReference(among scenes: [String]) -> Substring? {
        let keyword = " of "
        guard scenes.count > 1, first == " ", hasPrefix(keyword) else { return nil }

        let afterKeyword = dropFirst(keyword.count)
        let matchingNames = scenes.filter { afterKeyword.hasPrefix($0) }
        guard let nameLength = matchingNames.map(\.count).max() else { return nil }
        return prefix(keyword.count + nameLength)
    }
}
