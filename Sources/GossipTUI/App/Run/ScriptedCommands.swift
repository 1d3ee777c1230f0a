import Engine
import Lessons

/// The commands that a run gets from a lesson or a race, and not from the user.
struct ScriptedCommands: Sendable {
    /// The commands that a chapter of the lesson runs at set times, in order.
    var cues: [Chapter.Cue] = []
    /// The times at which a race has started values.
    var raceTimes: Set<Instant> = []

    /// Runs `history` to `instant`, or to its end if that comes first, and applies the cues on the
    /// way.
    func advance(_ history: inout RunHistory, to instant: Instant) {
        while let cue = nextCue(in: history), cue.instant <= instant {
            history.advance(to: cue.instant)
            history.apply(cue.command)
        }
        history.advance(to: instant)
    }

    /// Returns the next cue that `history` has not had; nil if there is none or the run is over.
    func nextCue(in history: RunHistory) -> Chapter.Cue? {
        guard !cues.isEmpty, !history.isOver else { return nil }
        var count = 0
        for entry in history.entries where count < cues.count && cues[count].isApplied(by: entry) {
            count += 1
        }
        return count < cues.count ? cues[count] : nil
    }

    func contains(_ entry: RunHistory.Entry) -> Bool {
        raceTimes.contains(entry.moment.instant) || cues.contains { $0.isApplied(by: entry) }
    }
}

extension Chapter.Cue {
    fileprivate func isApplied(by entry: RunHistory.Entry) -> Bool {
        entry.moment.instant == instant && entry.liveCommand == command
    }
}

extension RunHistory {
    /// True if nothing more will happen.
    var isOver: Bool { isLive && run.phase == .finished }
}
