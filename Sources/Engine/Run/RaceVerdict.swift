/// The winner of a race between two scenarios, and the reasons; see `RaceReport.verdict`.
public struct RaceVerdict: Hashable, Sendable {
    /// The sides whose values all reached every node.
    public let complete: [RaceReport.Side]
    /// The side with the lower cost, usually messages per operation; nil if the difference is not
    /// significant.
    public let cheaper: RaceReport.Side?
    /// The side with the lower latency, usually the maximum; nil if the difference is not
    /// significant.
    public let faster: RaceReport.Side?
    /// False if there is no latency to compare. Fewer messages alone do not win a race.
    package var areLatenciesKnown = true

    public init(
        complete: [RaceReport.Side], cheaper: RaceReport.Side?, faster: RaceReport.Side?
    ) {
        self.complete = complete
        self.cheaper = cheaper
        self.faster = faster
    }

    /// The only complete side. If both are complete, the side that is better in messages or latency
    /// and worse in neither; nil if there is none.
    public var winner: RaceReport.Side? {
        guard complete.count == 2 else { return complete.first }
        guard areLatenciesKnown else { return nil }
        if let cheaper, let faster, cheaper != faster { return nil }
        return cheaper ?? faster
    }

    /// Returns the reasons, such as `heap wins: it needs fewer messages and is faster`; nil if no
    /// difference is shown.
    ///
    /// `names` are those of the sides a and b. `verb` follows the winner's name, such as `wins`;
    /// nil to leave it out. `cost` and `speed` describe the better side or, if neither is better,
    /// both sides.
    public func text(
        names: [String], verb: String?, cost: (better: String, equal: String),
        speed: (better: String, equal: String)
    ) -> String? {
        let name = { (side: RaceReport.Side) in names[side == .a ? 0 : 1] }
        guard let first = cheaper ?? faster else { return nil }

        // A trade-off: one side is cheaper, and the other is faster.
        if let faster, faster != first {
            return "\(name(first)) \(cost.better), but \(name(faster)) \(speed.better)"
        }

        let reasons =
            if cheaper == nil {
                "\(speed.better); \(cost.equal)"
            } else if faster == nil {
                "\(cost.better); \(speed.equal)"
            } else {
                "\(cost.better) and \(speed.better)"
            }
        guard let verb else { return "\(name(first)) \(reasons)" }
        return "\(name(first)) \(verb): it \(reasons)"
    }
}
