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

    /// Returns the number of seeds for a random test that is slow with `all` of them: a quarter if
    /// GOSSIP_FEWER_SEEDS is set, as in CI, and otherwise all.
    public static func seedCount(of all: Int) -> Int {
        ProcessInfo.processInfo.environment["GOSSIP_FEWER_SEEDS"] == nil ? all : all / 4
    }

    /// Returns all `cases` in the long tier, and otherwise one in `step`, beginning with the first.
    public static func sample<Case>(_ cases: some Sequence<Case>, oneIn step: Int) -> [Case] {
        cases.enumerated().filter { areWanted || $0.offset % step == 0 }.map(\.element)
    }
}
