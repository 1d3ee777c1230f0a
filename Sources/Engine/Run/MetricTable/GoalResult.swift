/// The verdict on some goals, from runs that differ only in their seeds.
///
/// Each run is checked by itself, and the goals are met if enough runs meet them all: see
/// `RunTally`.
package struct GoalResult: Sendable {
    private let goals: [Goal]
    private let runs: [Readings]

    /// The number of runs that meet all goals.
    package let tally: RunTally
    /// The distance from the goals, for ranking: at most 1 if they are met, and 1.5 if enough runs
    /// would meet a limit that is half as high again. Infinite without runs.
    package let limitRatio: Double

    /// `runs` has the values of the goals' quantities in each run. A run without one is a miss.
    package init(of goals: [Goal], in runs: [Readings]) {
        self.goals = goals
        self.runs = runs

        let ratios = runs.map { run in goals.map { $0.limitRatio(in: run) }.max() ?? 0 }
        tally = RunTally(ratios.count { $0 <= 1 }, of: runs.count)
        limitRatio = ratios.decisiveRun(by: \.self) ?? .infinity
    }

    package init(of goals: [Goal], in outcomes: [RunOutcome]) {
        let quantities = goals.quantities
        let runs = outcomes.map { outcome in
            Readings(of: quantities) { outcome.value(of: outcome.quantityForGoal($0)) }
        }
        self.init(of: goals, in: runs)
    }

    package var isMet: Bool { tally.isEnough }

    /// Returns the value of `quantity` in the run that decides its first goal. For `max <= 5s`,
    /// 95 % of the runs stay within that value. Nil if that run has nothing to measure.
    package func decisiveValue(of quantity: Quantity) -> Double? {
        guard let goal = goals.first(where: { $0.quantities.contains(quantity) }) else {
            return nil
        }
        // Ratios tie if the limit is 0, and differences if the right side varies.
        let byExcess = runs.sorted { goal.excess(in: $0) < goal.excess(in: $1) }
        return byExcess.decisiveRun(by: goal.limitRatio(in:))?[quantity]
    }
}

extension Readings {
    /// Creates the readings of `quantities`, which may be expressions, from those of their
    /// operands.
    package init(of quantities: [Quantity], operand reading: (Quantity) -> Double?) {
        self.init()
        for quantity in quantities { self[quantity] = quantity.value(from: reading) }
    }
}
