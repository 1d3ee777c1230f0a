import Drawing

/// The dashboard's screens of the last minute, which the user can export as an asciicast recording.
///
/// An event holds only the changes since the previous screen, so old events cannot simply be
/// dropped. The events are therefore kept in parts of about five seconds, each of which begins with
/// a full screen (a keyframe). The oldest part is dropped as a whole, and the recording then begins
/// at the next keyframe.
struct ReplayBuffer {
    /// A keyframe, and the events until the next keyframe.
    private struct Part {
        /// The time of the keyframe, in seconds.
        let start: Double
        let keyframe: Canvas
        let theme: Theme
        /// The changes up to the part's last screen, beginning with those that led to the keyframe.
        var events: [Asciicast.Event] = []
        /// The number of events that led to the keyframe.
        var keyframeEventCount = 0

        var byteCount: Int { events.reduce(0) { $0 + $1.data.utf8.count } }
    }

    /// The length of a part in seconds, and the number of parts that cover a minute.
    private static let partSeconds = 5.0
    private static let maxParts = 13
    /// The limit for all parts together, in bytes of output; the oldest are dropped first.
    private static let maxBytes = 20_000_000

    private var encoder = Asciicast()
    /// The parts, oldest first.
    private var parts: [Part] = []
    /// The time of the latest screen that was recorded, in seconds.
    private var lastTime = -Double.infinity

    /// The time between recorded frames. Diffing every frame would be too slow.
    private static let frameSeconds = 0.1

    /// Records a screen, unless the previous one is very recent. `time` is in seconds.
    mutating func record(_ canvas: Canvas, in theme: Theme, at time: Double) {
        if time - lastTime >= Self.frameSeconds { add(canvas, in: theme, at: time) }
    }

    /// Records the screen at which the recording ends.
    mutating func recordLast(_ canvas: Canvas, in theme: Theme) {
        add(canvas, in: theme, at: max(0, lastTime + Self.frameSeconds))
    }

    private mutating func add(_ canvas: Canvas, in theme: Theme, at time: Double) {
        lastTime = time
        let events = encoder.events(showing: canvas, in: theme, at: time)
        guard !events.isEmpty else { return }

        let needsNewPart = parts.last.map { time - $0.start >= Self.partSeconds } ?? true
        if needsNewPart {
            parts.append(
                Part(start: time, keyframe: canvas, theme: theme, keyframeEventCount: events.count))
            dropOldParts()
        }
        parts[parts.count - 1].events += events
    }

    /// Drops the oldest parts until both limits are met, but keeps the newest part.
    private mutating func dropOldParts() {
        while parts.count > 1, parts.count > Self.maxParts || isTooLarge {
            parts.removeFirst()
        }
    }

    private var isTooLarge: Bool { parts.reduce(0) { $0 + $1.byteCount } > Self.maxBytes }

    /// The text of the asciicast file, from the oldest keyframe on; nil before the first screen.
    var cast: String? {
        guard let oldest = parts.first else { return nil }

        // A new encoder draws the keyframe in full, in place of the events that led to it.
        var newEncoder = Asciicast()
        let opening = newEncoder.lines(showing: oldest.keyframe, in: oldest.theme, at: 0)
        let events = parts.flatMap(\.events).dropFirst(oldest.keyframeEventCount)
        return (opening + events.map { $0.line(since: oldest.start) }).joined(separator: "\n")
    }
}
