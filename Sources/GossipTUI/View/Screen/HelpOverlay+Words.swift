import Drawing

extension HelpOverlay {
    /// The help's glossary: the words of the histogram, the statistics and the timeline, each with
    /// its meaning.
    static let glossary: [Entry] = [
        ("delivery", "the arrival of one value at one node"),
        ("missing", "a fault has kept the value from the node"),
        ("late", "it has arrived, but later than without the fault"),
        ("useful", "a message that brought a new value"),
        ("redundant", "a message with only known values"),
        ("undelivered", "a message that is lost or in flight"),
        ("anti-entropy", "gossip with random peers, which repairs losses"),
        ("stable latency", "the time until all reads by clients return a value"),
        ("3d, 3e", "two Fly.io challenges, with limits on latency and messages"),
        ("msgs/op", "messages between nodes, per client request"),
        ("auto-paused", "paused for a few seconds, to show a result"),
        ("fast-forward", "playing fast, until a repair begins"),
    ].map { Entry(label: .metric($0), summary: $1) }
}
