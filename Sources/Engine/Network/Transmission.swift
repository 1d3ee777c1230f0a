/// The time that a message spends at its sender under a bandwidth limit.
package struct Transmission: Hashable, Sendable {
    /// The queuing delay: the wait for the messages before it.
    package var queue = TimeSpan.zero
    /// The transmission delay: its size divided by the bandwidth.
    package var upload = TimeSpan.zero
    /// The number of messages with the same values that the sender queued directly before it, at
    /// the same instant. Only a watched run counts them.
    package var earlierCopyCount = 0

    package init(queue: TimeSpan = .zero, upload: TimeSpan = .zero) {
        self.queue = queue
        self.upload = upload
    }

    /// The time until its last byte has left.
    package var total: TimeSpan { queue + upload }
}
