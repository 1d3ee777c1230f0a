import Engine

/// The progress of the value that shows the effect of the `LatestChange`, or that the user has
/// broadcast since.
///
/// A new topology or a cut is visible only when a value spreads through it. So the dashboard
/// usually broadcasts a value after such a command, and the map follows that value.
/// `ChangeDetector` finds the demonstration in the history, and `Pacing` may pause playback when
/// its picture is finished.
struct Demonstration: Hashable {
    /// The wall time for which playback pauses on the finished picture after a new topology.
    static let floodReadingTime = TimeSpan.seconds(6)
    /// The same after a cut or its healing, whose pictures take longer to read.
    static let partitionReadingTime = TimeSpan.seconds(9)
    /// The simulated time for which a demonstration counts as new. The map waits this long for a
    /// node to accept the value. It does not switch to an older value, except during a repair.
    static let timeout = TimeSpan.seconds(1)

    /// The time of the command.
    let start: Instant
    /// The node at which a command has broadcast the value; nil if a simulated client sent it.
    var origin: NodeID?
    /// True if the user has asked for the broadcast; false if the dashboard has added it.
    var isRequested = false
    /// The value; nil until a node has accepted it.
    var value: ValueID?
    /// The wall time for which its finished picture stays; nil if playback does not pause for it.
    var readingTime: TimeSpan?
    /// True if the value was broadcast with a cut, and has spread as far as the cut allows.
    var hasSpreadUpToCut = false
    /// True from the healing of a cut until all nodes agree, or no repair is left to wait for.
    var isBeingRepaired = false
    /// The time at which all nodes agreed after the healing; nil before that, and also unless
    /// the clients send one value at a time.
    var convergenceTime: Instant?
}
