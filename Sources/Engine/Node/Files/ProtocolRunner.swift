/// The interpreter of a `ProtocolFile`. Its results depend only on its arguments.
///
/// The handlers run in another process, and round trips to it are slow. The simulation therefore
/// tells the runner which events it expects, and the runner may compute many of them in one trip.
/// `prefetch` computes a list of events now, while `expect` notes one event for a later trip. In
/// both cases, a wrong forecast only costs time.
package protocol ProtocolRunner: Sendable {
    /// Runs the file's handler for `event`, returns its effects, and updates the node's `state`.
    func handle(_ event: NodeEvent, at node: inout NodeContext) throws(ProtocolFailure)
        -> NodeEffects

    /// Computes the results of events in advance, so that `handle` has them at once.
    ///
    /// The `events` are those that will happen next, in order, unless a handler changes the future
    /// by setting a timer or choosing other peers. Returns the number of events, from the first on,
    /// that were computed. No other thread may use a copy of the same run meanwhile.
    func prefetch(_ events: [ExpectedEvent]) -> Int

    /// Announces the next event of a node. The runner may compute it early, in the round trip for
    /// an event of another node.
    func expect(_ next: ExpectedEvent)

    /// Returns the node's fields (its Python attributes), for display.
    func fields(of node: NodeContext) -> [ProtocolField]

    /// Tells the user of the failure that has ended the run with this seed.
    func report(_ failure: ProtocolFailure, seed: UInt64)
}

extension ProtocolRunner {
    package func prefetch(_ events: [ExpectedEvent]) -> Int { 0 }

    package func expect(_ next: ExpectedEvent) {}
}

/// An event that the simulation expects at a node. The `state` in `node` is from the time of the
/// forecast, so it lacks the effects of any events that are expected before this one.
package struct ExpectedEvent: Sendable {
    package let event: NodeEvent
    package let node: NodeContext
}

/// The next event of a node, as far as the simulation knows it. `FileNode` completes it to an
/// `ExpectedEvent`.
struct NodeForecast {
    let instant: Instant
    /// The message that arrives; nil if the event is the node's earliest timer.
    let message: Message?
    /// The values that the node holds before the event.
    let held: ValueSet
    /// The `NodeHost.connectionVersion` at the time of the forecast.
    let connectionVersion: Int
}
