extension RunHistory {
    /// A command and the moment at which it was given. The scenario and the entries of a history
    /// are enough to repeat its run.
    public struct Entry: Hashable, Sendable {
        /// The moment at which the command was given.
        public let moment: WatchedRun.Moment
        /// The command, in the form in which the engine carries it out.
        package let liveCommand: LiveCommand

        /// The command in its public form. A change to a topology that `Topology` lacks appears as
        /// a change to `grid`.
        public var command: ClusterCommand { ClusterCommand(liveCommand) }

        /// Creates an entry for `command`, given at `moment`.
        public init(moment: WatchedRun.Moment, command: ClusterCommand) {
            self.init(moment: moment, command: LiveCommand(command))
        }

        /// Creates an entry for `command`, given at `moment`.
        @_disfavoredOverload
        package init(moment: WatchedRun.Moment, command: LiveCommand) {
            self.moment = moment
            liveCommand = command
        }
    }
}
