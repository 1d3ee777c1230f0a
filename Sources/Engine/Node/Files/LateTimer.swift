/// A timer of a protocol file that had not fired when the run ended, and whose delay exceeds the
/// run's recovery period.
///
/// Reports name such a timer when values have not reached all nodes, because the run may have been
/// too short for it.
package struct LateTimer: Hashable, Sendable {
    package let name: String
    package let dueAt: Instant
}
