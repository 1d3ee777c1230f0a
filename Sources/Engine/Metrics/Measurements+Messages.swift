/// The counting of messages, both in the whole run and by *period*: the part of a run between two
/// changes of settings.
///
/// A message with one value or a batch counts in the period in which its newest value was
/// broadcast. So a period that has ended can still gain traffic.
///
/// Each message also counts under one *outcome*, which changes as more becomes known. For example:
///
///     it is sent                              undelivered
///     it arrives                             redundant
///     its receiver learns a value from it    useful
extension Measurements {
    /// A message that has arrived.
    struct MessageArrival: Sendable {
        let number: Int
        /// The period in which the message counts.
        let period: PeriodLog.PeriodID
        /// The outcome under which the message counts at present.
        var outcome: MessageOutcome
    }

    /// Records that a message was sent.
    mutating func countSent(
        _ content: Message.Content, from source: NodeID, to destination: NodeID,
        at instant: Instant
    ) {
        sendRate.record(at: instant)
        ledger.countSent(1, towards: content.chargedValue, at: instant)
        let bytes = content.byteCount(from: source, to: destination, valueSize: valueSize)

        // Messages between nodes are numbered from 0, in sending order.
        let number = traffic.serverSendCount
        let period = periods.periodID(ofMessage: number, with: content)
        count(in: period) { $0.countSent(content, bytes: bytes) }
    }

    /// Records that a message has arrived. It counts as not useful at first; if the receiver learns
    /// a value from the message, `learn` corrects the outcome.
    @inline(__always)
    mutating func countMessageArrival(_ content: Message.Content, number: Int) {
        let valueCount = content.valueCount
        let period = periods.periodID(ofMessage: number, with: content)
        count(in: period) {
            $0.serverReceiveCount += 1
            $0.deliveredCopies += valueCount
        }

        if let earlierOutcome = duplicated.takeEarlierOutcome(of: number) {
            // The network has duplicated the message, and it has arrived before. Its outcome stays.
            latestArrival = MessageArrival(number: number, period: period, outcome: earlierOutcome)
        } else {
            // This is the first arrival, so the message has counted as undelivered until now.
            latestArrival = MessageArrival(number: number, period: period, outcome: .undelivered)
            setLatestOutcome(content.outcomeUnlessUseful)
        }
    }

    /// Changes the outcome of the message that arrived last.
    @inline(__always)
    mutating func setLatestOutcome(_ outcome: MessageOutcome) {
        guard let arrival = latestArrival, arrival.outcome != outcome else { return }
        count(in: arrival.period) { $0.outcomes.move(from: arrival.outcome, to: outcome) }
        latestArrival?.outcome = outcome
        if !duplicated.isEmpty { duplicated.record(outcome, of: arrival.number) }
    }

    /// Applies `add` to the traffic of the whole run, and to that of the period of `message`.
    mutating func count(_ message: Message, _ add: (inout TrafficCounts) -> Void) {
        count(in: periods.periodID(ofMessage: message.number, with: message.content), add)
    }

    /// Applies `add` to the traffic of the whole run, and to that of `period`.
    @inline(__always)
    mutating func count(in period: PeriodLog.PeriodID, _ add: (inout TrafficCounts) -> Void) {
        add(&traffic)
        switch period {
        case .ended(let index):
            periods.countTraffic(inEndedPeriod: index, add)
        case .current:
            // Its traffic is not stored, but computed: the whole run's minus the ended periods'.
            break
        }
    }
}
