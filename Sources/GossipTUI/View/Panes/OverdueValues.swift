import Drawing
import Engine
import Text

/// A warning about values that have been pending for longer than the maximum latency so far.
/// Latencies omit these values, and so look better than they are.
struct OverdueValues {
    private let count: Int
    private let age: TimeSpan

    /// Values that have been pending for less than this time are ignored.
    private static let gracePeriod = TimeSpan.seconds(1)

    /// Creates the warning; nil if the oldest value may still be on time.
    init?(_ statistics: RunFigures) {
        guard let age = statistics.oldestIncompleteAge, age > Self.gracePeriod,
            age > statistics.propagation.maximum ?? .zero
        else { return nil }
        count = statistics.incompleteCount
        self.age = age
    }

    /// `87 values have not arrived everywhere, the oldest for 39 s`.
    var text: String {
        count.grouped("value has", plural: "values have") + " not arrived everywhere,"
            + (count == 1 ? "" : " the oldest") + " for \(Int(age.inSeconds).grouped) s"
    }

    /// The warning for a narrow pane: `87 values are overdue`.
    var briefText: String { count.grouped("value is", plural: "values are") + " overdue" }

    /// The warning at the end of a run: `87 values never arrived; stable counts them`.
    var finalText: String { "\(count.grouped("value")) never arrived; stable counts them" }
}
