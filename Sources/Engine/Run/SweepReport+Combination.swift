extension SweepReport {
    /// One scenario of a sweep, with its runs, which differ only in their seeds.
    public struct Combination: Sendable {
        /// The scenario, with the seed of the first run.
        public let scenario: Scenario
        /// The runs, by ascending seeds.
        public let outcomes: [RunOutcome]

        /// Creates a combination from the runs of `scenario`, in any order.
        public init(scenario: Scenario, outcomes: [RunOutcome]) {
            self.outcomes = outcomes.sorted { $0.seed < $1.seed }
            self.scenario = scenario.seeded(self.outcomes.first?.seed ?? scenario.seed)
        }

        /// True if there are runs and none of them is invalid.
        public var isValid: Bool { !outcomes.isEmpty && outcomes.allSatisfy(\.isValid) }

        /// True if there are runs and none has failed. This is stricter than `isValid`: a run that
        /// ended early counts as valid, but has failed if a missing value had already stopped
        /// spreading.
        private var isFreeOfFailures: Bool {
            !outcomes.isEmpty && !outcomes.contains(where: \.hasFailed)
        }

        // MARK: On the axes of a sweep

        /// Returns the mean of `quantity` over the runs in which it is known and finite.
        package func mean(of quantity: Quantity) -> MeanEstimate {
            MeanEstimate(of: outcomes.compactMap { value(of: quantity, in: $0) })
        }

        /// Returns the number of runs that have the quantities of both `axes`.
        package func measuredCount(by axes: Axes) -> Int {
            outcomes.count { value(of: axes.x, in: $0) != nil && value(of: axes.y, in: $0) != nil }
        }

        /// True if no run has failed, and all have the quantities of both `axes`.
        package func isComparable(by axes: Axes) -> Bool {
            isFreeOfFailures && measuredCount(by: axes) == outcomes.count
        }

        /// Returns the value of `quantity`; nil if it is unknown or not finite.
        private func value(of quantity: Quantity, in outcome: RunOutcome) -> Double? {
            let value = quantity.value { operand in
                operand.metric.setting(in: scenario) ?? outcome.value(of: operand)
            }
            guard let value, value.isFinite else { return nil }
            return value
        }

        // MARK: In a challenge

        /// The number of runs that have both quantities that challenges limit: messages per
        /// operation, and the stable latency. The sweep's axes play no part here.
        public var measuredCount: Int { outcomes.count(where: \.isMeasured) }

        /// True if no run has failed, and all have both quantities that challenges limit.
        public var isComparable: Bool { isFreeOfFailures && measuredCount == outcomes.count }

        package func result(in challenge: BroadcastChallenge) -> ChallengeResult {
            challenge.result(of: outcomes, in: scenario)
        }

        /// Returns the number of runs that stay below `limits`.
        public func count(within limits: ChallengeLimits) -> Int {
            outcomes.count { $0.isWithin(limits) }
        }

        /// True if there are runs and all of them stay below `limits`.
        public func isWithin(_ limits: ChallengeLimits) -> Bool {
            !outcomes.isEmpty && count(within: limits) == outcomes.count
        }
    }
}
