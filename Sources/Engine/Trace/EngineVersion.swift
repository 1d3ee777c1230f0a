/// The version of the simulation engine, which determines whether a scenario still gives the same
/// run.
///
/// The number increases only when the same scenario and commands give different events or a
/// different digest, which is the hash of a run's events. Every stored run identifies its engine,
/// so that a later engine does not mistake the differences for errors. A correction of a single
/// protocol keeps the number, because all other runs stay the same.
///
///     engine   releases   compared with the engine before
///     1        0.4.0
///     2        0.5.0      the same events, but other digests
///     3        0.6.0      the memberlist options have another meaning
///     4        later      the memberlist options have another meaning
///
/// A file from an engine with other events is replayed with a notice, and without comparing its
/// digest. A sweep from such an engine cannot be resumed, because its means would mix two engines.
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

    /// True if both versions also give the same digests.
    package func hasSameDigests(as other: EngineVersion) -> Bool {
        if self == other { return true }
        return hasSameEvents(as: other) && min(number, other.number) >= Self.firstWithPresentDigests
    }

    /// The earliest engine whose digests can be compared with those of later engines.
    private static let firstWithPresentDigests = 3

    /// The earliest engine with the same events. Engines 1 to 4 count as equal, because settings
    /// preserve the earlier meanings of the memberlist options.
    private var firstWithSameEvents: Int { number <= 4 ? 1 : number }
}
