/// The version of the simulation engine. A stored run records it, so that a later engine knows how
/// to replay that run, and whether to compare its *digest*, the hash of its events.
///
/// The number increases when the same scenario and commands give other events or another digest.
/// A new meaning of a protocol's options counts as such a change; a bug fix in one protocol does
/// not.
///
///     engine   first release   change from the engine before
///     1        0.4.0
///     2        0.5.0           digests are computed in another way
///     3        0.6.0           the options of the memberlist protocol have a new meaning
///     4        0.7.0           those options have a new meaning again
///
/// This engine still knows the earlier meanings. It therefore replays the files of engines 1 to 4
/// with their original events, and these engines count as having the *same events*.
///
/// A file from an engine with other events is replayed with a notice, and its digest is not
/// compared. Its sweep (a series of runs) cannot be resumed: the averages would mix two engines.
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
        firstWithSameEvents == other.firstWithSameEvents
    }

    /// True if both versions give the same events, and their digests can be compared too.
    package func hasSameDigests(as other: EngineVersion) -> Bool {
        if self == other { return true }
        return hasSameEvents(as: other)
            && min(number, other.number) >= Self.firstWithComparableDigests
    }

    /// The earliest engine whose digests are compared with those of later engines.
    private static let firstWithComparableDigests = 3

    /// The latest engine that counts as having the same events as engine 1.
    private static let lastWithOriginalEvents = 4

    /// The number of the earliest engine with the same events as this version.
    private var firstWithSameEvents: Int { number <= Self.lastWithOriginalEvents ? 1 : number }
}
