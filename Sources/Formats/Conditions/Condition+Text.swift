import ArgumentParser
package import Engine
import Text

extension Quantity {
    /// Parses a metric, or arithmetic on metrics, for clusters with the names `scenes`.
    ///
    /// Throws a `ValidationError` that says what would be right.
    package init(parsing text: String, sceneNames scenes: [String] = [""]) throws {
        guard
            let quantity = try TermParser.parse(text: text, sceneNames: scenes).asQuantity(
                text.trimmed)
        else { throw ValidationError("'\(text.trimmed)' has no metric: use one, such as 'max'") }
        self = quantity
    }

    /// Returns true if `text` is a quantity.
    package static func canParse(_ text: String, sceneNames scenes: [String]) -> Bool {
        let term = try? TermParser.parse(text: text, sceneNames: scenes, suggestsNames: false)
        return term?.operands.isEmpty == false
    }

    /// Parses a metric with an optional cluster and time.
    init(singleMetric text: String, sceneNames scenes: [String]) throws {
        let text = text.trimmed
        var rest = text.replacing("@", with: " at ").split(separator: " ")
        let metric = try Metric.named(String(rest.first ?? ""))
        rest = Array(rest.dropFirst())
        var instant: Instant?
        // The name of a cluster may have the word 'at', too.
        if !scenes.contains(rest.dropFirst().joined(separator: " ")),
            let mark = rest.lastIndex(of: "at")
        {
            guard metric.subject != .settings else {
                throw ValidationError(
                    "a setting is taken at the start: write '\(text)' without a time")
            }
            instant = try Instant(text: rest[(mark + 1)...].joined())
            rest.removeSubrange(mark...)
        }
        let name = rest.dropFirst().joined(separator: " ")
        if scenes.count == 1, rest.isEmpty {
            self.init(metric, at: instant, text: text)
        } else if scenes.count > 1, rest.first == "of", let index = scenes.firstIndex(of: name) {
            self.init(metric, scene: index, at: instant, text: text)
        } else {
            let forms = scenes.count > 1 ? scenes.map { " of \($0)" } : ["", " at 1.5"]
            throw ValidationError(
                "'\(text)' must be "
                    + forms.map { "'\(metric.name)\($0)'" }.joined(separator: " or "))
        }
    }
}

/// Conditions as people write them, in lessons and after `--goal`.
extension Condition {
    private static let relations: [String: Relation] = [
        "≤": .atMost, "≥": .atLeast, "==": .equal, "≈": .near,
    ]

    /// Returns true if `character` can be part of a relation.
    package static func isRelationSymbol(_ character: Character) -> Bool {
        "<>=≤≥≈~".contains(character)
    }

    /// Parses conditions that are joined by `and`, or by a comma and a space.
    ///
    /// Throws a `ValidationError` that says what would be right.
    package static func parseAll(in text: String, sceneNames scenes: [String] = [""], line: Int = 0)
        throws
        -> [Condition]
    {
        let text = text.filter { $0 != "'" && $0 != "\"" }
        let conjunctions = split(text, scenes: scenes) { rest in
            [", and ", ", ", " and ", " or "].first(where: rest.hasPrefix)?.count ?? 0
        }
        guard !conjunctions.separators.contains(" or ") else {
            throw ValidationError("conditions are joined only by 'and': keep one side of '\(text)'")
        }
        return try conjunctions.parts.filter { !$0.isEmpty }.flatMap {
            try comparisons(in: $0, scenes: scenes, line: line)
        }
    }

    /// Splits `text` outside the names of clusters. `length` returns that of the separator with
    /// which a text begins, or else 0.
    private static func split(_ text: String, scenes: [String], at length: (Substring) -> Int)
        -> (parts: [String], separators: [String])
    {
        var (parts, separators) = ([String](), [String]())
        var (start, rest) = (text.startIndex, text[...])
        while !rest.isEmpty {
            if let reference = rest.leadingSceneReference(among: scenes) {
                rest = rest[reference.endIndex...]
            } else if case let separator = rest.prefix(length(rest)), !separator.isEmpty {
                parts.append(text[start..<rest.startIndex].trimmed)
                separators.append(String(separator))
                (start, rest) = (separator.endIndex, rest[separator.endIndex...])
            } else {
                rest.removeFirst()
            }
        }
        return (parts + [text[start...].trimmed], separators)
    }

    /// Parses one comparison, or the two in `1 < x < 2`.
    private static func comparisons(in text: String, scenes: [String], line: Int) throws
        -> [Condition]
    {
        let (sides, signs) = split(text, scenes: scenes) { rest in
            rest.first.map(isRelationSymbol) == true
                ? rest.prefix { isRelationSymbol($0) || $0 == " " }.count : 0
        }
        let found = signs.map { $0.filter(isRelationSymbol) }.compactMap {
            relations[$0] ?? Relation(rawValue: $0)
        }
        guard found.count == signs.count, (1...2).contains(found.count), !sides[0].isEmpty else {
            throw ValidationError(
                "'\(text)' must compare a metric by <=, <, >=, >, = or ~, as in 'max <= 800ms'")
        }
        return try found.enumerated().map { index, relation in
            let (left, right) = (sides[index], sides[index + 1])
            let isReversed = try TermParser.parse(text: left, sceneNames: scenes).operands.isEmpty
            return try isReversed && !right.isEmpty
                ? Condition(right, relation.reversed, left, scenes: scenes, line: line)
                : Condition(left, relation, right, scenes: scenes, line: line)
        }
    }

    private init(
        _ left: String, _ relation: Relation, _ right: String, scenes: [String], line: Int
    ) throws {
        let text = "\(left) \(relation.rawValue) \(right)"
        var quantity = try Quantity(parsing: left, sceneNames: scenes)
        // The nodes that are reached can also be given as a share.
        if quantity.metric.name == "reached", right.hasSuffix("%"),
            MetricUnit.share.value(in: right) != nil
        {
            let name = "reached-share" + quantity.text.dropFirst("reached".count)
            quantity = try Quantity(singleMetric: name, sceneNames: scenes)
        }
        let (unit, isPlain) = (quantity.metric.unit, quantity.operands == [quantity])
        let isNever = right == "never" && quantity.metric.canBeNever
        if let number = isNever ? .infinity : unit.value(in: right) {
            self.init(quantity, relation, .number(number), line: line)
            return
        }
        let isTerm =
            right.first?.isLetter == true || right.contains(" of ")
            || right.dropFirst().contains(where: TermParser.isOperator)
        guard isTerm || !isPlain && !right.isEmpty else {
            let hint = (Double(right) ?? -1) < 0 ? "" : " with its unit"
            throw ValidationError(
                "'\(text)' must end with a value\(hint), as in "
                    + "'\(quantity.text) \(relation.rawValue) \(unit.example)'")
        }
        let term = try TermParser.parse(text: right, sceneNames: scenes)
        // Arithmetic turns a share into a number, so only plain metrics must agree in that.
        let distinct: [MetricUnit] =
            [.milliseconds] + (isPlain && term.soleQuantity != nil ? [.share] : [])
        guard distinct.allSatisfy({ (unit == $0) == (term.unit == $0) }) || term.constant == 0
        else {
            throw ValidationError(
                "'\(text)' compares different units: use two times, shares or numbers")
        }
        guard
            let bound = term.asQuantity(right).map(Bound.quantity)
                ?? term.constant.map(Bound.number)
        else { throw ValidationError("'\(right)' is undefined or too large: use another value") }
        self.init(quantity, relation, bound, line: line)
    }

    /// Returns the measured side: `diameter 6`.
    package func measuredText(in readings: Readings) -> String {
        let value = quantity.metric.text(of: readings[quantity], distinctFrom: limit(in: readings))
        return "\(quantity.text) \(value)"
    }

    /// Returns the wanted side: `<= 4`.
    package func requirementText(in readings: Readings) -> String {
        let limit = quantity.metric.text(of: limit(in: readings), distinctFrom: readings[quantity])
        return relation == .equal ? limit : "\(relation.rawValue) \(limit)"
    }

    /// Returns both sides: `diameter 6, needs <= 4`.
    package func shortfall(in readings: Readings) -> String {
        "\(measuredText(in: readings)), needs \(requirementText(in: readings))"
    }
}

extension Condition.Relation {
    /// The relation that holds with the two sides exchanged.
    fileprivate var reversed: Self {
        switch self {
        case .atMost: .atLeast
        case .atLeast: .atMost
        case .below: .above
        case .above: .below
        case .equal, .near: self
        }
    }
}
