import Engine

/// The parts of a run that `ClusterRun` keeps when its history is rewritten.
///
/// There are two kinds of rewrites. A command that the user gives after a rewind replaces the rest
/// of the run. A *replay* repeats all commands with another version of the run's protocol file.
struct Branches: Sendable {
    /// A run as it was before a rewrite. The charts show it beside the present run.
    struct ReplacedRun: Sendable {
        let run: WatchedRun
        let statistics: RunFigures
        /// The time from which the two runs differ; zero after a replay.
        let forkTime: Instant

        fileprivate init(_ run: WatchedRun, forkTime: Instant) {
            self.run = run
            // Only the statistics are needed, so the snapshot lists none of the newest values.
            statistics = run.snapshot(newest: 0).statistics
            self.forkTime = forkTime
        }
    }

    /// The run before the latest rewrite; nil if there is none.
    @Indirect var replaced: ReplacedRun?
    /// All commands of a replay or a loaded session that a mistake in the protocol file has cut
    /// short. The history ends at the mistake, so the next replay takes its commands from here. Nil
    /// if there was no such mistake, or after a new command.
    var commandsOfFailedRun: PortableCommands?

    /// Prepares for a command at the moment that `history` shows. In the past, that command will
    /// replace the rest of the run.
    mutating func prepareForCommand(in history: RunHistory) {
        commandsOfFailedRun = nil
        let isRewound = !history.isLive
        guard isRewound else { return }

        replaced = ReplacedRun(history.live, forkTime: history.run.now)
    }

    /// Repeats the whole `history` with another version of its protocol `file`, until `isCancelled`
    /// returns true. The run at the moment shown becomes the `replaced` run if it has results.
    mutating func replay(
        _ history: inout RunHistory, with file: ProtocolFile, unless isCancelled: () -> Bool
    ) {
        let commands = commandsOfFailedRun ?? PortableCommands(history)
        let previous = history.run

        // A run that a mistake has stopped is not kept, so `replaced` stays as it is.
        if previous.protocolFailure == nil {
            let candidate = ReplacedRun(previous, forkTime: .zero)
            let hasResults = candidate.statistics.deliveryLatencies.count > 0
            replaced = hasResults ? candidate : nil
        }

        history = commands.history(
            of: previous.scenario.replacingProtocolFile(with: file), unless: isCancelled)
        let hasFailed = history.run.protocolFailure != nil
        commandsOfFailedRun = hasFailed ? commands : nil
    }
}
