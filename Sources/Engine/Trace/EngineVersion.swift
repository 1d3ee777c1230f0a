/// The version of the simulation engine, which determines whether a scenario still gives the same
/// run.
///
/// The number increases only when the same scenario and commands give different events or a
/// different digest, which is the hash of a run's events. A stored run records its engine, so that
/// a later engine does not mistake the differences for errors. A correction of a single protocol
/// keeps the number, because the runs of all other protocols stay the same.
///
///     engine   releases   change from the engine before
///     1        0.4.0
///     2        0.5.0      digests are computed in another way
///     3        0.6.0      the options of the memberlist protocol have a new meaning
///     4        later      those options have a new meaning again
///
/// The present engine can still give the memberlist options their earlier meanings, and does so for
/// an old file. Engines 1 to 4 therefore all count as having the same events.
///
/// If a file comes from an engine with other events, it is replayed with a notice, and its digest
/// is not compared. A sweep (a series of runs) from such an engine cannot be resumed, because its
/// averages would mix two engines.
public struct EngineVersion: Hashable, Sendable {
    /// The number, from 1.
    public let number: Int

    /// Creates the version with `number`, which must be 1 or more.
    public init(_ number: Int) {
        precondition(number > 0, "engines are numbered from 1, not \(number)")
        self.number = number
    }

    /// The version of this engine.
    public static let current = EngineVersion(4)

    /// True if both versions give the same events for the same scenario and commands, so that only
    /// the digests may differ.
    public func hasSameEvents(as other: EngineVersion) -> Bool {
        firstWithSameEvents == other.firstWithSameEvents
    }

    /// True if both versions give the same events, and their digests can be compared too.
    package func hasSameDigests(as other: EngineVersion) -> Bool {
        if self == other { return true }
        return hasSameEvents(as: other)
            && min(number, other.number) >= Self.firstWithComparableDigests
    }

    /// The earliest engine whose digests are compared with those of later engines. A digest of
    /// engine 1 or 2 is compared only with digests of the same engine.
    private static let firstWithComparableDigests = 3

    /// The latest engine that counts as having the same events as engine 1.
    private static let lastWithOriginalEvents = 4

    /// The number of the earliest engine with the same events as this version.
    private var firstWithSameEvents: Int { number <= Self.lastWithOriginalEvents ? 1 : number }
}
