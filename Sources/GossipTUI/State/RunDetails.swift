import Drawing
import Engine

/// The facts about a run that the panes need beyond its `ClusterSnapshot`.
///
/// `ClusterRun.details(for:)` fetches most of them, some only for the panes on the screen, so a
/// field may be empty just because nothing shows it. A field is about the first cluster unless it
/// says otherwise. The shown value is that of `ShownValue`.
struct RunDetails: Hashable {
    // MARK: Events and messages

    /// The newest events that pass the log's filter, oldest first.
    var entries: [NumberedEvent] = []
    /// The content of the replies in `entries`, by event number. Only the workloads in which real
    /// nodes keep logs or registers have these.
    var answers: [Int: KeyedAnswer] = [:]
    /// The text of the messages and requests in `entries`, by event number. Only real nodes whose
    /// workload spreads no values have these.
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
    /// The arrivals of the shown value; nil if there is none, or if it is too old.
    var shownValueArrivals: ValueArrivals?
    /// For each cluster, the redundant copies of the shown value; empty under load.
    var redundantCopies: [[RedundantCopy]] = []
    /// The arrivals of the shown value once it has reached every node. While it spreads, they
    /// are those of the latest complete value before it. Nil if there is no such value.
    var arrivalsOfLastCompleteValue: ValueArrivals?
    /// The chain of hops by which a value reached its last node, or the selected node; nil if there
    /// is none.
    var path: ValuePath?
    /// The time of the next value if values come at a fixed interval; nil if there is none.
    var nextValueTime: Instant?
    /// The membership updates about a node that may be dead; nil if there are none.
    var failureRumor: FailureRumor?
    /// The members of the cluster as the selected node sees them; nil if it keeps no member list.
    var memberView: MemberView?
    /// The protocol's state in the selected node, and the links that the node has chosen; nil if
    /// the node is down, or is a real program.
    var nodeReport: NodeReport?
    /// The selected node's queue of outgoing messages; nil without a bandwidth limit.
    var uplink: Uplink?

    // MARK: The clusters of a race or a chapter

    /// The arrivals of the shown value in each rival.
    var rivalArrivals: [ValueArrivals?] = []
    /// For each cluster, the arrival with which the shown value got across a healed cut.
    var arrivalsAcrossCut: [ValueArrivals.Arrival?] = []
    /// The membership lists of all nodes in each rival; nil where they run no failure detector.
    var rivalMemberships: [MembershipMatrix?] = []

    // MARK: The whole run

    /// The median time to the last node under the present settings, without faults.
    var medianFaultFreeLatency = TimeSpan.zero
    /// The progress of the first values under the present settings, for as long as none of them
    /// has reached every node; nil afterwards.
    @Indirect var firstValues: ComparedValues?
    /// The newest batches on one link; nil unless batch intervals are being compared.
    var closeUp: LinkCloseUp?
    /// The run before the user changed its past; nil if there is none.
    var earlierRun: EarlierRun?
    /// The values in ascending ranges, each with the nodes that hold it; nil if unknown.
    var heldRanges: [HeldRange]?
    /// The membership lists of all nodes; nil if they run no failure detector.
    var membership: MembershipMatrix?

    func trails(inCluster index: Int) -> [MessageTrail] {
        index < trails.count ? trails[index] : []
    }

    func redundantCopies(inCluster index: Int) -> [RedundantCopy] {
        index < redundantCopies.count ? redundantCopies[index] : []
    }

    func arrivalAcrossCut(inCluster index: Int) -> ValueArrivals.Arrival? {
        index < arrivalsAcrossCut.count ? arrivalsAcrossCut[index] : nil
    }
}

/// The run as it was before the user rewound it and gave a command, which replaced its later part.
struct EarlierRun: Hashable {
    /// The time of that command, at which the two runs part.
    let forkTime: Instant
    /// The latest time that the earlier run had reached.
    let end: Instant
    /// The statistics at its end.
    @Indirect var statistics: RunFigures
    /// The arrivals of the shown value in it; nil if there is none.
    let arrivals: ValueArrivals?
}
