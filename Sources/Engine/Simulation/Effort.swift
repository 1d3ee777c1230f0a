/// The counts of everything in a simulation that takes more than constant time. `MeteredRun` turns
/// them into work.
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
    /// The times that faults have begun or ended, and that nodes have crashed.
    var faultCount = 0
    var crashCount = 0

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
