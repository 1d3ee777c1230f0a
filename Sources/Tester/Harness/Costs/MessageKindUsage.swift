/// The use that a program has made of one kind of message.
///
/// Programs name their messages as they like, so the purpose of a kind is inferred from its use.
struct MessageKindUsage: Sendable {
    let name: String
    /// True if the messages have `in_reply_to`, or the name of a reply.
    let isReply: Bool

    /// The keys of the messages that have carried a value which their receiver had not sent.
    var spreadingKeys: Set<String> = []
    /// The number of control messages that were sent, of those that answered values or a batch,
    /// and of those that arrived.
    var controlCount = 0
    var answerCount = 0
    var deliveredControlCount = 0
    /// The number of control messages that have replied to those control messages.
    var replyCount = 0
    /// The number of answers, by the habits of the messages that they answered.
    var answerCountsByHabit: [Habit: Int] = [:]

    init(_ kind: MessageHeading.Kind) {
        name = kind.name
        isReply = kind.hasReplyID || name.hasSuffix("_ok") || name.isAcknowledgementType
    }

    var isError: Bool { name == "error" }

    /// False if the messages at most list what they acknowledge.
    var spreadsValues: Bool { !spreadingKeys.isEmpty }

    /// True if the control messages of this kind are acknowledgements. A heartbeat may follow a
    /// value by chance, but not nine times out of ten.
    var isAcknowledgement: Bool {
        (isReply && !spreadsValues) || answerCount * 10 >= controlCount * 9
    }

    /// Returns true if a message without values looks like those with values. Some JSON libraries
    /// leave an empty list out.
    func isBatch(_ heading: MessageHeading) -> Bool {
        guard !isReply, !heading.isRepair, !heading.kind.hasAcknowledgementKey else { return false }
        return heading.hasValueList || (spreadsValues && spreadingKeys.isSuperset(of: heading.keys))
    }
}
