/// A cache of what handlers have returned for recent events.
///
/// When the user steps back in a run on the dashboard, the run is replayed from an earlier state.
/// Events whose results are still in this cache then need no Python.
///
/// The key of a result is the node's version after the event; see `Transition`. The cache keeps two
/// generations, about 32 MB in all, and drops the older one when the newer one is full.
struct RecentResults {
    private static let generationBytes = 16_000_000

    private var newer: [UInt64: EventResult] = [:]
    private var older: [UInt64: EventResult] = [:]
    private var newerBytes = 0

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
