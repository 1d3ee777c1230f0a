import Checkers
import Engine
import Maelstrom
import Text

/// Observations on a wrong counter whose nodes add up the numbers that they send each other.
///
/// Say a client adds the *delta* 4 at n1, and n1 sends n0 the *update* `{"type":"share","by":4}`.
/// The 4 is an *entry* of the field `by`. The entry's *owner* is n1, the node at which the 4 is
/// presumed to have been added. `counterUpdates` has the updates that were sent to each node.
///
/// The *adding model* is the guess that a node adds up all entries of one field. `fitCounterModel`
/// returns it only if it reproduces all reads of the nodes that end up wrong.
///
/// `sendOrder` and `arrivalOrder` are a message's positions in the order of all sends and arrivals.
/// The `start` and `end` of an add or a read are the positions of its request and its reply.
extension Diagnosis {
    /// Returns what the updates had brought to the node of a wrong final `read`; nil if the adding
    /// model does not fit, or if no update to that node has the model's field.
    ///
    ///     every read of n0 equals its own clients' adds plus each "by" that had reached it
    ///         40 messages brought 85; the other nodes' clients added 91
    ///         lost on the way: 3 messages with 6
    func observationOfAddedNumbers(
        before read: CounterFailure.Read, _ counter: CounterFailure
    ) -> Observation? {
        guard let model = fitCounterModel(.adding) else { return nil }
        let updates = (counterUpdates[read.node] ?? []).filter { !model.entries(of: $0).isEmpty }
        guard !updates.isEmpty else { return nil }

        func messageCount(_ updates: [CounterModel.Update]) -> String {
            updates.count.withNoun("message")
        }
        // The numbers come from the nodes' messages and may be of any size, so the sum wraps.
        func total(_ updates: [CounterModel.Update]) -> Int {
            updates.flatMap(model.entries).reduce(0) { $0 &+ $1.number }
        }

        let arrived = updates.filter { ($0.message.arrivalOrder ?? .max) < read.call.end }
        let addedElsewhere = nodeNames.filter { $0 != read.node }.map(counter.total).reduce(0, +)
        var evidence = [
            "\(messageCount(arrived)) brought \(total(arrived)); the other nodes' clients added "
                + "\(addedElsewhere)"
        ]

        let lost = updates.filter { $0.message.dropReason != nil }
        if !lost.isEmpty {
            evidence.append("lost on the way: \(messageCount(lost)) with \(total(lost))")
        }

        let withLostReply = arrived.filter { trafficLog.answer(to: $0.message)?.dropReason != nil }
        if !withLostReply.isEmpty {
            evidence.append(
                "arrived, but the reply was lost: \(messageCount(withLostReply)) with "
                    + "\(total(withLostReply))")
        }

        return Observation(
            .wrongResult, at: read.call.answer.sentAt,
            "every read of \(read.node) equals its own clients' adds plus each \"\(model.field)\" "
                + "that had reached it", evidence: evidence)
    }

    /// Returns the first delta that reached a node more often than clients had added it; nil if
    /// there is none, or unless the adding model fits and its field holds single deltas.
    ///
    ///     by 1.300 s, the delta 4 of n1 had been sent to n0 3 times, and clients had added it
    ///     there 2 times
    func observationOfRepeatedDelta(to node: String, _ counter: CounterFailure) -> Observation? {
        guard let model = fitCounterModel(.adding) else { return nil }

        // The messages so far, by the owner of a delta and by the delta.
        var copies: [String: [Int: [Message]]] = [:]
        for update in counterUpdates[node] ?? [] where update.message.arrivalOrder != nil {
            let message = update.message
            for entry in model.entries(of: update) where entry.number != 0 {
                // Count the adds of this delta that the owner had got when the message was sent.
                let addCount = (counter.addsByNode[entry.owner] ?? []).count {
                    $0.delta == entry.number && $0.start < message.sendOrder
                }
                // No such add at the owner: the field does not seem to hold single deltas.
                guard addCount > 0 else { return nil }

                let messages = (copies[entry.owner]?[entry.number] ?? []) + [message]
                copies[entry.owner, default: [:]][entry.number] = messages
                guard messages.count > addCount else { continue }

                return Observation(
                    .wrongResult, at: message.sentAt,
                    "by \(message.sentAt.secondsText), the delta \(entry.number) of \(entry.owner) "
                        + "had been sent to \(node) \(messages.count.times), and clients had added "
                        + "it there \(addCount.times)",
                    evidence: messages.suffix(3).map(traceLine))
            }
        }
        return nil
    }
}
