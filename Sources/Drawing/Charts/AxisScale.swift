import Platform

/// An axis of a chart: the mapping from values to positions, and the ticks.
///
/// A position runs from 0 to 1, so that charts in pixels and in cells can both use it. On a
/// logarithmic axis for 10...1,000, the value 100 is at position 0.5.
package struct AxisScale {
    package enum Kind {
        case linear
        /// Equal steps are equal factors.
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
            // The margin is 6 %, and another 10 % for each decade that the values span.
            let factor = 1.06 + 0.1 * (log10(greatest) - log10(least))
            self.init(kind, range: (least / factor)...(greatest * factor))
        } else {
            let least = finite.min() ?? 0
            let greatest = finite.max() ?? 0
            let span = greatest - least
            let room = span > 0 ? 0.05 * span : max(0.1 * greatest.magnitude, 1)
            // Values that are never negative need no axis below 0.
            let lower = least >= 0 ? max(0, least - room) : least - room
            self.init(.linear, range: lower...(greatest + room))
        }
    }

    /// Returns the position of `value`, from 0 at the lower end to 1 at the upper end, clamped to
    /// that range.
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

    /// Returns the value at `position`, from 0 at the lower end to 1 at the upper end.
    package func value(at position: Double) -> Double {
        let lower = range.lowerBound
        let upper = range.upperBound
        return switch kind {
        case .linear: lower + position * (upper - lower)
        case .logarithmic: lower * pow(upper / lower, position)
        }
    }

    /// Returns the round values in `range` to be shown beside the axis, ascending, and about
    /// `count` at most. They are 1, 2 or 5 times a power of ten, or multiples of such a number if
    /// there would be too few.
    package func ticks(atMost count: Int = 10) -> [Double] {
        guard kind == .logarithmic else { return multiples(atMost: count) }

        // Prefer 1, 2, 5, 10, 20 …, then 1, 10, 100 …, if that gives from 3 to `count` ticks.
        for factors in [[1, 2, 5], [1]] {
            let ticks = powers(times: factors)
            if ticks.count < 3 { break }
            if ticks.count <= count { return ticks }
        }

        // A short range gets evenly spaced values instead, and a long range skips powers of ten.
        let powers = powers(times: [1])
        guard powers.count > count else { return multiples(atMost: min(count, 5)) }
        let step = (powers.count + count - 1) / max(1, count)
        return stride(from: 0, to: powers.count, by: step).map { powers[$0] }
    }

    /// Returns the products in `range` of `factors` and powers of ten.
    private func powers(times factors: [Int]) -> [Double] {
        let first = Int(log10(range.lowerBound).rounded(.down))
        let last = Int(log10(range.upperBound).rounded(.up))
        return (first...last).flatMap { power in
            factors.map { Self.scaled(Double($0), byPowerOfTen: power) }
        }
        .filter(range.contains)
    }

    /// Returns the multiples in `range` of the smallest step that has at most `count` of them. A
    /// step is 1, 2 or 5 times a power of ten.
    private func multiples(atMost count: Int) -> [Double] {
        let span = range.upperBound - range.lowerBound
        guard span > 0, count > 0 else { return [] }

        let leastPower = Int(log10(span / Double(count)).rounded(.down))
        for power in leastPower...(leastPower + 2) {
            for factor in [1.0, 2, 5] {
                let step = Self.scaled(factor, byPowerOfTen: power)
                let first = (range.lowerBound / step).rounded(.up)
                let last = (range.upperBound / step).rounded(.down)
                guard last - first < Double(count) else { continue }
                return stride(from: first, through: last, by: 1).map {
                    Self.scaled($0 * factor, byPowerOfTen: power)
                }
            }
        }
        return []
    }

    /// Returns `value` times a power of ten. It uses a division for negative powers, which is exact
    /// where a multiplication by 0.1 is not.
    private static func scaled(_ value: Double, byPowerOfTen power: Int) -> Double {
        let scale = pow(10, Double(power.magnitude))
        return power < 0 ? value / scale : value * scale
    }
}
