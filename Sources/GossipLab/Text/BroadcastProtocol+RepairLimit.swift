import Engine

extension BroadcastProtocol {
    /// A clause about the values that the protocol cannot recover, such as `retries do not
    /// recover what a crash erases`. It is nil if the protocol recovers all values or none.
    var repairLimitClause: String? {
        guard let repair else { return nil }
        return switch repair.scope {
        case .recentValues: "\(repair.name) recover only recent values"
        case .lostMessages: "\(repair.name) do not recover what a crash erases"
        case .allValues: nil
        }
    }
}
