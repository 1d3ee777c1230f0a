/// The version of the simulation engine, which determines whether a scenario still gives the same
/// run.
///
/// The number increases only when the same scenario and commands give different events or a
/// different digest. Every stored run identifies its engine, so that a later engine does not
/// mistake the differences for errors. A correction of a single protocol keeps the number, because
/// all other runs stay the same.
///
/// Engines 1 to 3 are those of versions 0.4.0 to 0.6.0. A file from an engine with other events is
/// replayed with a notice, and without comparing its digest. Its sweep cannot be resumed, because
/// the means would mix two engines.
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
        self == other || hasSameEvents(as: other) && min(number, other.number) >= 3
    }

    /// The earliest engine with the same events. Engine 2 changed only the digest. Engines 3 and 4
    /// changed the meaning of the memberlist options, but settings preserve the earlier meanings.
    private var firstWithSameEvents: Int { number <= 4 ? 1 : number }
}
