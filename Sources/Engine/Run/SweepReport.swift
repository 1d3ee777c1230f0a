/// The results of several scenarios, each under several seeds.
public struct SweepReport: Sendable {
    /// A scenario and its runs, which differ only in their seeds.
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

        /// True if there are runs and all of them are valid.
        public var isValid: Bool { !outcomes.isEmpty && outcomes.allSatisfy(\.isValid) }

        /// The number of runs that measured both statistics of the Pareto front.
        public var measuredCount: Int { outcomes.count(where: \.isMeasured) }

        /// True if all runs are valid and measured both statistics of the Pareto front. Only such
        /// combinations can be compared.
        public var isComparable: Bool { isValid && measuredCount == outcomes.count }

        /// Returns the number of runs with messages per operation and `latency`.
        package func measuredCount(by latency: Metric) -> Int {
            outcomes.count { $0.isMeasured(by: latency) }
        }

        /// True if all runs are valid, and have messages per operation and `latency`.
        package func isComparable(by latency: Metric) -> Bool {
            isValid && measuredCount(by: latency) == outcomes.count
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

    /// The combinations, in the order of reports.
    public let combinations: [Combination]

    /// Creates the report on `combinations`.
    public init(_ combinations: [Combination]) {
        self.combinations = combinations
    }

    /// True if the challenge's limits and the reference curve apply to every scenario.
    public var isChallenge: Bool {
        !combinations.isEmpty
            && combinations.allSatisfy { ChallengeLimits.areMeant(for: $0.scenario) }
    }

    /// The latency by which combinations are compared: the maximum propagation latency or, for the
    /// challenges, Maelstrom's estimate of it.
    package var latency: Metric {
        isChallenge ? .stable(1) : .latency(1)
    }

    /// The Pareto front: indices in `combinations`, by ascending latency. O(c log c).
    ///
    /// It holds the comparable combinations that are not dominated. A combination dominates another
    /// if it is lower in mean messages per operation or mean `latency`, and higher in neither.
    public var front: [Int] {
        let metric = latency
        let points = combinations.indices.compactMap { index -> FrontPoint? in
            guard combinations[index].isComparable(by: metric),
                let latency = combinations[index].outcomes.mean(of: metric).mean,
                let messages = combinations[index].outcomes.mean(of: .messagesPerOperation).mean
            else { return nil }
            return FrontPoint(index: index, latency: latency, messages: messages)
        }
        var front: [FrontPoint] = []
        for point in points.sorted(by: FrontPoint.comesFirst) {
            guard let last = front.last else {
                front.append(point)
                continue
            }
            let isEqual = point.messages == last.messages && point.latency == last.latency
            if point.messages < last.messages || isEqual { front.append(point) }
        }
        return front.map(\.index)
    }

    /// Returns the combination with the fewest mean messages per operation among those whose runs
    /// all stay below each of `limits`; nil if there is none.
    public func cheapest(within limits: [ChallengeLimits]) -> Combination? {
        combinations.filter { combination in limits.allSatisfy(combination.isWithin) }
            .compactMap { combination in
                combination.outcomes.mean(of: .messagesPerOperation).mean.map { (combination, $0) }
            }
            .min { $0.1 < $1.1 }?.0
    }
}

private struct FrontPoint {
    let index: Int
    let latency: Double
    let messages: Double

    static func comesFirst(_ left: FrontPoint, _ right: FrontPoint) -> Bool {
        (left.latency, left.messages, left.index) < (right.latency, right.messages, right.index)
    }
}
