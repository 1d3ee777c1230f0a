/// A comparison of a quantity with a number or with another quantity: `diameter <= 4`.
///
/// Lessons check conditions against the `Readings` of a run. Judged over many runs, a condition is
/// called a `Goal`.
package struct Condition: Hashable, Sendable {
    /// The comparison, with the symbol that the user writes as its raw value.
    package enum Relation: String, Sendable {
        case atMost = "<="
        case atLeast = ">="
        case below = "<"
        case above = ">"
        case equal = "="
        /// The value differs from the limit by at most a tenth of the limit.
        case near = "~"

        func holds(_ value: Double, _ limit: Double) -> Bool {
            let roundingTolerance = 1e-9
            // `==` is needed for two infinities, whose difference is NaN.
            let isEqual = value == limit || abs(value - limit) < roundingTolerance
            return switch self {
            case .atMost: value < limit || isEqual
            case .atLeast: value > limit || isEqual
            case .below: value < limit && !isEqual
            case .above: value > limit && !isEqual
            case .equal: isEqual
            case .near: isEqual || (limit.isFinite && abs(value - limit) <= abs(limit) / 10)
            }
        }
    }

    /// The right side of a condition.
    package enum Bound: Hashable, Sendable {
        case number(Double)
        case quantity(Quantity)
    }

    package let quantity: Quantity
    package let relation: Relation
    package let bound: Bound
    /// The number of the line in the file that states the condition; 0 if it comes from the command
    /// line.
    package let lineNumber: Int

    package init(_ quantity: Quantity, _ relation: Relation, _ bound: Bound, line: Int = 0) {
        self.quantity = quantity
        self.relation = relation
        self.bound = bound
        self.lineNumber = line
    }

    /// The quantities on both sides, which must be measured to check the condition.
    package var quantities: [Quantity] {
        if case .quantity(let other) = bound { [quantity, other] } else { [quantity] }
    }

    /// Returns the value that the quantity is compared with; nil if it is not known.
    package func limit(in readings: Readings) -> Double? {
        switch bound {
        case .number(let number): number
        case .quantity(let other): readings[other]
        }
    }

    /// Returns true if the condition is met; false also if a side has no reading.
    package func holds(in readings: Readings) -> Bool {
        guard let value = readings[quantity], let limit = limit(in: readings) else { return false }
        return relation.holds(value, limit)
    }

    /// Returns a number that grows as the quantity moves to the wrong side of its limit; infinity
    /// if a side has no reading. A puzzle uses it to find the worst of several runs.
    package func excess(in readings: Readings) -> Double {
        guard let value = readings[quantity], let limit = limit(in: readings) else {
            return .infinity
        }

        // Subtracting two equal infinities would give NaN.
        let difference = value == limit ? 0 : value - limit
        return switch relation {
        case .atMost, .below: difference
        case .atLeast, .above: -difference
        case .equal, .near: abs(difference)
        }
    }
}
