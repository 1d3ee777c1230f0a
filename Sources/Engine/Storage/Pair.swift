/// One of the two sides of a comparison.
package enum ComparisonSide: CaseIterable, Sendable {
    /// Without the change. It is drawn in grey, above the other side.
    case baseline
    /// With the change. It is drawn in colour.
    case changed

    package var opposite: ComparisonSide { self == .baseline ? .changed : .baseline }
}

/// One thing on each side of a comparison, such as two scenarios, two histograms or two labels.
package struct Pair<Value> {
    package var baseline: Value
    package var changed: Value

    package init(baseline: Value, changed: Value) {
        self.baseline = baseline
        self.changed = changed
    }

    package init(_ value: (ComparisonSide) -> Value) {
        self.init(baseline: value(.baseline), changed: value(.changed))
    }

    package subscript(side: ComparisonSide) -> Value {
        get { side == .baseline ? baseline : changed }
        set { if side == .baseline { baseline = newValue } else { changed = newValue } }
    }

    /// Both values, the baseline first.
    package var both: [Value] { [baseline, changed] }

    package func map<Other>(_ transform: (Value) -> Other) -> Pair<Other> {
        Pair<Other>(baseline: transform(baseline), changed: transform(changed))
    }

    /// Returns the results of `transform`; nil unless both sides have one.
    package func mapBoth<Other>(_ transform: (Value) -> Other?) -> Pair<Other>? {
        guard let baseline = transform(baseline), let changed = transform(changed) else {
            return nil
        }
        return Pair<Other>(baseline: baseline, changed: changed)
    }

    /// Returns the sides whose values match, the baseline first.
    package func sides(where isMatch: (Value) -> Bool) -> [ComparisonSide] {
        ComparisonSide.allCases.filter { isMatch(self[$0]) }
    }

    package func differs(in part: (Value) -> some Equatable) -> Bool {
        part(baseline) != part(changed)
    }
}

extension Pair: Equatable where Value: Equatable {}

extension Pair: Hashable where Value: Hashable {}

extension Pair: Sendable where Value: Sendable {}
