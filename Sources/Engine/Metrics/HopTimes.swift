/// The parts of a hop, from the time at which a node learned a value until the next node did. The
/// `explain` command and the dashboard show them for the path of a value.
///
///     knownAt               sentAt                          arrivedAt
///        ├ validation ┼ waiting ┼ queue ┼ upload ┼ flight ┼ pause ┤
package struct HopTimes: Hashable, Sendable {
    /// A part of a hop. The cases are in the order of time, and their names are those shown.
    package enum Part: String, CaseIterable, Sendable {
        /// The sender checks the value.
        case validation
        /// The sender keeps the value, for example until a batch or a request.
        case waiting
        /// The message waits in the sender's uplink.
        case queue
        /// The sender transmits it.
        case upload
        /// It crosses the link, and waits in its receiver's inbox.
        case flight
        /// It waits for a paused receiver.
        case pause
    }

    /// The time of each part, in the order of the cases.
    private var spans: [TimeSpan]

    /// Splits a hop. `validationTime` is that of the sender, which is zero for a value's origin.
    package init(
        knownAt: Instant, sentAt: Instant, arrivedAt: Instant, transmission: Transmission,
        validationTime: TimeSpan
    ) {
        let validation = min(validationTime, sentAt - knownAt)
        let waiting = sentAt - knownAt - validation
        let flight = max(.zero, arrivedAt - sentAt - transmission.total)
        let pause = TimeSpan.zero
        spans = [validation, waiting, transmission.queue, transmission.upload, flight, pause]
    }

    /// Counts the flight beyond the link's `latency` as a pause, for a message that arrived when
    /// its receiver resumed.
    package mutating func countPause(beyond latency: TimeSpan) {
        let flight = min(latency, self[.flight])
        let pause = self[.flight] - flight
        // The flight and the pause are the last two parts.
        spans.replaceSubrange((spans.count - 2)..., with: [flight, pause])
    }

    /// Creates the sums of the parts of `hops`.
    package init(sumOf hops: [HopTimes]) {
        spans = Part.allCases.indices.map { index in hops.reduce(.zero) { $0 + $1.spans[index] } }
    }

    package var total: TimeSpan { spans.reduce(.zero, +) }

    /// All parts with their times, in order.
    package var parts: [(part: Part, span: TimeSpan)] { Array(zip(Part.allCases, spans)) }

    package subscript(part: Part) -> TimeSpan { parts.first { $0.part == part }?.span ?? .zero }
}
