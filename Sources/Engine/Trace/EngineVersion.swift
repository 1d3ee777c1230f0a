/// The version of the simulation engine. A stored run records it, so that a later engine knows how
/// to replay that run, and whether to compare its digest.
///
/// The number increases with a change that would give a stored run other events or another digest,
/// unless the earlier behaviour is kept as a `LegacyModel`. The correction of a bug does not
/// count.
///
///     engine   first release   change from the engine before
///     1        0.4.0
///     2        0.5.0           digests are computed in another way
///     3        0.6.0           the options of the memberlist protocol have a new meaning
///     4        0.7.0           those options have a new meaning again
///
/// So far, no change has made old files unusable: this engine reads a file's options with the
/// meaning that they had in the file's engine, and so replays the original events.
///
/// That is not possible for a file from a future engine. It is replayed with a notice, and its
/// digest is not compared. Its sweep cannot be resumed, because the averages would mix two engines.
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

    /// True if the later of the two versions replays the files of the earlier one with their
    /// original events. The digests may still differ.
    public func hasSameEvents(as other: EngineVersion) -> Bool {
        if self == other { return true }
        return max(number, other.number) <= Self.lastToReplayAllEarlier
    }

    /// True if a replay must also reproduce the digest, besides the events.
    package func hasSameDigests(as other: EngineVersion) -> Bool {
        if self == other { return true }
        return hasSameEvents(as: other)
            && min(number, other.number) >= Self.firstWithComparableDigests
    }

    /// The latest engine that replays the files of all earlier ones with their original events.
    private static let lastToReplayAllEarlier = 4

    /// The earliest engine whose digests later engines promise to reproduce. The promise came with
    /// engine 4, which was checked against runs of engine 3; it does not extend back to engine 2.
    private static let firstWithComparableDigests = 3
}
