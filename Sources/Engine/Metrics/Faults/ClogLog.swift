/// The delays that clogs added to the messages of a run, by which a `ValueJourney` explains a slow
/// hop.
///
/// Messages are numbered in sending order, so the log stores nothing per message. For each change
/// of the clogs, it stores the number of the first message that was sent after the change.
struct ClogLog: Sendable {
    /// The clogs that were active from one message up to the first of the next stretch.
    private struct Stretch: Sendable {
        let firstMessageNumber: Int
        let clogs: [Fault]
    }

    private var stretches: [Stretch] = []

    /// Records that `faults` are the active link faults from message `number` on.
    mutating func change(to faults: [Fault], fromMessage number: Int) {
        let clogs = faults.filter { if case .clog = $0 { true } else { false } }
        let previousClogs = stretches.last?.clogs ?? []
        guard clogs != previousClogs else { return }
        stretches.append(Stretch(firstMessageNumber: number, clogs: clogs))
    }

    func delay(
        ofMessage number: Int, from source: NodeID, to destination: NodeID
    ) -> TimeSpan {
        let clogs = stretches.last { $0.firstMessageNumber <= number }?.clogs ?? []
        return clogs.reduce(.zero) { sum, fault in
            guard case .clog(let links, let delay) = fault,
                links.contains(from: source, to: destination)
            else { return sum }
            return sum + delay
        }
    }
}
