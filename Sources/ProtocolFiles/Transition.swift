import Engine
import Text

/// An event that takes a node of a protocol file from one state to the next.
///
/// The *version* of a state is a hash of everything that has led to it. Handlers are deterministic,
/// so a result that is known for a version holds wherever that version occurs again, as when the
/// user rewinds a run.
struct Transition {
    /// The event, encoded in the bytes that Python receives.
    let eventFrame: Frame
    /// The node's version before the event; 0 if this is the node's first event.
    let versionBefore: UInt64
    let versionAfter: UInt64

    init(_ event: NodeEvent, at node: NodeContext, from version: UInt64) {
        eventFrame = node.frame(of: event)
        versionBefore = version

        // All new nodes have version 0, which cannot tell them apart. So their hash starts from the
        // run's seed and from `restoreRequest`, the bytes that create the node in Python with its
        // ID and settings.
        let isFirstEvent = version == 0

        // Every node is hashed as if it were in slot 0, so its real slot does not affect its
        // version.
        let hashOfPast =
            isFirstEvent ? node.restoreRequest(in: 0).stableHash(after: node.runSeed) : version

        versionAfter = eventFrame.bytes.stableHash(after: hashOfPast)
    }
}
