/// The parts of a hop, from when one node learned a value until the next node learned it from that
/// node.
///
///     knownAt               sentAt                          arrivedAt
///        ├ validation ┼ waiting ┼ queue ┼ upload ┼ flight ┼ pause ┤
///
/// A trace does not contain the code of a protocol file, so `explain --trace` counts that file's
/// validation time as waiting.
package struct HopTimes: Hashable, Sendable {
    /// A part of a hop. The cases are in the order of time, and their names are those shown.
    package enum Part: String, CaseIterable, Sendable {
        /// The sender checks the value.
        case validation
        /// The sender keeps the value, for example until a batch or a request.
        case waiting
        /// The message waits behind others, because its sender's bandwidth is limited.
        case queue
        /// The sender transmits the message.
        case upload
        /// The message crosses the link, and waits in its receiver's inbox.
        case flight
        /// The message waits for a paused receiver.
        case pause
    }

    private var validation = TimeSpan.zero
    private var waiting = TimeSpan.zero
    private var queue = TimeSpan.zero
    private var upload = TimeSpan.zero
    private var flight = TimeSpan.zero
    private var pause = TimeSpan.zero

    /// Splits a hop. `validationTime` is that of the sender, which is zero for a value's origin.
    ///
    /// All time after the upload counts as flight. Call `countPause` to split off a pause.
    package init(
        knownAt: Instant, sentAt: Instant, arrivedAt: Instant, transmission: Transmission,
        validationTime: TimeSpan
    ) {
        let timeBeforeSending = sentAt - knownAt
        validation = min(validationTime, timeBeforeSending)
        waiting = timeBeforeSending - validation
        queue = transmission.queue
        upload = transmission.upload
        flight = max(.zero, arrivedAt - sentAt - transmission.total)
    }

    package init(sumOf hops: [HopTimes]) {
        for hop in hops {
            validation = validation + hop.validation
            waiting = waiting + hop.waiting
            queue = queue + hop.queue
            upload = upload + hop.upload
            flight = flight + hop.flight
            pause = pause + hop.pause
        }
    }

    /// Counts the flight beyond the link's `latency` as a pause. Use it for a message that arrived
    /// only when its paused receiver resumed.
    package mutating func countPause(beyond latency: TimeSpan) {
        let actualFlight = min(latency, flight)
        pause = flight - actualFlight
        flight = actualFlight
    }

    package var total: TimeSpan { Part.allCases.reduce(.zero) { sum, part in sum + self[part] } }

    /// All parts with their times, in order.
    package var parts: [(part: Part, span: TimeSpan)] { Part.allCases.map { ($0, self[$0]) } }

    package subscript(part: Part) -> TimeSpan {
        switch part {
        case .validation: validation
        case .waiting: waiting
        case .queue: queue
        case .upload: upload
        case .flight: flight
        case .pause: pause
        }
    }
}
