import ArgumentParser
package import Engine
import Text

/// Conditions as people write them, in lessons and after `--goal`, and as reports show them.
///
///     p99 <= 1s and 1.5 < max / median < 3
///
/// This text has three conditions. It is split at each `and`, then at each relation, and each side
/// is parsed last, as a `Term`. `Quantity+Text` explains `scenes`.
extension Condition {
    /// The spellings of relations besides the usual `<=`, `>=`, `<`, `>`, `=` and `~`.
    private static let relationSynonyms: [String: Relation] = [
        "≤": .atMost, "≥": .atLeast, "==": .equal, "≈": .near,
    ]

    /// The words between two conditions. `or` is listed only so that it gets an error of its own.
    private static let conjunctions = [", and ", ", ", " and ", " or "]

    package static func isRelationSymbol(_ character: Character) -> Bool {
        "<>=≤≥≈~".contains(character)
    }

    /// Parses conditions that are joined by `and`, or by a comma and a space. Quotes are ignored.
    ///
    ///     msgs/op < 20 and residue <= 1%
    ///
    /// `line` is the text's line in its file, or 0 for the command line. Throws a `ValidationError`
    /// that says what would be right.
    package static func parseAll(
        in text: String, sceneNames scenes: [String] = [""], line: Int = 0
    ) throws -> [Condition] {
        let text = text.filter { $0 != "'" && $0 != "\"" }
        let clauses = SplitText(text, scenes: scenes, separatorLength: lengthOfConjunction)
        guard !clauses.separators.contains(" or ") else {
            throw ValidationError("conditions are joined only by 'and': keep one side of '\(text)'")
        }

        var conditions: [Condition] = []
        for clause in clauses.parts where !clause.isEmpty {
            conditions += try parseComparisons(in: clause, scenes: scenes, line: line)
        }
        return conditions
    }

    /// Parses one comparison, or a chain of two.
    ///
    ///     4 < log2(nodes) < 5
    private static func parseComparisons(
        in text: String, scenes: [String], line: Int
    ) throws -> [Condition] {
        let split = SplitText(text, scenes: scenes, separatorLength: lengthOfRelation)
        let sides = split.parts
        let relations = split.separators.compactMap(relation(writtenAs:))

        let areRelationsKnown = relations.count == split.separators.count
        guard areRelationsKnown, (1...2).contains(relations.count), !sides[0].isEmpty else {
            throw ValidationError(
                "'\(text)' must compare a metric by <=, <, >=, >, = or ~, as in 'max <= 800ms'")
        }

        return try relations.enumerated().map { index, relation in
            let written = WrittenComparison(
                left: sides[index], relation: relation, right: sides[index + 1], scenes: scenes)
            return try written.withMetricOnLeft().condition(line: line)
        }
    }

    /// Returns the length of the conjunction with which `text` begins; 0 if there is none.
    private static func lengthOfConjunction(at text: Substring) -> Int {
        conjunctions.first(where: text.hasPrefix)?.count ?? 0
    }

    /// Returns the length of the relation with which `text` begins, including the spaces in it and
    /// after it; 0 if there is none.
    private static func lengthOfRelation(at text: Substring) -> Int {
        guard let first = text.first, isRelationSymbol(first) else { return 0 }
        return text.prefix { isRelationSymbol($0) || $0 == " " }.count
    }

    /// Returns the relation in text such as `<=`, `< =` or `≤`; nil if there is no such relation.
    private static func relation(writtenAs text: String) -> Relation? {
        let symbols = text.filter(isRelationSymbol)
        return relationSynonyms[symbols] ?? Relation(rawValue: symbols)
    }

    // MARK: Reports

    /// Returns the measured side: `diameter 6`. A value gets more digits if it would otherwise look
    /// equal to a limit from which it differs.
    package func measuredText(in readings: Readings) -> String {
        let value = quantity.metric.text(of: readings[quantity], distinctFrom: limit(in: readings))
        return "\(quantity.text) \(value)"
    }

    /// Returns the wanted side: `<= 4`, or just `4` for an equality.
    package func requirementText(in readings: Readings) -> String {
        let limit = quantity.metric.text(of: limit(in: readings), distinctFrom: readings[quantity])
        return relation == .equal ? limit : "\(relation.rawValue) \(limit)"
    }

    /// Returns both sides: `diameter 6, needs <= 4`.
    package func shortfall(in readings: Readings) -> String {
        "\(measuredText(in: readings)), needs \(requirementText(in: readings))"
    }
}

/// A text that is split at its separators, except inside the name of a cluster, such as `n = 40`.
private struct SplitText {
    /// The trimmed texts around the separators; one more than there are separators.
    private(set) var parts: [String] = []
    private(set) var separators: [String] = []

    /// Splits `text`. `separatorLength` returns the length of the separator with which its argument
    /// begins, or else 0.
    init(_ text: String, scenes: [String], separatorLength: (Substring) -> Int) {
        var partStart = text.startIndex
        var rest = text[...]
        while !rest.isEmpty {
            // Pass over text such as ` of n = 40`.
            if let reference = rest.leadingSceneReference(among: scenes) {
                rest = rest[reference.endIndex...]
                continue
            }

            let separator = rest.prefix(separatorLength(rest))
            if separator.isEmpty {
                rest.removeFirst()
            } else {
                parts.append(text[partStart..<rest.startIndex].trimmed)
                separators.append(String(separator))
                partStart = separator.endIndex
                rest = rest[separator.endIndex...]
            }
        }
        parts.append(text[partStart...].trimmed)
    }
}

/// One comparison whose sides are still text, such as `max`, `<=` and `800ms`.
private struct WrittenComparison {
    let left: String
    let relation: Condition.Relation
    let right: String
    let scenes: [String]

    private var text: String { "\(left) \(relation.rawValue) \(right)" }

    /// Returns the comparison with its sides exchanged if the left side is a constant:
    /// `900ms > max` becomes `max < 900ms`. A missing right side stays there, to be reported.
    func withMetricOnLeft() throws -> WrittenComparison {
        let leftTerm = try TermParser.parse(text: left, sceneNames: scenes)
        guard leftTerm.isConstant, !right.isEmpty else { return self }
        return WrittenComparison(
            left: right, relation: relation.reversed, right: left, scenes: scenes)
    }

    func condition(line: Int) throws -> Condition {
        let quantity = try parseLeftSide()
        return Condition(quantity, relation, try parseRightSide(for: quantity), line: line)
    }

    /// Parses the quantity on the left. The metric `reached` is a number of nodes, so next to a
    /// percentage, as in `reached >= 90%`, it is replaced by `reached-share`, their fraction.
    private func parseLeftSide() throws -> Quantity {
        let quantity = try Quantity(parsing: left, sceneNames: scenes)
        guard quantity.metric.name == "reached", isRightSideShare else { return quantity }

        let clusterAndTime = quantity.text.dropFirst("reached".count)
        return try Quantity(singleMetric: "reached-share" + clusterAndTime, sceneNames: scenes)
    }

    private var isRightSideShare: Bool {
        right.hasSuffix("%") && MetricUnit.share.value(in: right) != nil
    }

    /// Parses `never`, a value in the unit of `quantity` such as `800ms`, or a term such as
    /// `2 * median`.
    private func parseRightSide(for quantity: Quantity) throws -> Condition.Bound {
        if right == "never" && quantity.metric.canBeNever { return .number(.infinity) }
        if let number = quantity.metric.unit.value(in: right) { return .number(number) }

        // If the left side has arithmetic, any right side is a term: `nodes - links ~ -14`.
        let hasArithmeticOnLeft = !quantity.isPlainMetric
        let mayBeTerm = rightSideLooksLikeTerm || (hasArithmeticOnLeft && !right.isEmpty)
        guard mayBeTerm else { throw missingValueError(for: quantity) }

        let term = try TermParser.parse(text: right, sceneNames: scenes)
        guard term.isComparable(with: quantity) else {
            throw ValidationError(
                "'\(text)' compares different units: use two times, shares or numbers")
        }

        // A term with a metric is a quantity. Any other is a constant, or undefined like 0 / 0.
        if let other = term.asQuantity(right) { return .quantity(other) }
        if let number = term.constant { return .number(number) }
        throw ValidationError("'\(right)' is undefined or too large: use another value")
    }

    /// True for a right side such as `median`, `90% of nodes` or `2 * 3`. An operator at its start
    /// does not count, so `-14` is no term.
    private var rightSideLooksLikeTerm: Bool {
        let beginsWithName = right.first?.isLetter ?? false
        return beginsWithName || right.contains(" of ")
            || right.dropFirst().contains(where: TermParser.isOperator)
    }

    /// Returns an error such as `'max <= 5' must end with a value with its unit, as in
    /// 'max <= 800ms'`.
    private func missingValueError(for quantity: Quantity) -> ValidationError {
        // A bare number such as `5` lacks only its unit. A unit would not help `-5` or `?`.
        let isNegativeOrNoNumber = Double(right).map { $0 < 0 } ?? true
        let hint = isNegativeOrNoNumber ? "" : " with its unit"
        let example = "\(quantity.text) \(relation.rawValue) \(quantity.metric.unit.example)"
        return ValidationError("'\(text)' must end with a value\(hint), as in '\(example)'")
    }
}

extension Term {
    /// Returns true if the units of the term and of `quantity` fit. Zero fits any unit.
    fileprivate func isComparable(with quantity: Quantity) -> Bool {
        if constant == 0 { return true }
        guard isTime == quantity.metric.isTime else { return false }

        // Of two plain metrics, both or neither must be a share, which is a percentage. Arithmetic
        // can turn a share into a number, so it is exempt.
        let isPlainMetric = soleQuantity != nil
        let areBothPlain = quantity.isPlainMetric && isPlainMetric
        guard areBothPlain else { return true }
        return (unit == .share) == (quantity.metric.unit == .share)
    }
}

extension Quantity {
    fileprivate var isPlainMetric: Bool { operands == [self] }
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
