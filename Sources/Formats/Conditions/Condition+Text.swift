import ArgumentParser
package import Engine
import Text

extension Quantity {
    /// Parses a metric with an optional cluster and time, for clusters with the names `scenes`.
    ///
    /// Throws a `ValidationError` that says what would be right.
    package init(parsing text: String, scenes: [String] = [""]) throws {
        let text = text.trimmed
        var rest = text.replacing("@", with: " at ").split(separator: " ")
        let metric = try Metric.named(String(rest.first ?? ""))
        rest.removeFirst()
        var instant: Instant?
        // The name of a cluster may have the word 'at', too.
        if !scenes.contains(rest.dropFirst().joined(separator: " ")),
            let mark = rest.lastIndex(of: "at")
        {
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
    package static func isSign(_ character: Character) -> Bool { "<>=≤≥≈~".contains(character) }

    /// Parses conditions that are joined by `and`, or by a comma and a space.
    ///
    /// Throws a `ValidationError` that says what would be right.
    package static func all(in text: String, scenes: [String] = [""], line: Int = 0) throws
        -> [Condition]
    {
        try text.replacing(", ", with: " and ").split(separator: " and ")
            .map { try Condition(parsing: String($0), scenes: scenes, line: line) }
    }

    private init(parsing text: String, scenes: [String], line: Int) throws {
        guard !text.contains(" or ") else {
            throw ValidationError("conditions are joined only by 'and': keep one side of '\(text)'")
        }
        let text = text.filter { $0 != "'" && $0 != "\"" }
        let left = text.prefix { !Self.isSign($0) }
        let middle = text.dropFirst(left.count).prefix { Self.isSign($0) || $0 == " " }
        let sign = middle.filter(Self.isSign)
        let right = text.dropFirst(left.count + middle.count).trimmed
        guard let relation = Self.relations[sign] ?? Relation(rawValue: sign) else {
            throw ValidationError(
                "'\(text)' must compare a metric by <=, <, >=, >, = or ~, as in 'max <= 800ms'")
        }
        // The nodes that are reached can also be given as a share.
        let isShare = left.split(separator: " ").first == "reached" && right.hasSuffix("%")
        let quantity = try Quantity(
            parsing: isShare
                ? "reached-share" + left.trimmed.dropFirst("reached".count) : String(left),
            scenes: scenes)
        let metric = quantity.metric
        if let number = metric.value(in: right) {
            self.init(quantity, relation, .number(number), line: line)
        } else if right.first?.isLetter == true {
            let other = try Quantity(parsing: right, scenes: scenes)
            let units = [metric, other.metric].map(\.unit)
            guard [.milliseconds, .share].allSatisfy({ (units[0] == $0) == (units[1] == $0) })
            else {
                throw ValidationError(
                    "'\(text)' compares different units: use two times, shares or numbers")
            }
            self.init(quantity, relation, .quantity(other), line: line)
        } else {
            let unit = (Double(right) ?? -1) < 0 ? "" : " with its unit"
            throw ValidationError(
                "'\(text)' must end with a value\(unit), as in "
                    + "'\(metric.name) \(sign) \(metric.example)'")
        }
    }

    /// Returns the measured side: `diameter 6`.
    package func finding(in readings: Readings) -> String {
        let value = quantity.metric.text(of: readings[quantity], beside: limit(in: readings))
        return "\(quantity.text) \(value)"
    }

    /// Returns the wanted side: `<= 4`.
    package func requirement(in readings: Readings) -> String {
        let limit = quantity.metric.text(of: limit(in: readings), beside: readings[quantity])
        return relation == .equal ? limit : "\(relation.rawValue) \(limit)"
    }

    /// Returns both sides: `diameter 6, needs <= 4`.
    package func shortfall(in readings: Readings) -> String {
        "\(finding(in: readings)), needs \(requirement(in: readings))"
    }
}
