import Platform

/// An axis of a chart: the mapping from values to positions, and the ticks.
///
/// A position runs from 0 to 1, so that charts in pixels and in cells can both use it. On a
/// logarithmic axis for 10...1,000, the value 100 is at position 0.5.
package struct AxisScale {
    package enum Kind {
        case linear
        case logarithmic
    }

    package let kind: Kind
    /// The values that the axis shows; both ends are above 0 if it is logarithmic.
    package let range: ClosedRange<Double>

    /// Creates an axis for `range`. The axis is linear if the range is not entirely positive.
    package init(_ kind: Kind, range: ClosedRange<Double>) {
        self.kind = range.lowerBound > 0 ? kind : .linear
        self.range = range
    }

    /// Creates an axis that covers all finite `values`, with a margin. A logarithmic axis ignores
    /// values that are not positive, and becomes linear if no values remain.
    package init(_ kind: Kind, covering values: some Sequence<Double>) {
        let finite = values.filter(\.isFinite)
        let positive = finite.filter { $0 > 0 }
        if kind == .logarithmic, let least = positive.min(), let greatest = positive.max() {
            self.init(.logarithmic, range: Self.logarithmicRange(around: least, greatest))
        } else {
            let least = finite.min() ?? 0
            let greatest = finite.max() ?? 0
            self.init(.linear, range: Self.linearRange(around: least, greatest))
        }
    }

    /// Adds a margin of 6 %, and another 10 % for each decade that the values span.
    private static func logarithmicRange(
        around least: Double, _ greatest: Double
    ) -> ClosedRange<Double> {
        let factor = 1.06 + 0.1 * (log10(greatest) - log10(least))
        return (least / factor)...(greatest * factor)
    }

    /// Adds a margin of 5 % of the span or, around a single value, a tenth of it and at least 1.
    private static func linearRange(around least: Double, _ greatest: Double) -> ClosedRange<Double>
    {
        let span = greatest - least
        let margin = span > 0 ? 0.05 * span : max(0.1 * greatest.magnitude, 1)
        // Values that are never negative need no axis below 0.
        let lower = least >= 0 ? max(0, least - margin) : least - margin
        return lower...(greatest + margin)
    }

    /// Returns the position of `value`, clamped to 0...1.
    package func position(of value: Double) -> Double {
        guard value > range.lowerBound else { return 0 }
        guard value < range.upperBound else { return 1 }
        switch kind {
        case .linear:
            return (value - range.lowerBound) / (range.upperBound - range.lowerBound)
        case .logarithmic:
            let lower = log10(range.lowerBound)
            return (log10(value) - lower) / (log10(range.upperBound) - lower)
        }
    }

    package func value(at position: Double) -> Double {
        let lower = range.lowerBound
        let upper = range.upperBound
        return switch kind {
        case .linear: lower + position * (upper - lower)
        case .logarithmic: lower * pow(upper / lower, position)
        }
    }

    /// Returns the round values in `range` to be shown beside the axis, ascending, and about
    /// `count` at most.
    ///
    /// A linear axis has evenly spaced ticks. A logarithmic axis takes the first of these sequences
    /// that suits its range:
    ///
    ///     1, 2, 5, 10, 20 …
    ///     1, 10, 100 …
    ///     1, 100, 10,000 …     for a range with too many powers of ten
    ///     30, 35, 40 …         for a range with too few
    package func ticks(atMost count: Int = 10) -> [Double] {
        guard kind == .logarithmic else { return multiples(atMost: count) }

        func isSuitable(_ ticks: [Double]) -> Bool {
            ticks.count >= Self.minLogarithmicTicks && ticks.count <= count
        }
        let fineTicks = powersOfTen(times: [1, 2, 5])
        if isSuitable(fineTicks) { return fineTicks }

        let powers = powersOfTen(times: [1])
        if isSuitable(powers) { return powers }

        if powers.count > count {
            let step = (powers.count + count - 1) / max(1, count)
            return stride(from: 0, to: powers.count, by: step).map { powers[$0] }
        }
        return multiples(atMost: min(count, Self.maxEvenTicks))
    }

    /// The fewest ticks for which 1, 2, 5 … or 1, 10, 100 … suits a logarithmic axis.
    private static let minLogarithmicTicks = 3
    /// The most ticks on a logarithmic axis that falls back on evenly spaced values.
    private static let maxEvenTicks = 5

    /// Returns the products in `range` of `factors` and powers of ten.
    private func powersOfTen(times factors: [Int]) -> [Double] {
        let first = Int(log10(range.lowerBound).rounded(.down))
        let last = Int(log10(range.upperBound).rounded(.up))
        return (first...last).flatMap { power in
            factors.map { Self.scaled(Double($0), byPowerOfTen: power) }
        }
        .filter(range.contains)
    }

    /// Returns at most `count` evenly spaced values in `range`, such as 0, 20, 40, 60. They are the
    /// multiples of a step, which is 1, 2 or 5 times a power of ten.
    private func multiples(atMost count: Int) -> [Double] {
        let span = range.upperBound - range.lowerBound
        guard span > 0, count > 0 else { return [] }

        // Try ever larger steps, from the power of ten at or below `span / count`.
        let leastPower = Int(log10(span / Double(count)).rounded(.down))
        for power in leastPower...(leastPower + 2) {
            for factor in [1.0, 2, 5] {
                let step = Self.scaled(factor, byPowerOfTen: power)
                // The multiples in `range` run from `first * step` to `last * step`.
                let first = (range.lowerBound / step).rounded(.up)
                let last = (range.upperBound / step).rounded(.down)
                let gapCount = last - first
                guard gapCount < Double(count) else { continue }
                return stride(from: first, through: last, by: 1).map {
                    Self.scaled($0 * factor, byPowerOfTen: power)
                }
            }
        }
        return []
    }

    /// Returns `value` times a power of ten. Negative powers use a division, because 0.1 has no
    /// exact binary form: 3 / 10 gives 0.3, but 3 * 0.1 gives 0.30000000000000004.
    private static func scaled(_ value: Double, byPowerOfTen power: Int) -> Double {
        let scale = pow(10, Double(power.magnitude))
        return power < 0 ? value / scale : value * scale
    }
}
