/// The use that a program has made of one kind of message.
///
/// Programs name their messages as they like, so the purpose of a kind is inferred from its use.
/// For example, `got_it` is an acknowledgement if it nearly always follows a message with values.
///
/// A message *spreads* a value if the sender did not get that value from the receiver. A *control
/// message*, such as an acknowledgement or a heartbeat, spreads no values, and is neither an empty
/// batch nor an error.
struct MessageKindUsage: Sendable {
    let name: String
    /// True if the messages have `in_reply_to`, or the name of a reply.
    let isReply: Bool

    /// The JSON keys, such as `type` and `messages`, of the messages that have spread a value.
    var keysOfSpreadingMessages: Set<String> = []

    /// The number of control messages of this kind that were sent.
    var controlCount = 0
    /// The number of them that have arrived.
    var deliveredControlCount = 0
    /// The number of control messages that came back in reply to them, as `pong` does to `ping`.
    var controlReplyCount = 0

    /// The number of *answers*: control messages that were a reaction to values or an empty batch.
    var answerCount = 0
    /// The number of answers, by what they answered: a push, a whole set, and so on.
    var answerCountsByHabit: [SendingHabit: Int] = [:]

    init(_ kind: MessageHeading.Kind) {
        name = kind.name
        isReply = kind.hasReplyID || name.hasSuffix("_ok") || name.isAcknowledgementType
    }

    var isError: Bool { name == "error" }

    /// True if some message has spread a value. Listing the values that it confirms is not enough.
    var spreadsValues: Bool { !keysOfSpreadingMessages.isEmpty }

    /// True if the control messages of this kind are acknowledgements. A heartbeat may follow a
    /// value by chance, but not nine times out of ten.
    var isAcknowledgement: Bool {
        if isReply && !spreadsValues { return true }
        return answerCount * 10 >= controlCount * 9
    }

    /// Returns true if a message without values looks like those with values, as
    /// `{"type":"gossip","messages":[]}` does.
    func isEmptyBatch(_ heading: MessageHeading) -> Bool {
        guard !isReply, !heading.isRepair, !heading.kind.hasAcknowledgementKey else { return false }
        if heading.hasValueList { return true }

        // Some JSON libraries leave an empty list out.
        return spreadsValues && keysOfSpreadingMessages.isSuperset(of: heading.memberKeys)
    }
}
