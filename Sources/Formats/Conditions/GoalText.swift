import ArgumentParser
package import Engine
import Text

/// The conditions after `--goal`, such as `p99 <= 1s`, and their wording in reports.
package enum GoalText {
    /// An explanation for the help. It leaves out the metrics that count the moves in a puzzle.
    package static let help = """
        A goal is a condition on a metric, as in a lesson. 'p99 <= 1s' means that 99 % of the \
        values reach all nodes within a second. Goals are met if they hold in \
        \(RunTally.requiredPercentage) % of the runs. Others are 'msgs/op < 20 and residue <= 1%', \
        'reached at 1.5 >= 20' and 'max <= 2 * median'. The metrics are \
        \(Metric.nameList(of: Metric.all.filter { $0.subject != .moves })); \
        docs/reference/metrics.md defines them.
        """

    /// The note below a table that has the values of goals.
    package static let ruleNote =
        "goals must hold in \(RunTally.requiredPercentage) % of the runs; their figures leave out "
        + "the worst \(100 - RunTally.requiredPercentage) %"

    /// Parses goals such as `msgs/op < 20 and residue <= 1%`. Throws a `ValidationError` that says
    /// what is expected.
    package static func parse(_ text: String) throws -> [Goal] {
        let goals = try Condition.parseAll(in: text)
        guard !goals.isEmpty else {
            throw ValidationError("a goal must compare a metric, as in 'p99 <= 1s'")
        }
        return goals.map(canonical)
    }

    /// Returns the goal in the one form that reports use: `median` for the alias `p50`, and
    /// `residue <= 25%` for `reached >= 75%`.
    private static func canonical(_ goal: Goal) -> Goal {
        let quantity = withOwnName(goal.quantity)
        switch goal.bound {
        case .quantity(let other):
            return Goal(quantity, goal.relation, .quantity(withOwnName(other)))
        case .number(let limit):
            return residueGoal(for: quantity, goal.relation, limit)
                ?? Goal(quantity, goal.relation, goal.bound)
        }
    }

    /// Returns the quantity under the name of its metric: `median` for `p50`. A quantity with a
    /// time keeps its text.
    private static func withOwnName(_ quantity: Quantity) -> Quantity {
        let hasTime = quantity.instant != nil
        return hasTime ? quantity : Quantity(quantity.metric)
    }

    /// Returns a lower limit on the share of the nodes reached as an upper limit on the *residue*,
    /// the share not reached: `reached >= 75%` becomes `residue <= 25%`. Nil for any other goal.
    private static func residueGoal(
        for quantity: Quantity, _ relation: Condition.Relation, _ limit: Double
    ) -> Goal? {
        // `reached` is a number of nodes, and `reached-share` their share. As a number of nodes,
        // 'reached >= 0.99' would need just one, so a limit of at most 1 is taken for a share too.
        guard ["reached", "reached-share"].contains(quantity.text), limit <= 1 else { return nil }

        switch relation {
        case .atLeast: return Goal(Quantity(.residue), .atMost, .number(1 - limit))
        case .above where quantity.metric.unit == .share:
            // Only for `reached-share`, since 'reached > 1' makes sense as a number of nodes.
            return Goal(Quantity(.residue), .below, .number(1 - limit))
        default: return nil
        }
    }

    /// Returns the goal as a sentence without a full stop:
    /// `99 % of the values are at all nodes within 1 s`. A goal that has no wording stays a
    /// formula: `diameter <= 5`.
    package static func sentence(for goal: Goal) -> String {
        let isAtEndOfRun = goal.quantity.instant == nil
        if goal.relation == .atMost, isAtEndOfRun, let limit = goal.upperLimit,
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

    /// Returns `metric <= limit` in words; nil if the metric has no wording.
    private static func words(for metric: Metric, atMost limit: Double) -> String? {
        // Each quantile has its own metrics of time: `p99` has the share 0.99, and `max` has 1.
        for share in Quantiles<Int>.shares {
            let percentage = Int((share * 100).rounded())
            let values = share == 1 ? "every value is" : "\(percentage) % of the values are"
            if metric == .timeToAllNodes(share) {
                return "\(values) at all nodes within \(timeText(milliseconds: limit))"
            }
            if metric == .timeToNearlyAllNodes(share) {
                return "\(values) at 99 % of the nodes within \(timeText(milliseconds: limit))"
            }
        }

        return switch metric {
        case .messagesPerOperation, .bytesPerOperation:
            "at most \(limit.compactText) \(metric.title)"
        case .rounds: "convergence within \(limit.compactText) rounds"
        case .residue: "a value reaches at least \(percentReached(residue: limit)) % of the nodes"
        case .detectionTime:
            "every crash is known to all within \(timeText(milliseconds: limit))"
        case .falseDeaths where limit == 0: "no live node is declared dead"
        case .falseDeaths: "at most \(limit.compactText) live nodes are declared dead in a run"
        default: nil
        }
    }

    /// Returns `1 s` for 1000. The number is clamped, so that its microseconds fit `Int64`.
    private static func timeText(milliseconds: Double) -> String {
        let clamped = max(-1e12, min(milliseconds, 1e12))
        return TimeSpan.microseconds(Int64(clamped * 1_000)).spaced
    }

    /// Returns `75` for a residue of 0.25, with at most six decimals.
    private static func percentReached(residue: Double) -> String {
        let percent = ((1 - residue) * 1e8).rounded() / 1e6
        return percent.compactText
    }
}

extension RunTally {
    /// The counts in a sentence: `97 of 100 runs`.
    package var text: String { "\(metCount) of \(runCount.withNoun("run"))" }

    /// The counts in a table: `97/100`.
    package var fraction: String { "\(metCount)/\(runCount)" }
}
