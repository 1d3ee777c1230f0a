import ArgumentParser
import Engine
import Formats

/// A measure of one cluster at one time: `max`, `reached of pull at 1.5`.
package struct Quantity: Hashable, Sendable {
    package let measure: Measure
    /// The index of the cluster.
    let scene: Int
    /// The time; nil for the end of the chapter.
    let instant: Instant?
    /// The quantity as the lesson writes it.
    package let text: String

    /// Parses `text` for a chapter whose clusters have the names `scenes`.
    init(_ text: String, scenes: [String]) throws {
        self.text = text.trimmed
        var rest = self.text.replacing("@", with: " at ").split(separator: " ")
        measure = try Measure.named(String(rest.first ?? ""))
        rest.removeFirst()
        // The name of a cluster may have the word 'at', too.
        if !scenes.contains(rest.dropFirst().joined(separator: " ")),
            let mark = rest.lastIndex(of: "at")
        {
            instant = try Instant(text: rest[(mark + 1)...].joined())
            rest.removeSubrange(mark...)
        } else {
            instant = nil
        }
        let name = rest.dropFirst().joined(separator: " ")
        if scenes.count == 1, rest.isEmpty {
            scene = 0
        } else if scenes.count > 1, rest.first == "of", let index = scenes.firstIndex(of: name) {
            scene = index
        } else {
            let forms = scenes.count > 1 ? scenes.map { " of \($0)" } : ["", " at 1.5"]
            throw ValidationError(
                "'\(self.text)' must be "
                    + forms.map { [measure] in "'\(measure.name)\($0)'" }.joined(separator: " or "))
        }
    }
}

/// The values of quantities in a run. A quantity with nothing to measure has no entry.
package typealias Readings = [Quantity: Double]

/// A comparison of a quantity with a number or with another quantity: `diameter <= 4`.
package struct Condition: Hashable, Sendable {
    enum Relation: String, Sendable {
        case atMost = "<="
        case atLeast = ">="
        case below = "<"
        case above = ">"
        case equal = "="
        /// Within 10 %.
        case near = "~"
    }

    private enum Bound: Hashable {
        case number(Double)
        case quantity(Quantity)
    }

    package let quantity: Quantity
    private let relation: Relation
    private let bound: Bound
    /// The line in the lesson.
    let line: Int

    private static let relations: [String: Relation] = [
        "≤": .atMost, "≥": .atLeast, "==": .equal, "≈": .near,
    ]

    /// Returns true if `character` can be part of a relation.
    static func isSign(_ character: Character) -> Bool { "<>=≤≥≈~".contains(character) }

    /// Parses conditions that are joined by `and`, or by a comma and a space.
    static func all(in text: String, scenes: [String], line: Int) throws(LessonError) -> [Condition]
    {
        try LessonError.at(line) {
            try text.withoutTypography.replacing(", ", with: " and ").split(separator: " and ")
                .map { try Condition(String($0), scenes: scenes, line: line) }
        }
    }

    private init(_ text: String, scenes: [String], line: Int) throws {
        let isSign = Self.isSign
        guard !text.contains(" or ") else {
            throw ValidationError("conditions are joined only by 'and': keep one side of '\(text)'")
        }
        let text = text.filter { $0 != "'" && $0 != "\"" }
        let left = text.prefix { !isSign($0) }
        let sign = String(text.dropFirst(left.count).prefix(while: isSign))
        let right = text.dropFirst(left.count + sign.count).trimmed
        guard let relation = Self.relations[sign] ?? Relation(rawValue: sign) else {
            throw ValidationError(
                "'\(text)' must compare a measure by <=, <, >=, >, = or ~, as in 'max <= 800ms'")
        }
        quantity = try Quantity(String(left), scenes: scenes)
        (self.relation, self.line) = (relation, line)
        let measure = quantity.measure
        if let number = measure.value(in: right) {
            bound = .number(number)
        } else if right.first?.isLetter == true {
            let other = try Quantity(right, scenes: scenes)
            let units = [measure, other.measure].map(\.unit)
            guard [.milliseconds, .share].allSatisfy({ (units[0] == $0) == (units[1] == $0) })
            else {
                throw ValidationError(
                    "'\(text)' compares different units: use two times, shares or numbers")
            }
            bound = .quantity(other)
        } else {
            throw ValidationError(
                "'\(text)' must end with a value\(Double(right) == nil ? "" : " with its unit"), as in '\(measure.name) \(sign) \(measure.example)'"
            )
        }
    }

    var quantities: [Quantity] {
        if case .quantity(let other) = bound { [quantity, other] } else { [quantity] }
    }

    /// Returns the value that the quantity is compared with; nil if it is not known.
    package func limit(in readings: Readings) -> Double? {
        switch bound {
        case .number(let number): number
        case .quantity(let other): readings[other]
        }
    }

    package func holds(in readings: Readings) -> Bool {
        guard let value = readings[quantity], let limit = limit(in: readings) else { return false }
        let isEqual = value == limit || abs(value - limit) < 1e-9
        return switch relation {
        case .atMost: value < limit || isEqual
        case .atLeast: value > limit || isEqual
        case .below: value < limit && !isEqual
        case .above: value > limit && !isEqual
        case .equal: isEqual
        case .near: isEqual || limit.isFinite && abs(value - limit) <= limit / 10
        }
    }

    /// Returns a number that grows as the quantity moves to the wrong side of its limit.
    func excess(in readings: Readings) -> Double {
        guard let value = readings[quantity], let limit = limit(in: readings) else {
            return .infinity
        }
        let difference = value == limit ? 0 : value - limit
        return switch relation {
        case .atMost, .below: difference
        case .atLeast, .above: -difference
        case .equal, .near: abs(difference)
        }
    }

    /// Returns the measured side: `diameter 6`.
    package func finding(in readings: Readings) -> String {
        "\(quantity.text) \(quantity.measure.text(of: readings[quantity], beside: limit(in: readings)))"
    }

    /// Returns the wanted side: `<= 4`.
    package func requirement(in readings: Readings) -> String {
        let limit = quantity.measure.text(of: limit(in: readings), beside: readings[quantity])
        return relation == .equal ? limit : "\(relation.rawValue) \(limit)"
    }

    /// Returns both sides: `diameter 6, needs <= 4`.
    package func shortfall(in readings: Readings) -> String {
        "\(finding(in: readings)), needs \(requirement(in: readings))"
    }
}
