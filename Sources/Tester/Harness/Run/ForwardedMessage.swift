package import Engine
package import Maelstrom

/// A message that a node sent under a client's name, such as a request forwarded to the leader. The
/// reply goes to the client.
///
/// For example, n1 prints `{"src":"c4","dest":"n0","body":{"type":"read","key":1,"msg_id":7}}`.
///
/// As in Maelstrom, these messages have no latency, and cross partitions. They are written to the
/// log, but are not events of the simulation's trace.
package struct ForwardedMessage: Sendable {
    package let node: String
    /// The name of the client in `src`.
    package let client: String
    /// The name of the node or the service that gets it.
    package let receiver: String
    package let body: JSONObject
    package let at: Instant
}

/// The simulation carries such a message like a client's request, of which it knows only the
/// number. Requests have no negative numbers, so forwarded messages get -1, -2 ….
final class ForwardTracker {
    private var messagesInFlight: [Int: ForwardedMessage] = [:]
    private var count = 0
    /// The latest forwarded message of each client, even if it has arrived.
    private var latestMessages: [String: ForwardedMessage] = [:]

    /// Keeps a message until it is delivered, and returns its number.
    func add(_ message: ForwardedMessage) -> Int {
        count += 1
        let number = -count
        messagesInFlight[number] = message
        latestMessages[message.client] = message
        return number
    }

    func take(_ number: Int) -> ForwardedMessage? { messagesInFlight.removeValue(forKey: number) }

    /// Returns the node or service to which a client's pending request was forwarded; nil if it was
    /// not forwarded.
    func receiver(of call: ClientTracker.PendingCall) -> String? {
        guard let message = latestMessages[call.clientName],
            message.body["msg_id"]?.integer == call.messageID
        else { return nil }
        return message.receiver
    }
}
