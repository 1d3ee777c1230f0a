import Engine

extension Fact {
    /// Creates the caution that the model is unreliable for one of `scenarios`; nil if it is not.
    init?(limitOfModelIn scenarios: [Scenario]) {
        let limits = scenarios.lazy.compactMap {
            $0.broadcastProtocol.traits.limitOfModel?($0.workload.valueSize)
        }
        guard let limit = limits.first else { return nil }
        self.init("caution", limit)
    }
}

extension Fact {
    /// The advice for a split brain.
    static let rejoinAdvice = Fact(
        "advice",
        "memberlist never contacts a dead node again: add " + "'--rejoin-interval 30s'".unbroken)
}
