import Engine
import Text

/// An event that takes a node of a user's Python protocol from one state to the next.
///
/// The *version* of a state is a hash of everything that has led to it. Handlers are deterministic,
/// so a result that is known for a version holds wherever that version occurs, as after a rewind.
struct Transition {
    /// The event as Python receives it.
    let eventFrame: Frame
    /// The `StoredNode.version` before the event; 0 if this is the node's first event.
    let versionBefore: UInt64
    let versionAfter: UInt64

    init(_ event: NodeEvent, at node: NodeContext, from version: UInt64) {
        eventFrame = node.frame(of: event)
        versionBefore = version

        // All new nodes have version 0. They differ in the run's seed, and in the request that
        // creates them, which contains their IDs and settings.
        let isFirstEvent = version == 0
        let hashOfPast =
            isFirstEvent ? node.restoreRequest(in: 0).stableHash(after: node.runSeed) : version
        versionAfter = eventFrame.bytes.stableHash(after: hashOfPast)
    }
}
