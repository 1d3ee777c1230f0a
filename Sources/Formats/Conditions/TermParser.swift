import ArgumentParser
import Engine
import Text

/// A parser of arithmetic on metrics and values: `2 * rounds of push`, `log2(nodes) + 1`.
///
/// Names contain operators, too. A hyphen before a letter belongs to the name, as do the slash of
/// `msgs/op` and the whole name of a cluster.
struct TermParser {
    /// The limit on the bytes of a term with parentheses or operators, which bounds its nesting.
    private static let maxLength = 300
    private static let spellings: [Character: Character] = ["×": "*", "·": "*", "÷": "/", "−": "-"]

    private let text: String
    private let scenes: [String]
    private let suggestsNames: Bool
    private var rest: Substring

    /// Returns true if `character` is an operator or a parenthesis.
    static func isOperator(_ character: Character) -> Bool { "+-*/^()×·÷−".contains(character) }

    /// Parses `text`, for clusters with the names `scenes`.
    ///
    /// Throws a `ValidationError` that says what would be right. With `suggestsNames`, it names
    /// the metric nearest to an unknown name, which is slow.
    static func parse(text: String, sceneNames scenes: [String], suggestsNames: Bool = true) throws
        -> Term
    {
        let text = text.split(whereSeparator: \.isWhitespace).joined(separator: " ")
        guard text.utf8.count <= maxLength || !text.contains(where: isOperator) else {
            throw ValidationError("arithmetic has at most \(maxLength) characters: shorten it")
        }
        var parser = TermParser(
            text: text, scenes: scenes, suggestsNames: suggestsNames, rest: text[...])
        let term = try parser.sum()
        guard parser.rest.isEmpty else {
            throw parser.error(parser.rest.first == ")" ? "'('" : "an operator, such as *,")
        }
        return term
    }

    private func error(_ missing: String) -> ValidationError {
        let place = rest.isEmpty ? "at its end" : "before '\(rest)'"
        return ValidationError("'\(text)' needs \(missing) \(place)")
    }

    /// Reads the next character if it is among `symbols`.
    private mutating func read(anyOf symbols: String) -> Character? {
        rest = rest.drop { $0 == " " }
        guard let next = rest.first.map({ Self.spellings[$0] ?? $0 }), symbols.contains(next) else {
            return nil
        }
        rest.removeFirst()
        return next
    }

    private mutating func readOperator(_ symbols: String) -> Term.Operator? {
        read(anyOf: symbols).flatMap(Term.Operator.init)
    }

    private mutating func sum() throws -> Term {
        var term = try product()
        while let operation = readOperator("+-") {
            term = try term.joined(by: operation, with: product())
        }
        return term
    }

    private mutating func product() throws -> Term {
        var term = try factor()
        while let operation = readOperator("*/") {
            term = try term.joined(by: operation, with: factor())
        }
        return term
    }

    private mutating func factor() throws -> Term {
        rest = rest.drop { $0 == " " }
        if !rest.hasPrefix("--"), read(anyOf: "-") != nil {
            return try Term(-1, .decimal).joined(by: .times, with: factor())
        }
        let base = try operand()
        return readOperator("^") == nil ? base : try base.joined(by: .power, with: factor())
    }

    private mutating func operand() throws -> Term {
        if read(anyOf: "(") != nil {
            let term = try sum()
            guard read(anyOf: ")") != nil else { throw error("')'") }
            return term
        }
        guard let first = rest.first, !Self.isOperator(first) || rest.hasPrefix("--") else {
            throw error("a metric or a value")
        }
        if first.isNumber || first == "." { return try value() }
        let word = rest.prefix { $0.isLetter || $0.isNumber }
        guard let function = Term.functions.first(where: { $0.key == word })?.value else {
            guard word != "log", rest[word.endIndex...].first != "(" else {
                throw ValidationError(
                    "there is no function '\(word.prefix(30))': use "
                        + Term.functions.map(\.key).joined(separator: ", "))
            }
            let source = readQuantity(after: word)
            guard suggestsNames || Metric.find(source.prefix { $0 != " " && $0 != "@" }) != nil
            else {
                throw error("a metric")
            }
            return Term(try Quantity(singleMetric: String(source), sceneNames: scenes))
        }
        rest = rest[word.endIndex...].drop { $0 == " " }
        guard rest.first == "(" else { throw error("'('") }
        return try operand().applying(function)
    }

    /// Reads a number with its unit, if it has one, or a percentage of something: `90% of nodes`.
    private mutating func value() throws -> Term {
        var source = rest.prefix { !Self.isOperator($0) }
        if let sign = source.firstIndex(of: "%") { source = source[...sign] }
        rest = rest[source.endIndex...]
        let literal = source.trimmed
        if literal.hasSuffix("%"), let share = OptionText.ratio(literal[...]) {
            guard rest.hasPrefix(" of ") else { return Term(share, .share) }
            rest = rest.dropFirst(" of ".count)
            return try Term(share, .decimal).joined(by: .times, with: factor())
        }
        for unit in [MetricUnit.decimal, .milliseconds, .bytes] {
            if let number = unit.value(in: literal) { return Term(number, unit) }
        }
        throw ValidationError(
            "'\(literal.shortened(to: 30))' is no value: write it like 2.5, 800ms or 5%, and a "
                + "product like '2 * rounds'")
    }

    /// Reads a metric that begins with `word`, with its cluster and its time.
    private mutating func readQuantity(after word: Substring) -> Substring {
        let start = rest
        rest = rest.hasPrefix("--") ? rest.dropFirst(2) : rest[word.endIndex...]
        // A mark may be an operator.
        if word == "mark", rest.first == "." { rest = rest.dropFirst(2) }
        if rest.first == "/" {
            // `bytes/op` is one name, although `bytes` is one too.
            let name = "\(word)/\(rest.dropFirst().prefix(while: \.isLetter))"
            if Metric.find(word) == nil || Metric.find(name) != nil { rest.removeFirst() }
        }
        while let next = rest.first {
            if let reference = rest.leadingSceneReference(among: scenes) {
                rest = rest[reference.endIndex...]
            } else if !Self.isOperator(next) || hasHyphen(inName: start[..<rest.startIndex]) {
                rest.removeFirst()
            } else {
                break
            }
        }
        return start[..<rest.startIndex]
    }

    /// Returns true if the next character is a hyphen that continues `name`, and no minus sign.
    private func hasHyphen(inName name: Substring) -> Bool {
        guard rest.first == "-", name.last != " " else { return false }
        if rest.dropFirst().first?.isLetter == true { return true }
        // `time-to-90` is one name, but `nodes-1` is a difference.
        return Metric.find("\(name)-\(rest.dropFirst().prefix(while: \.isNumber))") != nil
    }
}

extension Substring {
    /// Returns the start of the text if it names a cluster, as in ` of push-pull`; nil otherwise.
    func leadingSceneReference(among scenes: [String]) -> Substring? {
        guard scenes.count > 1, first == " ", hasPrefix(" of ") else { return nil }
        let lengths = scenes.filter { dropFirst(4).hasPrefix($0) }.map(\.count)
        return lengths.max().map { prefix(4 + $0) }
    }
}
