package import Engine

/// Notes on commands for clients that are off, such as `value-interval 20ms` at a rate of 0.
///
/// Such a command must not start the clients: stored sessions set a pace first and the rate later,
/// and saved command lines and lessons must keep their results.
extension Scenario {
    /// Returns a note on the first of `commands` that asks for a load, but never gets it; nil if
    /// there is none. The commands are those of one run of this scenario, in order.
    ///
    ///     'value-interval 20ms@1s' has no effect: the clients are off; start them with 'rate 1'
    package func idleClientsNote(on commands: [TimedLiveCommand]) -> String? {
        var current = self
        // The note on a pace that silent clients have got. It applies unless a rate starts them.
        var waitingPaceNote: String?

        for (instant, command) in commands {
            guard case .change(let change) = command, change.changesLoad else { continue }
            defer { change.apply(to: &current) }
            if change == .rate(0) { continue }

            func note(_ reason: String) -> String {
                let text = command.line(over: Scenario(), typedSettings: ["rate"])
                return "'\(text)@\(instant.secondsText)s' has no effect: \(reason)"
            }
            if let reason = reasonWhyNoLoadStarts(at: instant) {
                return waitingPaceNote ?? note(reason)
            }

            if case .rate = change {
                waitingPaceNote = nil
            } else if current.workload.rate == 0 {
                // This pace replaces the one that waits.
                if let waitingPaceNote { return waitingPaceNote }
                waitingPaceNote = note(Self.clientsAreOffText)
            }
        }
        return waitingPaceNote
    }

    /// The reason why a pace has no effect at a rate of 0, with advice.
    package static let clientsAreOffText = "the clients are off; start them with 'rate 1'"

    /// Returns the reason why no command can start a load at `instant`; nil if a command can.
    private func reasonWhyNoLoadStarts(at instant: Instant) -> String? {
        if endsAtConvergence {
            return "the clients are off, as the run spreads a single value until it converges"
        }
        guard let limit = workload.timeLimit, instant.sinceStart >= limit else { return nil }
        return "the clients are off after the time limit of \(limit.spaced)"
    }
}
