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
    private let advisesIfSlow = StandardError.isTerminal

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
        line.withLock { line in
            if advisesIfSlow, let advice = QuickBuild.takeAdviceIfSlow() {
                line.clear()
                StandardError.writeLine("gossip-lab: \(advice)")
            }
            line.show(text)
        }
        return !Self.isInterrupted
    }

    func clear() { line.withLock { $0.clear() } }
}

extension RunProgress {
    /// The progress of a single simulation as text, such as `37 %, 1.2 million events`.
    var text: String {
        "\(Int(share * 100)) %, \((Double(eventCount) / 1e6).fixed(1)) million events"
    }
}

extension RunPool.Progress {
    private static let widestBar = 40
    private static let narrowestBar = 5

    /// Returns the progress as text, such as `[#######-------] 240 of 660 runs, 36 %, 1.4 s left`.
    ///
    /// `storedCount` of the `totalCount` runs were made by an earlier command. The bar is left out
    /// if it does not fit into `columns`.
    func text(
        totalCount: Int, storedCount: Int = 0,
        columns: Int = (StandardError.columns ?? 80) - 1,
        isUTF8: Bool = CharacterEncoding.isUTF8
    ) -> String {
        let runsDone = shares.values.reduce(Double(finishedCount), +)
        let share = totalCount == 0 ? 1 : (Double(storedCount) + runsDone) / Double(totalCount)

        var words = "\(storedCount + finishedCount) of \(totalCount) runs, \(Int(share * 100)) %"
        if runsDone > 0 {
            let runsLeft = Double(totalCount - storedCount) - runsDone
            let timeLeft = elapsed * (runsLeft / runsDone)
            words += ", \(Self.text(of: timeLeft)) left"
        }

        let barWidth = min(Self.widestBar, columns - words.count - "[] ".count)
        guard barWidth >= Self.narrowestBar else { return words }
        return "[\(Self.bar(filledTo: share, width: barWidth, isUTF8: isUTF8))] \(words)"
    }

    private static func bar(filledTo share: Double, width: Int, isUTF8: Bool) -> String {
        let full: Character = isUTF8 ? "█" : "#"
        let empty: Character = isUTF8 ? "░" : "-"
        let filledPart = String(repeating: full, count: Int(share * Double(width)))
        return filledPart.padded(to: width, with: empty)
    }

    /// Returns the rounded duration: `1.4 s`, `35 s`, `2 min 5 s`, `3 h 20 min`.
    private static func text(of duration: Duration) -> String {
        let seconds = max(0, duration / .seconds(1))
        let roundsToTenOrMore = seconds >= 9.95
        guard roundsToTenOrMore else { return "\(seconds.fixed(1)) s" }

        // The cap keeps the conversion to `Int` from overflowing.
        let wholeSeconds = Int(min(seconds, 1e9).rounded())
        let minutes = wholeSeconds / 60
        let hours = minutes / 60
        if minutes == 0 { return "\(wholeSeconds) s" }
        if hours == 0 { return "\(minutes) min \(wholeSeconds % 60) s" }
        return "\(hours) h \(minutes % 60) min"
    }
}
