/// The counts of the things in a simulation that can cost much more than an ordinary event.
/// `MeteredRun` uses such counts to estimate the work of a run, so that a limit on work is the same
/// on every machine.
struct WorkCounts: Sendable {
    /// The total length of the lists in all messages: lists of values and, in control messages,
    /// lists of numbers.
    var listItemCount = 0
    /// The messages that carry a whole set of values, or its digest.
    var setMessageCount = 0
    var firedTimerCount = 0
    /// The times that a failure detector has changed the status of a node.
    var memberStatusChangeCount = 0
    /// The ends of rounds, at which the simulation tests for convergence.
    var roundCount = 0
    /// The times that faults have begun or ended.
    var faultChangeCount = 0
    /// The times that one or more nodes have crashed.
    var crashCount = 0

    mutating func count(_ content: Message.Content) {
        switch content.payload {
        case .one: break
        case .batch(let values): listItemCount += values.count
        case .all, .digest: setMessageCount += 1
        case .difference(let values, _):
            listItemCount += values.count
            setMessageCount += 1
        }

        // The array holds at most one control message.
        guard !content.controlMessages.isEmpty else { return }
        listItemCount += content.controlMessages[0].namedValues.count
        listItemCount += content.controlMessages[0].numbers.count
    }
}
