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

/// Playing the result of shrinking, a minimal run, on the screen. Its `lines` describe its events,
/// and playback stops at each line.
///
/// A line's `instant` is the time of its event, in microseconds. The line prints that time in whole
/// milliseconds, so times less than a millisecond apart count here as the same moment. For a line
/// at 12 ms, that moment lasts from 11.001 ms to 12.999 ms. The screen shows the line as reached
/// from the start of the moment. Playback stops at its end, when the event has happened. A line at
/// 13 ms is then shown as reached too, just before its event.
extension MinimalRun {
    /// The longest time that is less than a millisecond, since the clock counts microseconds.
    private static let tolerance = TimeSpan.microseconds(999)

    /// Returns the number of lines that the screen shows as reached at `now`.
    func lineCount(at now: Instant) -> Int {
        let firstLineAhead = lines.firstIndex { line in
            // A line that summarizes others has no instant, and is reached with the line before it.
            guard let instant = line.instant else { return false }
            return instant > now + Self.tolerance
        }
        return firstLineAhead ?? lines.count
    }

    /// Returns the next time after `now` at which playback stops; nil if there is none.
    func nextStop(after now: Instant) -> Instant? {
        let stops = lines.compactMap(\.instant).map { $0 + Self.tolerance }
        return stops.first { $0 > now }
    }
}
