extension Scenario {
    /// The reason why the model is known to be wrong for this scenario; nil if it is not. Reports
    /// on such runs carry it as a caution, and name no winner.
    package var modelCaveat: String? {
        broadcastProtocol.traits.wording.valueSizeCaveat?(workload.valueSize)
    }
}
