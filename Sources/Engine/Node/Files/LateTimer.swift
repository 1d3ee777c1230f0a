/// A timer of a protocol file that was still pending at the end of a run, with a delay that the
/// run's recovery period (the quiet time before the final reads) does not cover.
package struct LateTimer: Hashable, Sendable {
    package let name: String
    package let dueAt: Instant
}
