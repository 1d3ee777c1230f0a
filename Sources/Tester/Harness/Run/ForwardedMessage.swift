package import Engine
package import Maelstrom
import Workloads

/// A message that a node sent under a client's name, such as a request forwarded to the leader. The
/// reply goes to the client.
///
/// For example, n1 prints `{"src":"c4","dest":"n0","body":{"type":"read","key":1,"msg_id":7}}`.
package struct ForwardedMessage: Sendable {
    /// The name of the node that sent it.
    package let node: String
    /// The name of the client in `src`.
    package let client: String
    /// The name of the node or the service that gets it.
    package let receiver: String
    package let body: JSONObject
    package let at: Instant
}

/// Messages that nodes forward under a client's name. As in Maelstrom, they have no latency, and
/// cross partitions. They are written to the log, but are not events of the simulation's trace.
///
/// The receiver is a node or a *service*, such as the key-value store `lin-kv`, which the tester
/// itself provides.
extension ProcessRun {
    /// Sends a message that the node at `nodeIndex` has printed with a client's name as `src`.
    func forward(_ message: PrintedMessage, from nodeIndex: Int, to destination: NodeID) {
        let node = plan.nodeNames[nodeIndex]
        let forwarded = ForwardedMessage(
            node: node, client: message.source, receiver: message.destination, body: message.body,
            at: timeOfRun)
        pendingNotifications.append(.forwarded(forwarded))

        // The log keeps both the node that really sent it and the client in its `src`.
        trafficLog.recordSend(
            message.body, message.body.bytes, from: node, source: message.source,
            to: message.destination, at: timeOfRun)

        // The simulation carries it like a client's request, of which it knows only the number.
        // Requests have no negative numbers, so forwarded messages get -1, -2 ….
        forwardCount += 1
        let number = -forwardCount
        forwardsInFlight[number] = forwarded
        latestForwards[forwarded.client] = forwarded

        // Before the first operation there is no network yet.
        if simulation == nil {
            deliverForwarded(number, at: destination)
        } else {
            simulation?.forward(number, to: destination)
        }
    }

    /// Returns the node or service to which a client's pending request was forwarded; nil if it was
    /// not forwarded.
    func forwardingTarget(of call: ClientTracker.PendingCall) -> String? {
        guard let message = latestForwards[call.clientName],
            message.body["msg_id"]?.integer == call.messageID
        else { return nil }
        return message.receiver
    }

    /// Delivers the forwarded message with this number. Returns false if there is none.
    @discardableResult
    func deliverForwarded(_ number: Int, at destination: NodeID) -> Bool {
        guard let message = forwardsInFlight.removeValue(forKey: number) else { return false }

        if let service = serviceIndex(of: destination) {
            answer(message, byService: service)
        } else {
            write(message.body.bytes, from: message.client, to: destination)
        }
        return true
    }

    /// Lets a service reply to the client. The node that forwarded the request is responsible for
    /// any mistake.
    private func answer(_ message: ForwardedMessage, byService service: Int) {
        // `remark` describes what is wrong with the request, if anything.
        let (reply, remark) = services.reply(to: message.body, at: service, from: message.client)
        let nodeIndex = plan.nodeNames.firstIndex(of: message.node) ?? 0
        if let remark { report(.wrongCall, nodeIndex, remark) }

        // A reply that the client no longer waits for is dropped silently.
        guard let reply, case .reply = clientTracker.disposition(of: reply, sentTo: message.client)
        else { return }
        handleReply(
            NodeReply(
                body: reply, source: message.receiver, client: message.client, nodeIndex: nodeIndex,
                line: reply.bytes[...]))
    }
}
