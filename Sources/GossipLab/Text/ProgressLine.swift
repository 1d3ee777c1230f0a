import CInterrupt
import Engine
import Files
import Search
import Synchronization
import Text

/// The line on stderr that shows the progress of a long job. Also handles Ctrl-C, which ends the
/// job.
///
/// Hidden for jobs under half a second, and if stderr is not a terminal.
final class ProgressLine: Sendable {
    private let line: Mutex<StatusLine>

    /// Creates the line, and catches Ctrl-C: the first asks the job to stop, and the second ends
    /// the program.
    ///
    /// Pass false for `isVisible` if the result goes to the same terminal while the job runs.
    init(isVisible: Bool = true) {
        line = Mutex(StatusLine(isVisible: isVisible))
        interrupt_catch()
    }

    /// Lets Ctrl-C end the program at once, for a job that has nothing to finish.
    func stopCatchingInterrupts() { interrupt_release() }

    /// True after Ctrl-C.
    static var isInterrupted: Bool { interrupt_was_requested() }

    /// Shows `text`, unless the last update was less than 0.2 seconds ago. Returns false after
    /// Ctrl-C.
    func update(showing text: () -> String) -> Bool {
        line.withLock { $0.show(text) }
        return !Self.isInterrupted
    }

    /// Removes the line from the screen.
    func clear() { line.withLock { $0.clear() } }
}

extension RunProgress {
    /// The progress as text, such as `37 %, 1.2 million events`.
    var text: String {
        "\(Int(share * 100)) %, \((Double(eventCount) / 1e6).fixed(1)) million events"
    }
}

extension RunPool.Progress {
    private static let widestBar = 40
    private static let narrowestBar = 5

    /// Returns the progress as text, such as `[#######-------] 240 of 660 runs, 36 %, 1.4 s left`.
    ///
    /// `countBefore` of the `count` runs were made by an earlier command. The bar is left out if it
    /// does not fit into `columns`.
    func text(
        totalCount count: Int, storedCount countBefore: Int = 0,
        columns: Int = (StandardError.columns ?? 80) - 1,
        isUTF8: Bool = CharacterEncoding.isUTF8
    ) -> String {
        let runCount = shares.values.reduce(Double(finishedCount), +)
        let share = count == 0 ? 1 : (Double(countBefore) + runCount) / Double(count)
        var words = "\(countBefore + finishedCount) of \(count) runs, \(Int(share * 100)) %"
        if runCount > 0 {
            let timeLeft = elapsed * ((Double(count - countBefore) - runCount) / runCount)
            words += ", \(Self.text(of: timeLeft)) left"
        }
        let room = min(Self.widestBar, columns - words.count - "[] ".count)
        guard room >= Self.narrowestBar else { return words }
        let (full, empty): (Character, Character) = isUTF8 ? ("█", "░") : ("#", "-")
        let done = String(repeating: full, count: Int(share * Double(room)))
        return "[\(done.padded(to: room, with: empty))] \(words)"
    }

    /// Returns the rounded duration: `1.4 s`, `35 s`, `2 min 5 s`, `3 h 20 min`.
    private static func text(of duration: Duration) -> String {
        let seconds = max(0, duration / .seconds(1))
        guard seconds >= 9.95 else { return "\(seconds.fixed(1)) s" }
        let whole = Int(min(seconds, 1e9).rounded())
        let (minutes, hours) = (whole / 60, whole / 3_600)
        if minutes == 0 { return "\(whole) s" }
        if hours == 0 { return "\(minutes) min \(whole % 60) s" }
        return "\(hours) h \(minutes % 60) min"
    }
}
