import TestSupport
import Testing

/// Threads that are stalled around their writes.
@Suite(
    .longTier,
    .enabled(if: TimedProgram.hasVirtualTime, TimedProgram.obstacle))
struct StallTests {
    /// About 250 of the writes are reported, and a third of those may be stalled for up to 0.2 s.
    @Test func otherThreadsOvertakeAStalledOneWhoseWriteSucceeds() throws {
        let program = try TimedProgram("writes", isStalled: true)
        #expect(program.obstacle == nil)
        #expect(program.numbers["failures"] == 0)
        #expect(try #require(program.numbers["longest"]) > 0.04)
        #expect(try #require(program.numbers["ticks"]) >= 1)
    }
}
