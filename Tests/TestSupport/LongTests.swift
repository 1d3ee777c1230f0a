import Foundation

/// The setting for the long tier: more seeds, narrower bounds, and the tests that are slow or that
/// depend on real processes.
public enum LongTests {
    /// True if GOSSIP_LONG_TESTS is set. `scripts/test --long` sets it.
    public static var areWanted: Bool {
        ProcessInfo.processInfo.environment["GOSSIP_LONG_TESTS"] != nil
    }

    /// True if GOSSIP_SLOW_TESTS is set. `scripts/test TARGET FILTER` sets it.
    public static var allowsSlowTests: Bool {
        ProcessInfo.processInfo.environment["GOSSIP_SLOW_TESTS"] != nil
    }

    /// Returns all `cases` in the long tier, and otherwise one in `step`, beginning with the first.
    public static func sample<Case>(_ cases: some Sequence<Case>, oneIn step: Int) -> [Case] {
        cases.enumerated().filter { areWanted || $0.offset % step == 0 }.map(\.element)
    }
}
