import ArgumentParser
import Engine
import Formats
import Text

/// Reads the times of a chapter, in seconds since the start of its runs:
///
///     ask: 0.5
///     until: 3
///
/// This chapter stops for its question at 0.5 s, and ends at 3 s. Each line is a *field*, and
/// `self["ask"]` is the field with that key, if any.
extension ChapterFields {
    private static let latestEnd = Instant.zero + .seconds(600)

    /// Throws a `ValidationError` if no chapter may last until `instant`.
    static func checkIsWithinLimit(_ instant: Instant) throws {
        guard instant > latestEnd else { return }
        throw ValidationError(
            "a chapter lasts at most \(latestEnd.sinceStart.inSeconds.compactText) s")
    }

    /// Returns the time in the field with this key, such as `ask: 0.5`; nil if there is none.
    func instant(_ key: String) throws(LessonError) -> Instant? {
        guard let field = self[key] else { return nil }
        return try field.parse { text in
            let instant = try Instant(text: text)
            try Self.checkIsWithinLimit(instant)
            return instant
        }
    }

    /// Returns the time of `until`, or else the default end. Throws unless `until` is later than
    /// `ask`, and than the last timed command (*cue*), be it in one of the chapter's clusters
    /// (`scenes`) or among the `faults` that a puzzle's solution must survive.
    func end(of scenes: [Chapter.Scene], faults: [Chapter.Cue]) throws(LessonError) -> Instant {
        let lastCommand = (scenes.flatMap(\.cues) + faults).map(\.instant).max() ?? .zero

        guard let until = self["until"], let end = try instant("until") else {
            return try defaultEnd(of: scenes, lastCommand: lastCommand)
        }

        guard end > lastCommand else {
            throw until.error(
                "'until' must be later than \(lastCommand.sinceStart.inSeconds.compactText) s")
        }
        if let ask = self["ask"], let questionTime = try instant("ask"), questionTime >= end {
            throw ask.error("'ask' must be earlier than 'until', which is \(until.value)")
        }
        return end
    }

    /// Returns the end of a chapter without `until`. If all runs have a time limit, they stop by
    /// themselves, and `latestEnd` is returned so as not to cut them short. Otherwise, the chapter
    /// ends 2 s after `ask` or the last command, whichever is later.
    private func defaultEnd(
        of scenes: [Chapter.Scene], lastCommand: Instant
    ) throws(LessonError) -> Instant {
        let haveTimeLimits = scenes.allSatisfy { $0.scenario.workload.timeLimit != nil }
        if haveTimeLimits { return Self.latestEnd }

        let questionTime = try instant("ask") ?? lastCommand
        return max(lastCommand, questionTime) + .seconds(2)
    }
}
