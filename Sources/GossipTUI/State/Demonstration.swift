import Engine

/// The value that shows the effect of the `LatestChange`, or that the user has broadcast since.
struct Demonstration: Hashable {
    /// The wall times for which a finished picture stays. A partition takes longer to read.
    static let floodReadingTime = TimeSpan.seconds(6)
    static let partitionReadingTime = TimeSpan.seconds(9)
    /// The longest time for which the picture waits for the value, or turns to it.
    static let timeout = TimeSpan.seconds(1)

    /// The time of the command.
    let start: Instant
    /// The node at which the value was requested; nil for a value of the clients.
    var origin: NodeID?
    /// Nil until a node has accepted the value.
    var value: ValueID?
    /// The wall time for which its finished picture stays; nil if that is no result.
    var readingTime: TimeSpan?
    /// True if a cut keeps the value from all nodes that lack it.
    var hasFilledItsSide = false
    /// True from the healing of a cut until all nodes agree, or no repair is left to wait for.
    var isBeingRepaired = false
    /// The time at which all nodes agreed after the healing; nil before, and under load.
    var agreement: Instant?
}
