import Engine
import Search
import Text

/// The state of *shrinking*: the search for the smallest run that still fails as the user's run
/// did. `BackgroundShrinker` performs the search.
enum ShrinkState: Hashable {
    case idle
    case searching(Progress)
    indirect case found(MinimalRun)

    struct Progress: Hashable {
        /// The number of runs so far; nil if it is not known.
        var runCount: Int?
        var seconds = 0

        /// The progress in words: `24 runs in 35 s of up to 2 min`.
        var words: String {
            let time = "\(seconds) s of up to 2 min"
            return runCount.map { "\($0.groupedWithNoun("run")) in \(time)" } ?? time
        }
    }

    var isSearching: Bool { if case .searching = self { true } else { false } }
}

/// The timing for the playback of a minimal run, which stops at each of its `timelineEntries`.
///
/// A line prints its time in whole milliseconds: events at 12.0 ms and at 12.7 ms both read
/// `0.012 s`. Playback therefore treats times less than a millisecond apart as one moment.
extension MinimalRun {
    /// The greatest distance between two times that count as one moment.
    private static let tolerance = TimeSpan.microseconds(999)

    /// Returns the number of lines that the screen shows as reached at `now`. These are the lines
    /// up to the end of the present moment, so at 12.0 ms, both lines of `0.012 s` are reached.
    func reachedEntryCount(at now: Instant) -> Int {
        let endOfPresentMoment = Self.endOfMoment(startingAt: now)
        let firstLineAhead = timelineEntries.firstIndex { line in
            // A line that summarizes others has no instant, and is reached with the line before it.
            guard let instant = line.instant else { return false }
            return instant > endOfPresentMoment
        }
        return firstLineAhead ?? timelineEntries.count
    }

    /// Returns the next time after `now` at which playback stops for a line; nil if there is none.
    /// It stops at the end of the line's moment, when all events with its printed time are over.
    func timeOfNextLine(after now: Instant) -> Instant? {
        let stops = timelineEntries.compactMap(\.instant).map { Self.endOfMoment(startingAt: $0) }
        return stops.first { $0 > now }
    }

    private static func endOfMoment(startingAt start: Instant) -> Instant { start + tolerance }
}
