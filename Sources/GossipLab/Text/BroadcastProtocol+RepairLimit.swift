import Engine

extension BroadcastProtocol {
    /// A clause about the values that the protocol cannot recover; nil if it recovers all or none.
    var repairLimit: String? {
        repairsLosses ? nil : lazyRepair.map { "\($0) recover only recent values" }
    }
}
