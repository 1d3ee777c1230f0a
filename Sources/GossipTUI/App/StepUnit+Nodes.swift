import Engine

/// Steps of real nodes, which are programs under test. They cannot be simulated ahead, so they run
/// until one of their events ends the step.
extension StepUnit {
    /// Returns true if `event` ends a step of real nodes.
    ///
    /// A wave step ends when a node learns a value. If the workload has no broadcast values,
    /// `hasValues` is false, and every delivered message or completed operation ends it too.
    func isReached(by event: RunEvent, hasValues: Bool) -> Bool {
        switch (self, event) {
        case (.single(.event), _), (.single(.delivery), .delivered): true
        case (.single(.batch), .sent(let message)):
            if case .batch = message.content.payload { true } else { false }
        case (.wave, .learned): true
        case (.wave, .delivered), (.wave, .completed): !hasValues
        default: false
        }
    }
}
