/// The version of the simulation engine, which a stored run records.
///
/// The number increases if all runs get other digests, or if an option gets another meaning. The
/// correction of a bug does not count.
public struct EngineVersion: Hashable, Sendable {
    /// The number, from 1.
    public let number: Int

    /// Creates the version with `number`, which must be 1 or more.
    package init(_ number: Int) {
        precondition(number > 0, "engines are numbered from 1, not \(number)")
        self.number = number
    }

    /// The version of this engine.
    public static let current = EngineVersion(4)

    /// True if the engine computes digests as the current one does, so that they can be compared.
    package var hasComparableDigests: Bool { (3...Self.current.number).contains(number) }
}
