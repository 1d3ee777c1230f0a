import Engine

/// The parts of a run that are kept when its history is rewritten, by a command in the past or by
/// another version of its protocol file.
struct Branches: Sendable {
    /// A run as it was before a rewrite. The charts show it beside the present run.
    struct ReplacedRun: Sendable {
        let run: WatchedRun
        let statistics: RunFigures
        /// The time from which the two runs differ; zero after a replay.
        let fork: Instant
    }

    /// The run before the latest rewrite; nil if there is none.
    @Indirect var replaced: ReplacedRun?
    /// The commands that a mistake in a protocol file has kept from running to their end; nil if
    /// there are none. The next version of the file gets them all.
    var unfinished: PortableCommands?

    /// Prepares for a command at the moment that `history` shows. In the past, that command will
    /// replace the rest of the run.
    mutating func prepareForCommand(in history: RunHistory) {
        unfinished = nil
        guard !history.isLive else { return }

        let previous = history.live
        replaced = ReplacedRun(
            run: previous, statistics: previous.snapshot(newest: 0).statistics,
            fork: history.run.now)
    }

    /// Repeats the whole `history` with another version of its protocol `file`, until `isCancelled`
    /// returns true. The run at the moment shown becomes the `replaced` run, unless it has failed.
    mutating func replay(
        _ history: inout RunHistory, with file: ProtocolFile, unless isCancelled: () -> Bool
    ) {
        let commands = unfinished ?? PortableCommands(history)
        let previous = history.run
        if previous.failure == nil {
            let statistics = previous.snapshot(newest: 0).statistics
            let hasDeliveries = statistics.deliveries.count > 0
            replaced =
                hasDeliveries
                ? ReplacedRun(run: previous, statistics: statistics, fork: .zero) : nil
        }

        history = commands.history(
            of: previous.scenario.replacingProtocolFile(with: file), unless: isCancelled)
        unfinished = history.run.failure == nil ? nil : commands
    }
}
