import ArgumentParser
import Engine
import Formats

/// The distance by which the keys `.` and `,` step through a run: a fixed time, or up to an event.
enum StepUnit: Hashable {
    /// To the next message from which a node learns a value, and on through all messages that
    /// arrive at nearly the same time.
    case wave
    /// To the next event of this kind.
    case single(WatchedRun.Milestone)
    /// To the next value that this node puts into its queue of outgoing messages.
    case upload(NodeID)
    case time(TimeSpan)

    static let event = single(.event)
    static let delivery = single(.delivery)
    static let batch = single(.batch)

    /// The units that a key cycles through. `upload` is not among them.
    static let all: [StepUnit] = [
        .wave, .event, .delivery, .batch, .time(.milliseconds(10)), .time(.milliseconds(100)),
        .time(.seconds(1)),
    ]

    /// The longest search for an event, forward or back; nodes that wait for longer most likely
    /// have nothing to send.
    static let maxSearchSpan = TimeSpan.seconds(30)

    /// Creates the unit from `wave`, `event`, `delivery`, `batch`, or a time such as `50ms` or `2`.
    init(text: String) throws {
        if let unit = Self.all.first(where: { $0.name == text }) {
            self = unit
        } else if let span = TimeSpan(parsing: text[...]), span > .zero {
            self = .time(span)
        } else {
            throw ValidationError(
                "'\(text)' is not a step: write wave, event, delivery, batch, or a time such as "
                    + "50ms")
        }
    }

    /// The word for the unit in commands: `wave`, `event`, `100ms`.
    var name: String {
        switch self {
        case .wave: "wave"
        case .single(let milestone): "\(milestone)"
        case .upload: "upload"
        case .time(let span): "\(span)"
        }
    }

    /// The words for the event that ends the step; nil for a step of fixed time.
    var eventName: String? {
        switch self {
        case .wave: "wave of messages"
        case .single, .upload: name
        case .time: nil
        }
    }

    /// Returns the end of a step that begins at `instant`.
    func waypoint(from instant: Instant) -> Waypoint {
        if case .time(let span) = self { return Waypoint(limit: instant + span) }
        return Waypoint(milestone: self, limit: instant + Self.maxSearchSpan, start: instant)
    }
}

/// The end of a step, or of a seek to a time that has not been simulated yet. Reaching it may take
/// several frames.
struct Waypoint: Hashable {
    /// The kind of event that ends the step before its `limit`; nil if only the limit ends it.
    var milestone: StepUnit?
    /// The latest possible end.
    let limit: Instant
    /// The time at which a step to a milestone began, for stepping back; nil for other waypoints.
    var start: Instant?
    /// True if the run keeps playing after the waypoint.
    var resumesPlayback = false
}
