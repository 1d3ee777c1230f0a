import Engine
import Lessons

/// The commands that a run gets from a lesson or a race, and not from the user.
///
/// `ClusterRun` advances its history through this type, so that each cue is applied on the way.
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

        // The cues are applied in order, but the user's commands may lie between them. Walk through
        // the history, and tick off each cue when it appears.
        var appliedCount = 0
        for entry in history.entries where appliedCount < cues.count {
            if cues[appliedCount].isApplied(by: entry) { appliedCount += 1 }
        }
        return appliedCount < cues.count ? cues[appliedCount] : nil
    }

    /// Returns true if `entry` is a cue, or has the time at which a race started a value.
    func contains(_ entry: RunHistory.Entry) -> Bool {
        raceTimes.contains(entry.moment.instant) || cues.contains { $0.isApplied(by: entry) }
    }
}

extension Chapter.Cue {
    fileprivate func isApplied(by entry: RunHistory.Entry) -> Bool {
        entry.moment.instant == instant && entry.command == command
    }
}

extension RunHistory {
    /// True if the run has finished, and its last moment is shown.
    var isOver: Bool { isLive && run.phase == .finished }
}
