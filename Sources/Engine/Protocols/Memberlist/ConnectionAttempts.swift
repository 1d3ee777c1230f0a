/// The attempts of a `SWIMNode` to open a connection. As in TCP, they come at once, and 1, 3 and
/// 7 s later. Packet loss can make an attempt fail, but an open connection delivers everything.
struct ConnectionAttempts: Sendable {
    private static let maxRetries = 3

    /// The time of the next attempt; the distant future if none is planned.
    private(set) var nextAttemptTime = Instant.distantFuture
    private var failureCount = 0

    /// Creates a series of attempts that has not started.
    init() {}

    init(startingAt now: Instant) { nextAttemptTime = now }

    /// Makes the attempt that is due, if any, and returns true if the connection has opened.
    mutating func connectIfDue(to peer: NodeID, on host: inout some NodeHost) -> Bool {
        guard nextAttemptTime <= host.now else { return false }

        let isOpen = host.canReach(peer) && !host.losesHandshake(with: peer)
        if isOpen { nextAttemptTime = .distantFuture } else { recordFailure() }
        return isOpen
    }

    private mutating func recordFailure() {
        if failureCount < Self.maxRetries {
            nextAttemptTime = nextAttemptTime + .seconds(1 << Int64(failureCount))
        } else {
            nextAttemptTime = .distantFuture
        }
        failureCount += 1
    }
}
