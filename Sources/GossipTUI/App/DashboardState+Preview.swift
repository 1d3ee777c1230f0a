/// Responding to keys while the model is busy.
extension DashboardState {
    /// Shows as much of the effect of `key` as needs no cluster. Returns true if the key quits.
    ///
    /// The model gets the same key later, and its state then replaces this one.
    mutating func preview(_ key: Key) -> Bool {
        guard let action = action(for: key) else { return false }
        // Reading a latency map or a protocol file may be slow.
        let slowWords = ["latency-map", "protocol", ".py"]
        let typed = input.popup.commandLine?.text ?? ""
        if action == .input(.runLine), slowWords.contains(where: { typed.contains($0) }) {
            _ = apply(.close)
            return false
        }
        var next = self
        guard let effect = next.apply(action) else {
            self = next
            return false
        }
        // The other changes may refer to nodes or runs that only the effect creates.
        input = next.input
        notice = next.notice
        run.clock.playback = next.run.clock.playback
        if action == .run(.play) { run.mode = next.run.mode }
        return effect == .quit
    }

    /// Returns true if `key` makes the runs of the chapter on the screen needless.
    func leavesChapter(by key: Key) -> Bool {
        guard case .lesson = run.mode else { return false }
        return action(for: key).map(LessonMode.leavesChapter) ?? false
    }
}
