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
            node: plan.names[nodeIndex], client: message.source, receiver: message.destination,
            body: message.body, at: timeOfRun)
        news.append(.forwarded(forwarded))
        trafficLog.add(
            message.body, message.body.bytes, from: plan.names[nodeIndex],
            signed: message.source, to: message.destination, at: timeOfRun)
        forwardCount += 1
        let number = -forwardCount
        (forwards[number], latestForwards[forwarded.client]) = (forwarded, forwarded)
        if simulation == nil {
            arrive(number, at: destination)
        } else {
            simulation?.forward(number, to: destination)
        }
    }

    /// Returns the node or service to which a request was forwarded; nil if it was not forwarded.
    func receiver(of call: ClientTracker.OpenCall) -> String? {
        let message = latestForwards[call.client]
        return message?.body["msg_id"]?.integer == call.messageID ? message?.receiver : nil
    }

    /// Delivers the forwarded message with this number. Returns false if there is none.
    @discardableResult
    func arrive(_ number: Int, at destination: NodeID) -> Bool {
        guard let message = forwards.removeValue(forKey: number) else { return false }
        guard destination.index >= plan.names.count else {
            write(message.body.bytes, from: message.client, to: destination)
            return true
        }
        let (body, remark) = services.reply(
            to: message.body, at: destination.index - plan.names.count, from: message.client)
        let nodeIndex = plan.names.firstIndex(of: message.node) ?? 0
        if let remark { report(.wrongCall, nodeIndex, remark) }
        // A reply that the client no longer waits for is dropped silently.
        if let body, case .reply = tracker.disposition(of: body, by: message.client) {
            reply(
                body, to: message.client, from: message.receiver, by: nodeIndex,
                body.bytes[...])
        }
        return true
    }
}
