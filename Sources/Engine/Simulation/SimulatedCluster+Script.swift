/// The scenario's script: commands, such as a partition, that the cluster gives at fixed times. A
/// script may also have an end, at which the run stops.
///
/// `step` calls `followScript` whenever the run reaches `nextCommandTime`.
extension SimulatedCluster {
    /// The course of the script so far. A command that still waits for a message to drop, delay or
    /// duplicate is listed as unused.
    var scriptResult: ScriptResult {
        var result = scriptProgress
        result.unusedCommands = simulation.pendingMessageCommands
        return result
    }

    /// Sets `nextCommandTime` to the time of the next command or, after the last, to the script's
    /// end.
    mutating func scheduleNextCommand() {
        let next = scriptedCommands.dropFirst(scriptProgress.givenCommandCount).first?.instant
        nextCommandTime =
            next ?? simulation.initialScenario.script?.lastWholeInstant ?? .distantFuture
    }

    /// Gives the script's next command, or stops the run at its end.
    mutating func followScript() {
        guard let script = simulation.initialScenario.script else { return }
        moveClock(to: nextCommandTime)

        let givenCount = scriptProgress.givenCommandCount
        if givenCount < scriptedCommands.count {
            scriptProgress.eventCountsAtCommands.append(eventCount)
            apply(scriptedCommands[givenCount].command)
            scheduleNextCommand()
        } else {
            stopAtEnd(of: script)
        }
    }

    /// Finishes the run at the end of `script`, whose commands have all been given.
    private mutating func stopAtEnd(of script: Script) {
        // A stored session of the dashboard may have ended within an instant, say after two of the
        // five events at 3 s. The clock is then at 2.999999 s, the script's `lastWholeInstant`, and
        // those two events have yet to be handled.
        if let end = script.end, let eventCountAtEnd = script.eventCountAtEnd {
            // Take the end off the schedule, or `step` would come back to this method.
            nextCommandTime = .distantFuture
            while eventCount < eventCountAtEnd, step(until: end) {}
            moveClock(to: end)
        }

        // Set the phase directly. `Simulation.enter` would record one more event, and the hash of
        // the run's events would then differ from that of the stored session.
        scriptProgress.endsEarly = phase != .finished
        simulation.phase = .finished
    }
}
