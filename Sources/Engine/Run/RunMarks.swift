/// The events of a run that are faults or changes of settings, called *marks*. `RunHistory`
/// collects them as the run advances.
///
/// A run's own `Journal` has only the latest events up to the moment shown. The marks also include
/// the events after that moment, so they stay the same when the user rewinds.
struct RunMarks: Sendable {
    /// The number of marks that are kept, which bounds the memory of a long run.
    private static let maxCount = 10_000
    private static let markedKinds: [Journal.Kind] = [.faults, .changes]

    /// The marked events, oldest first; only the newest `maxCount`.
    private(set) var events: [NumberedEvent] = []
    /// The number of events already searched for marks. Events are numbered from 0, so this is also
    /// the number of the next event to search.
    private var searchedCount = 0

    mutating func collect(from run: WatchedRun) {
        guard run.journal.eventCount > searchedCount else { return }
        append(
            run.journal.events(from: searchedCount, of: Self.markedKinds),
            searchedUpTo: run.journal.eventCount)
    }

    mutating func collect(from recording: Recording) {
        let eventCount = recording.events.count
        let unsearched = (searchedCount..<eventCount).lazy.map { number in
            let next = recording.events[number]
            return NumberedEvent(number: number, instant: next.instant, event: next.event)
        }
        append(
            unsearched.filter { Self.markedKinds.contains($0.event.kind) }, searchedUpTo: eventCount
        )
    }

    mutating func removeAll(fromEvent number: Int) {
        events.removeAll { $0.number >= number }
        searchedCount = min(searchedCount, number)
    }

    private mutating func append(_ marks: [NumberedEvent], searchedUpTo eventCount: Int) {
        events += marks
        events.removeFirst(max(0, events.count - Self.maxCount))
        searchedCount = eventCount
    }
}
