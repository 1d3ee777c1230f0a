import Engine
import Search
import Text

/// Playing a minimal run on the screen. Its `lines` describe its events, with times in whole
/// milliseconds, and playback stops at each line.
extension MinimalRun {
    /// Returns the number of lines up to `now`, in whole milliseconds as they are shown.
    func lineCount(at now: Instant) -> Int {
        let next = lines.firstIndex { line in
            line.instant.map { $0 >= now + .milliseconds(1) } ?? false
        }
        return next ?? lines.count
    }

    /// Returns the end of the next millisecond that has a line; nil if there is none after `now`.
    func nextStop(after now: Instant) -> Instant? {
        let endsOfMilliseconds = lines.compactMap(\.instant).map { $0 + .microseconds(999) }
        return endsOfMilliseconds.first { $0 > now }
    }
}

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
