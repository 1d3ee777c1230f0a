/// The use that a program has made of one *kind* of message, such as all with the type `gossip`.
///
/// Programs name their messages as they like, so the purpose of a kind is inferred from its use.
/// For example, `got_it` is an acknowledgement if it nearly always follows a message with values.
///
/// A message *spreads* a value if the sender did not get that value from the receiver. A program
/// may use one kind for spreading values, for empty batches and for control messages (see
/// `TrafficAudit`).
struct MessageKindUsage: Sendable {
    let name: String
    /// True if the messages have `in_reply_to`, or a name such as `gossip_ok` or `ack`.
    let isReply: Bool

    /// The JSON keys, such as `type` and `messages`, of the messages that have spread a value.
    var keysOfSpreadingMessages: Set<String> = []

    var controlCount = 0
    var deliveredControlCount = 0
    /// The number of replies to this kind's control messages, if the replies are control messages
    /// too. For the kind `ping`, it counts the `pong`s.
    var controlReplyCount = 0

    /// The number of *answers*: control messages of this kind that were sent in reaction to a
    /// message with values, or to an empty batch.
    var answerCount = 0
    /// The number of answers, by what the other node was doing, such as sending empty batches.
    var answerCountsByHabit: [SendingHabit: Int] = [:]

    init(_ kind: MessageHeading.Kind) {
        name = kind.name
        isReply = kind.hasReplyID || name.hasSuffix("_ok") || name.isAcknowledgementType
    }

    var isError: Bool { name == "error" }

    var spreadsValues: Bool { !keysOfSpreadingMessages.isEmpty }

    var isAcknowledgement: Bool {
        if isReply && !spreadsValues { return true }

        // At least 90 % must be answers. A heartbeat may follow a value by chance, but less often.
        return answerCount * 10 >= controlCount * 9
    }

    /// Returns true if a message without values is an empty batch, judged by its top-level members.
    func isEmptyBatch(_ heading: MessageHeading) -> Bool {
        // A reply has another purpose, as has a message with `"repair":true` or `"ack":true`.
        if isReply || heading.isRepair || heading.kind.hasAcknowledgementKey { return false }

        // The list is present, but empty: `{"type":"gossip","messages":[]}`.
        if heading.hasValueList { return true }

        // Some JSON libraries leave an empty list out: `{"type":"gossip"}`. Such a message has no
        // key that the messages with values lack.
        return spreadsValues && keysOfSpreadingMessages.isSuperset(of: heading.memberKeys)
    }
}
