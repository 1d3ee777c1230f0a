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
/// The lines give their times only in whole milliseconds, so the event of a line at 12 ms may
/// happen at any time up to 12.999 ms.
extension MinimalRun {
    /// Returns the number of lines that playback has reached at `now`. These are the lines before
    /// the first line that is at least a millisecond ahead.
    func lineCount(at now: Instant) -> Int {
        let firstLineAhead = lines.firstIndex { line in
            guard let instant = line.instant else { return false }
            return instant >= now + .milliseconds(1)
        }
        return firstLineAhead ?? lines.count
    }

    /// Returns the next time after `now` at which playback stops; nil if there is none. It stops at
    /// the last microsecond of a line's millisecond, when the line's event has happened.
    func nextStop(after now: Instant) -> Instant? {
        let restOfMillisecond = TimeSpan.microseconds(999)
        let stops = lines.compactMap(\.instant).map { $0 + restOfMillisecond }
        return stops.first { $0 > now }
    }
}
