import ArgumentParser
import Engine
import Platform

/// A number, a quantity, or arithmetic on them: one side of a condition.
struct Term: Sendable {
    let unit: MetricUnit
    /// The quantities in the term; empty for a constant.
    let operands: [Quantity]
    /// Returns the value; nil if an operand has none.
    private let evaluate: @Sendable (Readings) -> Double?
    /// The quantity, if the term is nothing else.
    private(set) var soleQuantity: Quantity?

    var isTime: Bool { unit == .milliseconds }

    /// The value of a constant; nil if the term has a quantity, or is undefined.
    var constant: Double? { operands.isEmpty ? value(in: [:]) : nil }

    init(_ number: Double, _ unit: MetricUnit) {
        self.init(unit: unit, operands: []) { _ in number }
    }

    init(_ quantity: Quantity) {
        self.init(unit: quantity.metric.unit, operands: [quantity]) { $0[quantity] }
        soleQuantity = quantity
    }

    private init(
        unit: MetricUnit, operands: [Quantity], evaluate: @escaping @Sendable (Readings) -> Double?
    ) {
        (self.unit, self.operands, self.evaluate) = (unit, operands, evaluate)
    }

    /// Returns the value; nil if it is undefined, such as 0 / 0, or too large to be shown.
    private func value(in readings: Readings) -> Double? {
        evaluate(readings).flatMap { $0 == .infinity || abs($0) < 1e12 ? $0 : nil }
    }

    /// Returns the term, which is written as `text`, as a quantity; nil for a constant.
    ///
    /// Arithmetic becomes a derived `Metric`, so conditions, placeholders, scores and goals need no
    /// code of their own for it. Runs measure only the operands, so an expression can combine
    /// different clusters and times.
    func asQuantity(_ text: String) -> Quantity? {
        guard soleQuantity == nil, !operands.isEmpty else { return soleQuantity }
        return Quantity(.derived(text, unit, from: operands) { value(in: $0) })
    }

    // MARK: Arithmetic

    enum Operator: Character {
        case plus = "+"
        case minus = "-"
        case times = "*"
        case over = "/"
        case power = "^"
    }

    /// Returns the term with `other` to its right. Throws a `ValidationError` if their units do not
    /// allow that.
    func joined(by operation: Operator, with other: Term) throws -> Term {
        guard let unit = unit(of: operation, with: other) else {
            throw ValidationError(
                operation == .plus || operation == .minus
                    ? "a time is added only to a time: give the unit, as in 'max + 100ms'"
                    : "the result is neither a time nor a number: make the time a number, as in "
                        + "'(max / 1s)'")
        }
        return Term(unit: unit, operands: operands + other.operands) { readings in
            guard let left = evaluate(readings), let right = other.evaluate(readings) else {
                return nil
            }
            return switch operation {
            case .plus: left + right
            case .minus: left - right
            case .times: left * right
            case .over: left / right
            case .power: pow(left, right)
            }
        }
    }

    /// Returns the unit of a result; nil if there is none for it.
    private func unit(of operation: Operator, with other: Term) -> MetricUnit? {
        switch (operation, isTime, other.isTime) {
        case (.plus, true, true), (.minus, true, true), (.times, true, false),
            (.times, false, true), (.over, true, false):
            return .milliseconds
        case (.over, true, true): return .decimal
        case (_, true, _), (_, _, true): return nil
        case (.plus, _, _), (.minus, _, _):
            return operands.isEmpty
                ? other.unit : other.operands.isEmpty || unit == other.unit ? unit : .decimal
        case (.times, _, _):
            // Multiplying by 100 % is how a ratio is written as a percentage.
            let isPercentage = [self, other].contains { $0.unit == .share && $0.constant == 1 }
            return isPercentage ? .share : .decimal
        case (.over, _, _), (.power, _, _): return .decimal
        }
    }

    static let functions: KeyValuePairs<String, @Sendable (Double) -> Double> = [
        "ln": { log($0) }, "log2": { log2($0) }, "log10": { log10($0) }, "exp": { exp($0) },
        "sqrt": { $0.squareRoot() }, "ceil": { $0.rounded(.up) }, "floor": { $0.rounded(.down) },
    ]

    /// Returns the term as the argument of `function`. Throws a `ValidationError` if it is a time.
    func applying(_ function: @escaping @Sendable (Double) -> Double) throws -> Term {
        guard !isTime else {
            throw ValidationError("a function needs a number: divide a time, as in 'max / 1s'")
        }
        return Term(unit: .decimal, operands: operands) { evaluate($0).map(function) }
    }
}
