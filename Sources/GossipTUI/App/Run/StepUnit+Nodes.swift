import Engine

/// Steps of real nodes. They cannot be simulated ahead, so they run until one of their events, or
/// the time limit, ends the step.
extension StepUnit {
    /// Returns true if `event` ends a step of real nodes.
    ///
    /// `hasValues` is false for a workload that broadcasts no values, such as a counter.
    func isReached(by event: TraceEvent, hasValues: Bool) -> Bool {
        switch (self, event) {
        case (.single(.event), _): true
        case (.single(.delivery), .delivered): true
        case (.single(.batch), .sent(let message)):
            if case .batch = message.content.payload { true } else { false }

        // A wave step ends when a node learns a value. If there are no values to learn, it ends
        // with the next delivered message or completed operation instead.
        case (.wave, .learned): true
        case (.wave, .delivered), (.wave, .completed): !hasValues

        default: false
        }
    }
}
