import Engine
import Files
import Lessons

/// Decides when the chapter on the screen has yet to be run, and when its file is read again.
///
/// A chapter is *deferred* if its text is on the screen, but its simulations have yet to be run.
struct LessonLoader: Sendable {
    private(set) var hasDeferredChapter = false
    /// The user's moves with which the deferred chapter begins, if it is a puzzle.
    @Indirect private var deferredAttempt: Attempt?
    /// The save of the lesson's file that failed to reload; nil if there is none.
    private var rejectedVersion: FileVersions?

    // MARK: Deferring

    mutating func deferFirstChapter(beginningWith attempt: Attempt?) {
        hasDeferredChapter = true
        deferredAttempt = attempt
    }

    /// Defers a chapter that still needs its results, because its simulations were interrupted.
    mutating func deferInterruptedChapter() { hasDeferredChapter = true }

    /// Ends the deferral, and returns the attempt with which the chapter begins, if any.
    mutating func endDeferral() -> Attempt? {
        hasDeferredChapter = false
        return deferredAttempt.take()
    }

    // MARK: Reloading

    /// Returns true if the file of `lesson` has a new save that is worth reading, and can be read.
    func needsReloading(_ lesson: Lesson) -> Bool {
        let path = lesson.name
        let hasChanged = FileVersion(path: path) != lesson.version
        guard hasChanged else { return false }

        // If this very save has already turned out to have a mistake, wait for the next save.
        if let rejectedVersion, !rejectedVersion.areOutdated { return false }
        return FileVersions.canReload(path)
    }

    /// Notes that `version` of the file has a mistake, so that it is not read again.
    mutating func reject(_ version: FileVersions) { rejectedVersion = version }

    mutating func forgetRejection() { rejectedVersion = nil }
}
