package import Engine
package import Maelstrom
import Workloads

/// A message that a node sent under a client's name, such as a request forwarded to the leader. The
/// reply goes to the client.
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
extension ProcessRun {
    func forward(_ message: PrintedMessage, from nodeIndex: Int, to destination: NodeID) {
        let forwarded = ForwardedMessage(
            node: plan.nodeNames[nodeIndex], client: message.source, receiver: message.destination,
            body: message.body, at: timeOfRun)
        pendingNotifications.append(.forwarded(forwarded))
        trafficLog.recordSend(
            message.body, message.body.bytes, from: plan.nodeNames[nodeIndex],
            source: message.source, to: message.destination, at: timeOfRun)
        forwardCount += 1
        let number = -forwardCount
        (forwardsInFlight[number], latestForwards[forwarded.client]) = (forwarded, forwarded)
        if simulation == nil {
            deliverForwarded(number, at: destination)
        } else {
            simulation?.forward(number, to: destination)
        }
    }

    /// Returns the node or service to which a request was forwarded; nil if it was not forwarded.
    func forwardingTarget(of call: ClientTracker.PendingCall) -> String? {
        let message = latestForwards[call.client]
        return message?.body["msg_id"]?.integer == call.messageID ? message?.receiver : nil
    }

    /// Delivers the forwarded message with this number. Returns false if there is none.
    @discardableResult
    func deliverForwarded(_ number: Int, at destination: NodeID) -> Bool {
        guard let message = forwardsInFlight.removeValue(forKey: number) else { return false }
        guard destination.index >= plan.nodeNames.count else {
            write(message.body.bytes, from: message.client, to: destination)
            return true
        }
        let (body, remark) = services.reply(
            to: message.body, at: destination.index - plan.nodeNames.count, from: message.client)
        let nodeIndex = plan.nodeNames.firstIndex(of: message.node) ?? 0
        if let remark { report(.wrongCall, nodeIndex, remark) }
        // A reply that the client no longer waits for is dropped silently.
        if let body, case .reply = clientTracker.disposition(of: body, by: message.client) {
            handleReply(
                body, to: message.client, from: message.receiver, by: nodeIndex,
                body.bytes[...])
        }
        return true
    }
}
