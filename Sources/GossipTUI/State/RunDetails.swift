import Drawing
import Engine

/// The facts about a run that the panes need beyond its `ClusterSnapshot`.
///
/// `ClusterRun.details(for:)` fetches them for the panes on the screen and for the selection, so a
/// field may be empty only because nothing shows it. The *followed value* is the value that the map
/// shows, and its *path* is the list of its arrivals at the nodes.
struct RunDetails: Hashable {
    // MARK: Events and messages

    /// The newest events that pass the log's filter, oldest first.
    var entries: [NumberedEvent] = []
    /// The content of the replies in `entries`, by event number, for log and register workloads.
    var answers: [Int: KeyedAnswer] = [:]
    /// The messages and requests of real nodes that spread no values, by the numbers of their
    /// events.
    var messages: [Int: String] = [:]
    /// The number of events so far, without regard to the filter.
    var eventCount = 0
    /// The rows of the sequence diagram, and the selected message.
    @Indirect var messageWindow = MessageWindow()
    /// Messages that the network has just lost.
    var losses: [Message] = []
    /// For each cluster, the messages that were too quick to be seen in flight.
    var trails: [[MessageTrail]] = []

    // MARK: Nodes and values

    /// Entry i is the load of node i; empty unless the load tab is open.
    var loads: [NodeLoad] = []
    /// The path of the followed value; nil if there is none, or if it is too old.
    var arrivals: ValueArrivals?
    /// The path of the followed value or, while that spreads, of the latest value before it that
    /// has reached every node; nil if there is none, or no pane for the result.
    var finishedArrivals: ValueArrivals?
    /// The hops to the last or the selected node; nil if there are none, or no pane for them.
    var path: ValuePath?
    /// The time of the next value if values come at a fixed interval; nil if there is none.
    var nextValueTime: Instant?
    /// The membership updates about a node that may be dead; nil if there are none.
    var failureRumor: FailureRumor?
    /// The selected node's member list; nil unless its tab is open and it has a list.
    var memberView: MemberView?
    /// The fields and chosen links of the selected node; nil if it is down or real.
    var nodeReport: NodeReport?
    /// The uplink of the selected node; nil without a bandwidth limit, or a pane for it.
    var uplink: Uplink?

    // MARK: The clusters of a race or a chapter

    /// The path of the followed value in each rival of a race.
    var rivalArrivals: [ValueArrivals?] = []
    /// For each cluster, the arrival with which the followed value got across a healed cut.
    var crossings: [ValueArrivals.Arrival?] = []
    /// The equivalent of `membership` in the other clusters of a chapter.
    var rivalMemberships: [MembershipMatrix?] = []

    // MARK: The whole run

    /// The median time to the last node under the present settings, without faults.
    var usualLatency = TimeSpan.zero
    /// The values under the present settings; nil once one of them is complete.
    @Indirect var firstValues: ComparedValues?
    /// The run before the user changed its past; nil if there is none.
    var earlierRun: EarlierRun?
    /// The holders of all values, ascending; nil if unknown.
    var heldRanges: [HeldRange]?
    /// The membership lists of all nodes; nil if they run no failure detector.
    var membership: MembershipMatrix?

    func trails(inCluster side: Int) -> [MessageTrail] { side < trails.count ? trails[side] : [] }

    func crossing(inCluster side: Int) -> ValueArrivals.Arrival? {
        side < crossings.count ? crossings[side] : nil
    }
}

/// The run as it was before the user changed its past.
struct EarlierRun: Hashable {
    /// The time of the change.
    let fork: Instant
    /// The last time that was seen.
    let end: Instant
    /// The statistics at its end.
    @Indirect var statistics: RunFigures
    /// The path of the followed value in it; nil if there is none.
    let arrivals: ValueArrivals?
}
