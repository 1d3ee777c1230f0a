import Charts
import Drawing
import Engine
import Text

/// The *facts* about the selected message: the clauses below its heading, which say what it
/// carried, and what held it up.
///
/// ```
/// new to n4: {3}; it had {1 2}; waited 50 ms for its batch
/// ```
///
/// `record` is the message's history so far. A `forecast`, if there is one, predicts the rest.
extension MessageDetails {
    /// The name of the sending node. It is meaningful only if `isBetweenNodes`.
    private var senderName: String { snapshot.names[record.source] }

    /// Returns the clauses that follow the heading. A set of values in them is shortened to
    /// `setColumns`.
    func facts(setColumns: Int) -> [String] {
        var facts: [String] = []
        if let controlDetails = record.content.controlMessage?.words?.details {
            facts.append(controlDetails)
        }

        // In a protocol that computes a result, such as an average, broadcast values only ride
        // along. They are not why the message was sent, so they are mentioned only if one was new.
        let rule = snapshot.scenario.broadcastProtocol.rule
        let isForComputation = record.content.purpose(under: rule) == .computation
        if record.wasUseful || !isForComputation { facts += valueFacts(setColumns: setColumns) }

        if let batchWaitFact { facts.append(batchWaitFact) }
        facts += transmissionFacts
        if let since = record.waitingSince {
            let span = Self.inMilliseconds(endOrNow - since)
            facts.append("waited \(span) while \(receiverName) was paused")
        }
        return facts + alterationFacts
    }

    /// The clauses that say whether the message was delayed or duplicated.
    private var alterationFacts: [String] {
        var facts: [String] = []
        if record.commandedDelay > .zero {
            facts.append("delayed by \(Self.inMilliseconds(record.commandedDelay))")
        }
        if record.duplicateCount > 0 {
            let isCopyInFlight = record.fate == .delivered && record.copiesInFlight > 0
            facts.append(
                "duplicated \(Int(record.duplicateCount).times)"
                    + (isCopyInFlight ? ", a copy is in flight" : ""))
        }
        return facts
    }

    /// Returns the values of the message and their use to the receiver; empty for a client's
    /// message, and for a message without values.
    private func valueFacts(setColumns: Int) -> [String] {
        guard isBetweenNodes, record.content.valueCount > 0 else { return [] }
        return record.fate == .delivered
            ? factsOfDeliveredValues(setColumns: setColumns)
            : factsOfUndeliveredValues(setColumns: setColumns)
    }

    /// Returns the carried values and, if there is a forecast, whether the receiver has them now.
    private func factsOfUndeliveredValues(setColumns: Int) -> [String] {
        let values = record.content.values
        let count = values.count > 1 ? "\(values.count.grouped) values, " : ""
        let carried = "carries \(count)\(values.setNotation(within: setColumns))"
        guard record.fate == .inFlight, let forecast else { return [carried] }

        let use =
            if forecast.role == .redundant {
                values.count == 1 ? "has it" : "has them all"
            } else {
                values.count == 1 ? "lacks it" : "lacks some"
            }
        return [carried, "\(receiverName) \(use)"]
    }

    /// Returns the values that were new to the receiver, and those that it already had.
    private func factsOfDeliveredValues(setColumns: Int) -> [String] {
        let new = record.newValues
        let newSet = Set(new)
        let known = record.content.values.filter { !newSet.contains($0) }
        if record.outcome == .redundant {
            return ["redundant: \(receiverName) had \(known.setNotation(within: setColumns))"]
        }
        return ["new to \(receiverName): \(new.setNotation(within: setColumns))"]
            + (known.isEmpty ? [] : ["it had \(known.setNotation(within: setColumns))"])
    }

    /// The clause about `batchWait`; nil if there is none, or if it is less than a millisecond.
    private var batchWaitFact: String? {
        guard let batchWait, batchWait >= .milliseconds(1) else { return nil }
        let broadcastProtocol = snapshot.scenario.broadcastProtocol
        let hasSeveralValues = record.content.valueCount > 1

        // A message that may repeat or acknowledge a value need not have waited at all, so its
        // clause only says when the sender got the value.
        let gossipsInRounds = broadcastProtocol.rule.roundInterval != nil
        let mayRepeatValues = hasRealNodes || gossipsInRounds || snapshot.runsProtocolFile
        if mayRepeatValues {
            let value = hasSeveralValues ? "the first value" : "the value"
            return "\(senderName) got \(value) \(Self.inMilliseconds(batchWait)) before sending"
        }

        let subject = hasSeveralValues ? "its first value waited" : "waited"
        let place = snapshot.sendsBatches ? "for its batch" : "at \(senderName)"
        return "\(subject) \(Self.inMilliseconds(batchWait)) \(place)"
    }

    /// The parts of the message's journey under a bandwidth limit: `queue`, the wait in the
    /// sender's uplink (its outgoing connection); `upload`, the time to send the bytes; and
    /// `flight`, the rest. Empty if the first two together took less than half a millisecond.
    private var transmissionFacts: [String] {
        let queue = record.transmission.queue
        let upload = record.transmission.upload
        guard queue + upload >= .microseconds(500) else { return [] }

        var parts = [
            "queue \(Self.inMilliseconds(queue))", "upload \(Self.inMilliseconds(upload))",
        ]
        // The flight ends at the receiver, even if the message then waits there during a pause.
        if record.fate == .delivered, let end = record.waitingSince ?? record.endedAt {
            parts.append(
                "flight \(Self.inMilliseconds(max(.zero, end - record.sentAt - queue - upload)))")
        }
        let times = parts.joined(separator: ", ")

        let isQueued = record.fate == .inFlight && snapshot.now < record.sentAt + queue
        return isQueued ? ["waits in the uplink of \(senderName)", times] : [times]
    }
}
