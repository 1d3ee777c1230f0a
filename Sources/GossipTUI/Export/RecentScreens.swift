import Drawing

/// The dashboard's screens of the last minute, which the user can export as an asciicast recording.
///
/// An event usually holds only the changes since the previous screen, so old events cannot simply
/// be dropped. The events are therefore kept in parts of about five seconds. Each part also stores
/// its first screen in full, as a *keyframe*. The oldest part is dropped as a whole, and the
/// recording then begins at the next keyframe.
///
///     screens    A  B  C │ D  E  F │ G  H
///     keyframes  A       │ D       │ G
///
/// The second part has the events C→D, D→E and E→F. Once it is the oldest part, the recording
/// begins with its keyframe D, and leaves out the event C→D.
struct RecentScreens {
    /// A keyframe, and the events until the next keyframe.
    private struct Part {
        /// The time of the keyframe, in seconds.
        let start: Double
        let keyframe: Canvas
        let theme: Theme
        /// The events of all screens of the part, beginning with those that led to the keyframe.
        var events: [Asciicast.Event] = []
        /// The number of `events` that led to the keyframe.
        var keyframeEventCount = 0

        var byteCount: Int { events.reduce(0) { $0 + $1.data.utf8.count } }
    }

    /// The time after which the next changed screen begins a new part, in seconds.
    private static let partSeconds = 5.0
    /// Twelve complete parts cover a minute, and the newest part may have only just begun.
    private static let maxParts = 12 + 1
    /// The limit for all parts together, in bytes of output; the oldest are dropped first.
    private static let maxBytes = 20_000_000
    /// The shortest time between two recorded screens, in seconds.
    private static let frameSeconds = 0.1

    private var encoder = Asciicast()
    /// The parts, oldest first.
    private var parts: [Part] = []
    /// The time of the latest recorded screen, in seconds; nil before the first.
    private var lastTime: Double?

    /// Records a screen, unless the previous one is very recent. `time` is in seconds.
    mutating func record(_ canvas: Canvas, in theme: Theme, at time: Double) {
        if let lastTime, time - lastTime < Self.frameSeconds { return }
        add(canvas, in: theme, at: time)
    }

    /// Records the screen at the moment of an export, however recent the previous screen is. It is
    /// placed one frame after the previous screen, or at time 0 if it is the first.
    mutating func recordLast(_ canvas: Canvas, in theme: Theme) {
        let time = lastTime.map { $0 + Self.frameSeconds } ?? 0
        add(canvas, in: theme, at: time)
    }

    private mutating func add(_ canvas: Canvas, in theme: Theme, at time: Double) {
        lastTime = time
        let events = encoder.events(showing: canvas, in: theme, at: time)
        guard !events.isEmpty else { return }

        if needsNewPart(at: time) {
            parts.append(
                Part(start: time, keyframe: canvas, theme: theme, keyframeEventCount: events.count))
            dropOldParts()
        }
        parts[parts.count - 1].events += events
    }

    private func needsNewPart(at time: Double) -> Bool {
        guard let newest = parts.last else { return true }
        return time - newest.start >= Self.partSeconds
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
