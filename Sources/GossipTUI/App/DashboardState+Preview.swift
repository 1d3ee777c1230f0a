/// Responding to keys while the model is busy.
extension DashboardState {
    /// Shows as much of the effect of `key` as needs no cluster. Returns true if the key quits.
    ///
    /// The model gets the same key later, and its state then replaces this one.
    mutating func preview(_ key: Key) -> Bool {
        guard let action = action(for: key) else { return false }
        // Reading a latency map may be slow.
        if action == .runLine, commandLine.text.contains("latency-map") {
            _ = apply(.close)
            return false
        }
        var next = self
        guard let effect = next.apply(action) else {
            self = next
            return false
        }
        // The other changes may refer to nodes or runs that only the effect creates.
        (mode, commandLine, notice) = (next.mode, next.commandLine, next.notice)
        (isIntro, awaitsCut, playback) = (next.isIntro, next.awaitsCut, next.playback)
        return effect == .quit
    }
}
