import Engine
import Search
import Text

/// The state of *shrinking*: the search for the smallest run that still fails as the user's run
/// did. `BackgroundShrinker` performs the search.
enum ShrinkState: Hashable {
    case idle
    case searching(Progress)
    indirect case found(MinimalRun)

    /// The progress of a search.
    struct Progress: Hashable {
        /// The number of runs so far; nil if it is not known.
        var runCount: Int?
        var seconds = 0

        /// The progress in words: `24 runs in 35 s of up to 2 min`.
        var words: String {
            let time = "\(seconds) s of up to 2 min"
            return runCount.map { "\($0.grouped("run")) in \(time)" } ?? time
        }
    }

    var isSearching: Bool { if case .searching = self { true } else { false } }
}

/// Playing the result of shrinking, a minimal run, on the screen. Its `timelineEntries` describe its events,
/// and playback stops at each line.
///
/// The lines print their times in whole milliseconds, so times less than a millisecond apart count
/// as the same moment. A line whose event is at exactly 12 ms is shown as reached from 11.001 ms,
/// and playback stops for it at 12.999 ms.
extension MinimalRun {
    /// The greatest distance between two times that count as the same moment.
    private static let tolerance = TimeSpan.microseconds(999)

    /// Returns the number of lines that the screen shows as reached at `now`.
    func reachedEntryCount(at now: Instant) -> Int {
        let firstLineAhead = timelineEntries.firstIndex { line in
            // A line that summarizes others has no instant, and is reached with the line before it.
            guard let instant = line.instant else { return false }
            return instant > now + Self.tolerance
        }
        return firstLineAhead ?? timelineEntries.count
    }

    /// Returns the next time after `now` at which playback stops; nil if there is none.
    func nextStopTime(after now: Instant) -> Instant? {
        let stops = timelineEntries.compactMap(\.instant).map { $0 + Self.tolerance }
        return stops.first { $0 > now }
    }
}
