/// The messages with values in a node's uplink, as the dashboard lists them.
///
/// The messages are those of the present *busy period*, a time without a break in sending, or of
/// the latest such period while the uplink is idle. `UplinkLog` records them. Each of these
/// messages is called a *copy*, since a node usually sends the same values to several peers.
package struct Uplink: Hashable, Sendable {
    /// The fate of a copy so far, and its usefulness to the receiver.
    package enum Status: Hashable, Sendable {
        /// The copy has not arrived, and the receiver lacks a value in it.
        case stillNeeded
        /// The copy has not arrived, but the receiver has its values by now.
        case noLongerNeeded
        /// The copy has brought the receiver a value.
        case useful
        /// The copy has arrived, and brought nothing new.
        case redundant
        /// The copy was dropped.
        case lost
    }

    /// A control message that the receiver of a copy has sent back, and that names all values of
    /// the copy. An example is GossipSub's IDONTWANT, which says that the receiver has them.
    package struct DeclineNotice: Hashable, Sendable {
        /// The name of the control message.
        package let verb: String
        /// The time from queueing the copy until the control message arrived.
        package let delay: TimeSpan
    }

    package struct Copy: Hashable, Sendable {
        package let message: Message
        package let transmission: Transmission
        package internal(set) var status = Status.stillNeeded
        /// The first notice that was sent before the copy arrived; nil if none has come in.
        package internal(set) var notice: DeclineNotice?
        /// The time at which it has arrived or was lost; `distantFuture` before.
        var finishedAt = Instant.distantFuture

        /// The times at which its first and its last byte leave.
        package var start: Instant { message.sentAt + transmission.queue }
        package var end: Instant { message.sentAt + transmission.total }
    }

    /// The most copies that are listed. The queue of an overloaded uplink grows without bound.
    static let maxListedCopyCount = 128

    /// The start of the period, and the time at which its last byte leaves.
    package let start: Instant
    package let end: Instant
    /// The copies in sending order; empty if the node has sent none.
    package let copies: [Copy]
    /// The numbers of copies that are left out before and after `copies`.
    package let earlierCount: Int
    package let laterCount: Int

    /// Creates the uplink of a period, with the present holders of values in `ledger`.
    init(_ period: UplinkLog.BusyPeriod, ledger: SpreadLedger) {
        start = period.start
        end = period.end
        earlierCount = period.discardedCount

        copies = period.copies.prefix(Self.maxListedCopyCount).map { copy in
            let receiver = copy.message.destination
            let isNoLongerNeeded =
                copy.status == .stillNeeded
                && copy.message.content.values.allSatisfy { value in
                    ledger.holders(of: value).contains(receiver)
                }
            var listed = copy
            if isNoLongerNeeded { listed.status = .noLongerNeeded }
            return listed
        }
        laterCount = period.copies.count - copies.count
    }
}
