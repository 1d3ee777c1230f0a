/// A timer of a protocol file (a user's protocol in Python) that had not fired when the run ended,
/// and whose delay exceeds the run's recovery period: the quiet time that is left for repairs
/// before the final reads.
///
/// Reports name such a timer when values have not reached all nodes, because the run may have been
/// too short for it.
package struct LateTimer: Hashable, Sendable {
    package let name: String
    package let dueAt: Instant
}
