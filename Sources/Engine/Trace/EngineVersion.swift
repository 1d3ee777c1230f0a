/// The version of the simulation engine. A stored run records it, so that a later engine knows how
/// to replay that run, and whether to compare its *digest*, the hash of its events.
///
/// The number increases when a scenario and its commands, entered again, give other events or
/// another digest than before. A mere correction of a bug in one protocol keeps the number. A new
/// meaning of a protocol's options does not, because a replay must know which meaning applies.
///
///     engine   first release   change from the engine before
///     1        0.4.0
///     2        0.5.0           digests are computed in another way
///     3        0.6.0           the options of the memberlist protocol have a new meaning
///     4        0.7.0           those options have a new meaning again
///
/// A new number need not make stored runs unusable. Two engines *have the same events* if the later
/// one can replay the files of the earlier one with their original events. Engines 1 to 4 all do:
/// the present engine still knows the earlier meanings of the options, and picks one by the number
/// in the file.
///
/// A file may also come from a future engine, which counts as having other events. It is replayed
/// with a notice, and its digest is not compared. A sweep (a series of runs) from such an engine
/// cannot be resumed, because its averages would mix two engines.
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

    /// The earliest engine whose digests later engines promise to reproduce. A file of engine 1 or
    /// 2 is replayed without comparing its digest.
    private static let firstWithComparableDigests = 3

    /// The latest engine that counts as having the same events as engine 1.
    private static let lastWithOriginalEvents = 4

    /// The number of the earliest engine with the same events as this version.
    private var firstWithSameEvents: Int { number <= Self.lastWithOriginalEvents ? 1 : number }
}
