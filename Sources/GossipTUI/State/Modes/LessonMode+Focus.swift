import Drawing
import Engine

/// Chooses the *focus* in a lesson: the value whose spread the map shows.
///
/// While a chapter's run plays, the dashboard moves the focus on from value to value, at moments
/// that depend on the speed of playback. But where the run stops for the chapter's text, question
/// or answer, the picture must fit that text at any speed. So the lesson chooses the focus there.
extension LessonMode {
    /// Returns the value in focus; nil if there is none.
    func focus(in run: RunState) -> ValueID? {
        let playbackFocus = run.selection.focus
        let isStopped = holdsClock(at: run.cluster.now)
        guard isStopped else { return playbackFocus }

        let snapshot = run.cluster.snapshot
        let isUnderLoad = snapshot.scenario.workload.rate > 0
        if isUnderLoad { return middleSpreadingValue(in: snapshot) ?? newestValue(in: snapshot) }

        // Playback stays with a complete value for some wall time. At a high speed, it may still do
        // so when the text is about a newer value.
        guard let playbackFocus else { return nil }
        let isComplete = snapshot.valueStates.state(of: playbackFocus) == .complete
        return isComplete ? newestValue(in: snapshot) : playbackFocus
    }

    /// Returns the value of median age among the recent values that are still spreading, if any.
    private func middleSpreadingValue(in snapshot: ClusterSnapshot) -> ValueID? {
        let values = snapshot.recentValues.map(\.value)
        let spreading = values.filter { snapshot.valueStates.state(of: $0).isMoving }
        return spreading.isEmpty ? nil : spreading[spreading.count / 2]
    }

    private func newestValue(in snapshot: ClusterSnapshot) -> ValueID? {
        snapshot.recentValues.last?.value
    }
}
