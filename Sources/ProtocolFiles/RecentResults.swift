/// A cache of what the handlers of a user's Python protocol have returned in runs on the dashboard,
/// so that a rewind need not run them again.
///
/// A step back on the dashboard replays a second of the run several times, and needs no Python for
/// that. A node is restored only to show its fields, or for an event that is new.
///
/// It keeps two generations, about 32 MB in all, and drops the older one when the newer one is
/// full.
struct RecentResults {
    private static let generationBytes = 16_000_000

    private var newer: [UInt64: EventResult] = [:]
    private var older: [UInt64: EventResult] = [:]
    private var newerBytes = 0

    /// The result that has led to this `StoredNode.version`; nil if it is not kept.
    subscript(version: UInt64) -> EventResult? { newer[version] ?? older[version] }

    mutating func insert(_ result: EventResult, leadingTo version: UInt64) {
        if newerBytes > Self.generationBytes {
            older = newer
            newer = [:]
            newerBytes = 0
        }
        newer[version] = result
        newerBytes += result.estimatedBytes
    }
}
