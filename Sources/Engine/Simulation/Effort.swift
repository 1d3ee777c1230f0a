/// The counts of everything in a simulation that takes more than constant time. `MeteredRun`
/// estimates the work of a run from them, so that a limit on work is the same on every machine.
struct Effort: Sendable {
    /// The values and numbers in the lists of all messages.
    var listedCount = 0
    /// The messages that carry a whole set of values, or its digest.
    var setCount = 0
    /// The timers of nodes that have fired.
    var timerCount = 0
    /// The times that a failure detector has changed the status of a node.
    var verdictCount = 0
    /// The ends of rounds.
    var roundCount = 0
    /// The times that faults have begun or ended.
    var faultCount = 0
    /// The times that one or more nodes have crashed.
    var crashCount = 0

    /// Counts the lists and sets in a message that is being sent.
    mutating func count(_ content: Message.Content) {
        switch content.payload {
        case .one: break
        case .batch(let values): listedCount += values.count
        case .all, .digest: setCount += 1
        case .difference(let values, _):
            listedCount += values.count
            setCount += 1
        }

        guard !content.controlMessages.isEmpty else { return }
        listedCount += content.controlMessages[0].named.count
        listedCount += content.controlMessages[0].numbers.count
    }
}
