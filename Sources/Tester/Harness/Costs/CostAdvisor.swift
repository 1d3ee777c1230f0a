import Engine
import Text

/// The ways in which real nodes could send fewer messages, each with the cost that would remain.
///
/// The run has no faults, because only then do a challenge's limits apply. The savings in this file
/// remove messages that the audit has counted; `CostAdvisor+Designs` estimates other designs.
struct CostAdvisor {
    struct Saving {
        /// The waste and its fix, as sentences without their full stops.
        let finding: String
        let fix: String
        /// The number of messages that the run would have needed.
        let remainingCount: Int
        /// True if the change may well save more.
        var isUpperBound = false
    }

    /// The interval of the anti-entropy that replaces acknowledgements. Two rounds fit into the
    /// recovery period.
    static let repairInterval = TimeSpan.seconds(5)

    let audit: TrafficAudit
    let traffic: TrafficCounts
    let scenario: Scenario
    /// The limits whose latencies the advice must keep.
    let limits: ChallengeLimits

    /// The three largest savings, the largest first.
    var advice: [String] {
        // Nodes that spread values by exchanges need the messages that look wasted.
        let reliesOnExchanges = audit.deliveries.exchangedCount * 2 > audit.deliveries.count
        let savings =
            reliesOnExchanges
            ? [pushing]
            : [
                sendingBack, retries, emptyBatches, wholeSets, acknowledgements, control, star,
                batches,
            ]

        return savings.compactMap(\.self).filter { matters(total - $0.remainingCount) }
            .sorted { $0.remainingCount < $1.remainingCount }.prefix(3).map { saving in
                let cost = traffic.perOperation(saving.remainingCount) ?? 0
                return "\(saving.finding). \(saving.fix). That alone would leave about "
                    + "\(cost.fixed(1)) msgs/op\(saving.isUpperBound ? ", or fewer" : "")."
            }
    }

    // MARK: Amounts

    var total: Int { traffic.serverSendCount }

    /// The time in which clients work, and the time in which timers fire.
    var busyTime: TimeSpan { scenario.workload.timeLimit ?? .zero }
    var wholeTime: TimeSpan { busyTime + scenario.recovery }

    /// Returns true if `count` messages are at least 5 % of all.
    func matters(_ count: Int) -> Bool { count * 20 >= total }

    /// Returns a part of all messages, such as `24 of the 96 messages per value`.
    func share(_ count: Int) -> String {
        "\(count.per(traffic.broadcastCount)) of the \(total.per(traffic.broadcastCount)) "
            + "messages per value"
    }

    /// The links over which values are pushed regularly. Even a leaf pushes its own clients'
    /// values.
    var pushLinks: [TrafficAudit.Link: LinkHistory] {
        let minCount = traffic.broadcastCount / scenario.nodeCount / 3
        return audit.links.filter { $0.value.pushed.count > minCount }
    }

    /// True if nodes send most values back. A few go back by accident, if two threads handle two
    /// copies that have arrived together.
    var sendsBack: Bool {
        let links = pushLinks.values
        let backCount = links.reduce(0) { $0 + $1.learned.intersection($1.pushed).count }
        return backCount * 2 > links.reduce(0) { $0 + $1.learned.count }
    }

    /// Returns the number of messages that anti-entropy needs on `linkCount` one-way links.
    func repairCount(on linkCount: Int) -> Int {
        linkCount * Int(wholeTime.microseconds / Self.repairInterval.microseconds)
    }

    /// Returns `count` messages that are due to `habit`, plus as many acknowledgements as such
    /// messages get now.
    func withAcknowledgements(_ count: Int, of habit: Habit) -> Int {
        count * audit.fullCount(of: habit) / max(1, audit.ownCount(of: habit))
    }

    private var acknowledgementCount: Int { audit.counts[.acknowledgement] ?? 0 }

    /// The mean time until a first retry, if many leave before a reply can arrive; otherwise nil.
    private var earlyRetryDelay: TimeSpan? {
        let early = audit.links.values.map(\.earlyRetries)
        let count = early.reduce(0) { $0 + $1.count }
        guard count > 0, count * 10 >= audit.ownCount(of: .retrying),
            matters(audit.fullCount(of: .retrying))
        else { return nil }
        return early.reduce(TimeSpan.zero) { $0 + $1.totalDelay } / Int64(count)
    }

    // MARK: Habits

    private func saving(from habit: Habit, _ predicate: String, fix: String, adding extra: Int = 0)
        -> Saving
    {
        Saving(
            finding: "\(share(audit.ownCount(of: habit))) \(predicate)", fix: fix,
            remainingCount: total - audit.fullCount(of: habit) + extra)
    }

    /// The anti-entropy that keeps nodes correct without retries; nothing if they already have it.
    private var replacementForRetries: (clause: String, count: Int) {
        let hasAntiEntropy = audit.latestWholeSet.sinceStart > busyTime / 2
        if hasAntiEntropy { return (", and leave losses to your anti-entropy", 0) }
        return (
            ", and repair losses by sending all values to each neighbour every "
                + Self.repairInterval.spaced, repairCount(on: pushLinks.count)
        )
    }

    private var sendingBack: Saving? {
        guard sendsBack else { return nil }
        return saving(
            from: .sendingBack, "go back to their sender",
            fix: "Skip the neighbour that a value came from")
    }

    private var retries: Saving {
        let timeout = (audit.roundTrip * 5).spaced
        guard acknowledgementCount > 0 else {
            let repair = replacementForRetries
            return saving(
                from: .retrying, "only repeat earlier messages on their link",
                fix: "Send each value over a link once" + repair.clause, adding: repair.count)
        }
        guard let delay = earlyRetryDelay else {
            return saving(
                from: .retrying, "are retries, although no message was lost",
                fix: "Retry a value only if it is still unacknowledged after \(timeout)")
        }

        let milliseconds = max(1, Int((delay.inMilliseconds / 5).rounded()) * 5)
        return saving(
            from: .retrying,
            "are retries: values are sent again after \(milliseconds) ms, before a reply can arrive "
                + "(\(audit.roundTrip.spaced))",
            fix: "Wait \(timeout) before a retry")
    }

    private var emptyBatches: Saving {
        saving(from: .sendingEmptyBatches, "are empty batches", fix: "Skip a batch without values")
    }

    private var wholeSets: Saving {
        saving(
            from: .sendingWholeSets, "contain their sender's whole set",
            fix: "Send it only every \(Self.repairInterval.spaced), to each neighbour",
            adding: withAcknowledgements(repairCount(on: pushLinks.count), of: .sendingWholeSets))
    }

    // MARK: Control messages

    private var acknowledgements: Saving? {
        // A time-out that is too short is a bug, which should be fixed before the design changes.
        let hasShortTimeout = earlyRetryDelay != nil && audit.fullCount(of: .retrying) * 3 > total
        guard matters(acknowledgementCount), !hasShortTimeout else { return nil }

        let repair = replacementForRetries
        let savedCount = acknowledgementCount + audit.ownCount(of: .retrying)
        return Saving(
            finding: "\(share(acknowledgementCount)) are acknowledgements",
            fix: "Send values without asking for a reply" + repair.clause,
            remainingCount: total - savedCount + repair.count)
    }

    private var control: Saving? {
        let others = audit.kinds.filter { !$0.acknowledges }
        guard let kind = others.max(by: { $0.controlCount < $1.controlCount }) else { return nil }
        return Saving(
            finding: "\(share(kind.controlCount)) are '\(kind.name)' messages without values",
            fix: "Send a fifth as many, if your protocol allows it",
            remainingCount: total - (kind.controlCount + kind.replyCount) * 4 / 5)
    }
}
