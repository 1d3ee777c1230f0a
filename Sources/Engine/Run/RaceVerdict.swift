/// The winner of a race, and the reasons.
package struct RaceVerdict: Hashable, Sendable {
    /// The sides that have no invalid run, such as a run in which a value missed a node.
    package let complete: [RaceReport.Side]
    /// The side with the lower cost, usually messages per operation; nil if the difference is not
    /// significant.
    package let cheaper: RaceReport.Side?
    /// The side with the lower latency, usually the maximum; nil if the difference is not
    /// significant.
    package let faster: RaceReport.Side?
    /// False if there is no latency to compare. Fewer messages alone do not win a race.
    package var areLatenciesKnown = true
    /// False if the model is known to be wrong for a side. There is then no winner.
    package var isModelReliable = true

    package init(
        complete: [RaceReport.Side], cheaper: RaceReport.Side?, faster: RaceReport.Side?
    ) {
        self.complete = complete
        self.cheaper = cheaper
        self.faster = faster
    }

    /// The winner, by the first rule that applies:
    ///
    /// 1. Only one side is complete: that side. If neither is complete: nil.
    /// 2. The latencies are unknown, or one side is cheaper and the other faster: nil.
    /// 3. The side that is cheaper, faster, or both; nil if there is none.
    package var winner: RaceReport.Side? {
        guard isModelReliable else { return nil }

        let areBothComplete = complete.count == 2
        guard areBothComplete else { return complete.first }
        guard areLatenciesKnown else { return nil }
        if let cheaper, let faster, cheaper != faster { return nil }
        return cheaper ?? faster
    }

    /// Returns the reasons, such as `tree wins: it needs fewer messages and is faster`; nil if
    /// neither side is cheaper or faster.
    ///
    /// - Parameters:
    ///   - names: The names of the sides a and b, in that order.
    ///   - verb: The word after the better side's name, such as `wins`; nil to leave it out.
    ///   - cost: A phrase for the cheaper side, such as `needs fewer messages`, and a clause for a
    ///     tie, such as `messages are equal`.
    ///   - speed: The same for the latency, such as `is faster` and `latencies are equal`.
    package func text(
        names: [String], verb: String?, cost: (better: String, equal: String),
        speed: (better: String, equal: String)
    ) -> String? {
        let name = { (side: RaceReport.Side) in names[side == .a ? 0 : 1] }
        guard let subject = cheaper ?? faster else { return nil }

        // A trade-off: one side is cheaper, and the other is faster.
        if let faster, faster != subject {
            return "\(name(subject)) \(cost.better), but \(name(faster)) \(speed.better)"
        }

        let reasons =
            if cheaper == nil {
                "\(speed.better); \(cost.equal)"
            } else if faster == nil {
                "\(cost.better); \(speed.equal)"
            } else {
                "\(cost.better) and \(speed.better)"
            }
        guard let verb else { return "\(name(subject)) \(reasons)" }
        return "\(name(subject)) \(verb): it \(reasons)"
    }
}
