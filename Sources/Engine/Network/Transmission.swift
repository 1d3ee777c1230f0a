/// The time that a message spends at its sender under a bandwidth limit.
package struct Transmission: Hashable, Sendable {
    /// The queuing delay: the wait until the messages that were queued earlier have left.
    package var queue = TimeSpan.zero
    /// The transmission delay: the message's size divided by the bandwidth.
    package var upload = TimeSpan.zero
    /// The number of messages with the same values that the sender queued directly before this
    /// message, at the same instant. If a node floods a value to three neighbours, the counts are
    /// 0, 1 and 2. `UplinkLog` does the counting; without that log, the count stays 0.
    package var earlierCopyCount = 0

    package init(queue: TimeSpan = .zero, upload: TimeSpan = .zero) {
        self.queue = queue
        self.upload = upload
    }

    package var total: TimeSpan { queue + upload }
}
