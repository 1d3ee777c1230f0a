import Engine

/// The run from its start to the latest moment seen, with the events that `TimelineBar` marks on
/// it. After a rewind, the screen shows an earlier moment, but the time line keeps its end.
struct Timeline: Hashable {
    /// The latest moment seen.
    var end = Instant.zero
    /// True if the screen shows `end`, and not an earlier moment.
    var isLive = true
    /// Faults and changes, oldest first.
    var marks: [NumberedEvent] = []
    /// The times of the user's own broadcasts.
    var broadcasts: [Instant] = []
    /// The times at which real nodes made mistakes.
    var mistakes: [Instant] = []
    /// The batching with which the run began. The bar needs it to tell which of the `marks` change
    /// the batching.
    var firstBatching = Batching.eager
}
