import ArgumentParser
import Engine
import Platform

/// One side of a condition: a number, a quantity, or arithmetic on them, such as `2 * median`.
///
/// `TermParser` builds a term from smaller terms. Each step checks the units at once, whereas the
/// value is computed later, from the `Readings` of a run.
struct Term: Sendable {
    let unit: MetricUnit
    let operands: [Quantity]
    /// Returns the value; nil if an operand has none.
    private let evaluate: @Sendable (Readings) -> Double?
    /// The quantity of a term without arithmetic, such as `median`; nil for any other term.
    private(set) var soleQuantity: Quantity?

    var isTime: Bool { unit == .milliseconds }

    var isConstant: Bool { operands.isEmpty }

    /// The value of a constant; nil if the term has a quantity, or is undefined.
    var constant: Double? { isConstant ? value(in: [:]) : nil }

    init(_ number: Double, _ unit: MetricUnit) {
        self.init(unit: unit, operands: []) { _ in number }
    }

    init(_ quantity: Quantity) {
        self.init(unit: quantity.metric.unit, operands: [quantity]) { readings in
            readings[quantity]
        }
        soleQuantity = quantity
    }

    private init(
        unit: MetricUnit, operands: [Quantity], evaluate: @escaping @Sendable (Readings) -> Double?
    ) {
        self.unit = unit
        self.operands = operands
        self.evaluate = evaluate
    }

    /// Returns the value; nil if it is undefined, such as 0 / 0, or too large to be shown. Positive
    /// infinity, as from 1 / 0, counts as a value: it is shown as `never` or `infinite`.
    private func value(in readings: Readings) -> Double? {
        guard let value = evaluate(readings) else { return nil }
        let canBeShown = value == .infinity || abs(value) < 1e12
        return canBeShown ? value : nil
    }

    /// Returns the term, which is written as `text`, as a quantity; nil for a constant.
    ///
    /// Arithmetic becomes a *derived* metric, whose value is computed from the readings of its
    /// operands. So code that takes a quantity needs no special case for arithmetic, and the
    /// operands may belong to different clusters and times.
    func asQuantity(_ text: String) -> Quantity? {
        if let soleQuantity { return soleQuantity }
        guard !isConstant else { return nil }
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

    /// Throws a `ValidationError` if the units do not allow the operation.
    func joined(by operation: Operator, with other: Term) throws -> Term {
        let resultUnit =
            if isTime || other.isTime {
                try unitWithTime(of: operation, with: other)
            } else {
                unitWithoutTime(of: operation, with: other)
            }

        return Term(unit: resultUnit, operands: operands + other.operands) { readings in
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

    /// Returns the unit of a result if at least one side is a time. Throws a `ValidationError` for
    /// anything but these:
    ///
    ///     time + time, time - time                       a time
    ///     time * number, number * time, time / number    a time
    ///     time / time                                    a number
    private func unitWithTime(of operation: Operator, with other: Term) throws -> MetricUnit {
        let areBothTimes = isTime && other.isTime
        switch operation {
        case .plus, .minus:
            guard areBothTimes else {
                throw ValidationError(
                    "a time is added only to a time: give the unit, as in 'max + 100ms'")
            }
            return .milliseconds
        case .times where !areBothTimes: return .milliseconds
        case .over where isTime: return other.isTime ? .decimal : .milliseconds
        case .times, .over, .power:
            throw ValidationError(
                "the result is neither a time nor a number: make the time a number, as in "
                    + "'(max / 1s)'")
        }
    }

    private func unitWithoutTime(of operation: Operator, with other: Term) -> MetricUnit {
        switch operation {
        case .plus, .minus:
            // A constant takes the unit of the other side: `nodes - 1` is a count.
            if isConstant { return other.unit }
            if other.isConstant { return unit }
            return unit == other.unit ? unit : .decimal
        case .times:
            // Multiplying by 100 % is how a ratio is written as a percentage.
            return isHundredPercent || other.isHundredPercent ? .share : .decimal
        case .over, .power: return .decimal
        }
    }

    private var isHundredPercent: Bool { unit == .share && constant == 1 }

    /// The functions by their names, in the order in which an error lists them.
    static let functions: KeyValuePairs<String, @Sendable (Double) -> Double> = [
        "ln": { log($0) }, "log2": { log2($0) }, "log10": { log10($0) }, "exp": { exp($0) },
        "sqrt": { $0.squareRoot() }, "ceil": { $0.rounded(.up) }, "floor": { $0.rounded(.down) },
    ]

    /// Throws a `ValidationError` if the term is a time.
    func applying(_ function: @escaping @Sendable (Double) -> Double) throws -> Term {
        guard !isTime else {
            throw ValidationError("a function needs a number: divide a time, as in 'max / 1s'")
        }
        return Term(unit: .decimal, operands: operands) { readings in
            evaluate(readings).map(function)
        }
    }
}
