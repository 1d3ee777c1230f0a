extension RunHistory {
    /// A command of the user, such as a crash or a change of settings, and the moment at which it
    /// was given. The scenario and the entries of a history are enough to repeat its run.
    ///
    /// A command has two forms. The engine carries out a `LiveCommand`, which only this package can
    /// see. Users of the library see a `ClusterCommand`, which can express less.
    public struct Entry: Hashable, Sendable {
        /// The moment at which the command was given.
        public let moment: WatchedRun.Moment
        /// The command, in the form in which the engine carries it out.
        package let liveCommand: LiveCommand

        /// The command in its public form. The public `Topology` lacks some of the engine's
        /// topologies, and a change to one of those appears as a change to `grid`.
        public var command: ClusterCommand { ClusterCommand(liveCommand) }

        /// Creates an entry for `command`, given at `moment`.
        public init(moment: WatchedRun.Moment, command: ClusterCommand) {
            self.init(moment: moment, command: LiveCommand(command))
        }

        /// Creates an entry for a command in the engine's form. If a call fits both initializers,
        /// the attribute makes the compiler choose the public one.
        @_disfavoredOverload
        package init(moment: WatchedRun.Moment, command: LiveCommand) {
            self.moment = moment
            liveCommand = command
        }
    }
}
