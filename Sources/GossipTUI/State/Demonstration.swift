import Engine

/// The value that shows the effect of the `LatestChange`, or that the user has broadcast since.
///
/// A new topology or a cut is visible only when a value spreads through it. So the dashboard
/// broadcasts a value after such a command, and the map follows that value. `ChangeDetector` finds
/// the demonstration in the history, and `Pacing` pauses playback when its picture is finished.
struct Demonstration: Hashable {
    /// The wall times for which a finished picture stays. A partition takes longer to read.
    static let floodReadingTime = TimeSpan.seconds(6)
    static let partitionReadingTime = TimeSpan.seconds(9)
    /// The longest time for which the map waits for a node to accept the value. The map also does
    /// not turn to a value that is older than this, unless it is being repaired.
    static let timeout = TimeSpan.seconds(1)

    /// The time of the command.
    let start: Instant
    /// The node at which the value was requested; nil for a value of the clients.
    var origin: NodeID?
    /// Nil until a node has accepted the value.
    var value: ValueID?
    /// The wall time for which its finished picture stays; nil if playback does not pause for it.
    var readingTime: TimeSpan?
    /// True if a cut keeps the value from all nodes that lack it.
    var hasFilledItsSide = false
    /// True from the healing of a cut until all nodes agree, or no repair is left to wait for.
    var isBeingRepaired = false
    /// The time at which all nodes agreed after the healing; nil before, and under load.
    var agreement: Instant?
}
