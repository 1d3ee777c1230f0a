/// The delays that clogs added to the messages of a run. A *clog* is a fault that adds a fixed
/// delay to some links. A `ValueJourney` keeps this log, to explain a slow hop.
///
/// Messages are numbered in sending order, so the log only stores the number at which the clogs
/// changed. It grows with the number of those changes.
struct ClogLog: Sendable {
    /// The clogs active from one message to the next change.
    private struct Stretch: Sendable {
        /// The number of the first message affected.
        let start: Int
        let clogs: [Fault]
    }

    private var stretches: [Stretch] = []

    /// Records that `faults` are the active link faults from message `number` on.
    mutating func change(to faults: [Fault], fromMessage number: Int) {
        let clogs = faults.filter { if case .clog = $0 { true } else { false } }
        let previousClogs = stretches.last?.clogs ?? []
        guard clogs != previousClogs else { return }
        stretches.append(Stretch(start: number, clogs: clogs))
    }

    /// Returns the delay that clogs added to message `number` from `source` to `destination`.
    func delay(
        ofMessage number: Int, from source: NodeID, to destination: NodeID
    ) -> TimeSpan {
        let clogs = stretches.last { $0.start <= number }?.clogs ?? []
        return clogs.reduce(.zero) { sum, fault in
            guard case .clog(let links, let span) = fault,
                links.contains(from: source, to: destination)
            else { return sum }
            return sum + span
        }
    }
}
