import ArgumentParser
package import Engine
import Text

/// The conditions after `--goal`, such as `p99 <= 1s`.
package enum GoalText {
    /// An explanation for the help.
    package static let help = """
        A goal is a condition on a metric, as in a lesson. 'p99 <= 1s' means that 99 % of the \
        values reach all nodes within a second. Others are 'msgs/op < 20 and residue <= 1%', \
        'reached at 1.5 >= 20' and 'max <= 2 * median'. The metrics are \
        \(Metric.nameList(of: Metric.all.filter { $0.subject != .moves })); \
        docs/reference/metrics.md defines them.
        """

    /// Parses the goals in `text`. Throws a `ValidationError` that says what is expected.
    package static func parse(_ text: String) throws -> [Goal] {
        let goals = try Condition.parseAll(in: text)
        guard !goals.isEmpty else {
            throw ValidationError("a goal must compare a metric, as in 'p99 <= 1s'")
        }
        return goals.map(canonical)
    }

    /// Returns the goal with the names of the table, and with a lower limit on the share of the
    /// nodes reached as an upper limit on the residue.
    private static func canonical(_ goal: Goal) -> Goal {
        let named = { (quantity: Quantity) in
            quantity.instant == nil ? Quantity(quantity.metric) : quantity
        }
        let quantity = named(goal.quantity)
        switch goal.bound {
        case .quantity(let other): return Goal(quantity, goal.relation, .quantity(named(other)))
        case .number(let limit):
            // At least one node always has a value, so 'reached >= 0.99' means a share.
            guard ["reached", "reached-share"].contains(quantity.text), limit <= 1,
                goal.relation == .atLeast
                    || goal.relation == .above && quantity.metric.unit == .share
            else { return Goal(quantity, goal.relation, goal.bound) }
            return Goal(
                Quantity(.residue), goal.relation == .above ? .below : .atMost, .number(1 - limit))
        }
    }

    /// Returns the goal as a sentence without a full stop:
    /// `99 % of the values are at all nodes within 1 s`.
    package static func sentence(for goal: Goal) -> String {
        if goal.relation == .atMost, goal.quantity.instant == nil, let limit = goal.upperLimit,
            let words = words(for: goal.metric, atMost: limit)
        {
            return words
        }
        let bound =
            switch goal.bound {
            case .number(let number): goal.metric.text(of: number, distinctFrom: number.rounded())
            case .quantity(let other): other.text
            }
        return "\(goal.quantity.text) \(goal.relation.rawValue) \(bound)"
    }

    /// Returns the usual limits in words; nil for others.
    private static func words(for metric: Metric, atMost limit: Double) -> String? {
        let time = TimeSpan.microseconds(Int64(min(limit, 1e12) * 1_000)).spaced
        for share in Quantiles<Int>.shares {
            let values =
                share == 1
                ? "every value is" : "\(Int((share * 100).rounded())) % of the values are"
            if metric == .timeToAllNodes(share) { return "\(values) at all nodes within \(time)" }
            if metric == .timeToNearlyAllNodes(share) {
                return "\(values) at 99 % of the nodes within \(time)"
            }
        }
        let percent = ((1 - limit) * 1e8).rounded() / 1e6
        return switch metric {
        case .messagesPerOperation, .bytesPerOperation:
            "at most \(limit.compactText) \(metric.title)"
        case .rounds: "convergence within \(limit.compactText) rounds"
        case .residue: "a value reaches at least \(percent.compactText) % of the nodes"
        case .detectionTime: "95 % of the crashes are known to all within \(time)"
        case .falseDeaths where limit == 0: "no live node is declared dead"
        case .falseDeaths: "at most \(limit.compactText) live nodes are declared dead in a run"
        default: nil
        }
    }
}
