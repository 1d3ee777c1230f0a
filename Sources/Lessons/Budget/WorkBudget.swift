import ArgumentParser
import Synchronization
import Text

/// A limit on the work of checking a lesson, whose chapters run simulations. The unit is one
/// simulated event, such as the delivery of a message; other costs are converted into events. The
/// budget reads no clock, so a lesson passes or fails alike on every machine.
///
/// There are two levels. A whole lesson has a budget, and `withChapterBudget` gives each chapter a
/// smaller one, whose work is then added to the lesson's.
///
/// Parallel runs share a budget. The outcome does not depend on their order, because only the sum
/// of their work counts.
package final class WorkBudget: Sendable {
    /// The most events for a chapter, or for an attempt at a puzzle. An optimized build needs only
    /// seconds for that many.
    package static let chapterLimit = 5_000_000
    /// Reading a whole lesson may take as much work as running this many chapters.
    private static let chaptersPerLesson = 3

    /// The factor by which a run's other work, such as building its links, may exceed the limit on
    /// its events. It is generous, so that only runs of minutes are refused for such work.
    let otherWorkFactor: Int
    private let limit: Int
    /// The budget of the lesson that this chapter belongs to; nil if this is a lesson's budget.
    private let lesson: WorkBudget?
    private let spentWork = Atomic(0)
    private let isCancelled = Atomic(false)

    /// Creates the budget of a lesson.
    package init(chapterLimit: Int = WorkBudget.chapterLimit, otherWorkFactor: Int = 20) {
        self.otherWorkFactor = otherWorkFactor
        limit = chapterLimit * Self.chaptersPerLesson
        lesson = nil
    }

    private init(chapterOf lesson: WorkBudget) {
        limit = lesson.limit / Self.chaptersPerLesson
        otherWorkFactor = lesson.otherWorkFactor
        self.lesson = lesson
    }

    /// Estimates the work of parsing options or commands, in events. The second term is for the
    /// parsers that take quadratic time.
    static func work(ofReading text: String) -> Int {
        let length = text.utf8.count
        return 10 * length + length * length / 2_000
    }

    /// The work so far. It is one more than the limit once that is exceeded.
    package var spent: Int { min(spentWork.load(ordering: .relaxed), limit + 1) }

    package var isExhausted: Bool { spent > limit }

    /// Makes all work on a lesson's budget, and on those of its chapters, end soon with an error.
    package func cancel() { isCancelled.store(true, ordering: .relaxed) }

    package var wasCancelled: Bool { (lesson ?? self).isCancelled.load(ordering: .relaxed) }

    /// Counts `work`, and throws a `ValidationError` if the limit is exceeded, or a
    /// `CancellationError` after `cancel()`.
    func spend(_ work: Int) throws {
        spentWork.add(work, ordering: .relaxed)
        if wasCancelled { throw CancellationError() }
        if isExhausted { throw ValidationError(exhaustionMessage) }
    }

    private var exhaustionMessage: String {
        let excess = "takes more than \(limit.grouped) events, or as much work"
        return lesson == nil
            ? "the lesson \(excess): make its chapters smaller, or divide it into several files"
            : "this \(excess): use fewer nodes, fewer messages or less time"
    }

    /// Throws like `spend` if `work`, which is yet to come, would exceed the limit. Work that fits
    /// is not counted yet.
    func checkCanAfford(_ work: Int) throws {
        let fits = spent + work <= limit
        // Spending nothing still throws after a cancellation.
        try spend(fits ? 0 : work)
    }

    func withChapterBudget<Value>(_ body: (WorkBudget) throws -> Value) rethrows -> Value {
        let chapter = WorkBudget(chapterOf: self)
        defer { spentWork.add(chapter.spent, ordering: .relaxed) }
        return try body(chapter)
    }
}
