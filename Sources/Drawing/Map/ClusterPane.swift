package import Engine

/// The map of a cluster in one frame: nodes, links and messages, above a legend and a caption.
///
/// ```
///  n0           n1           n2          ┐
/// {0-4}───◀5·──{0-5}───·▷───{0-5}        ┘ picture
/// reached after 0 ████ 800 ms  ▶ new     legend
/// Value 5, new at n14: 23 of 25 …        caption
/// ```
///
/// The pane only describes what to show. Its user creates it from a snapshot, sets the properties
/// that apply, and draws it. Three types then do the work, in this order:
///
/// 1. `ClusterLayout` decides where the nodes are, and how large. It is cached.
/// 2. `LinkPlan` routes the lines between the nodes of that layout. It is cached too, except while
///    the nodes move.
/// 3. `ClusterPicture` copies the plan's lines, and adds what changes from frame to frame:
///    messages, faults and the nodes' colours.
///
/// If the nodes do not fit, the layout is a *territory*, in which each node is a patch of colour.
/// Unless it is divided into the groups of a latency map, it has no links, and `TerritoryPicture`
/// does steps 2 and 3.
///
/// With one value at a time, the picture is about the value in focus. Under load, it is about the
/// messages.
///
/// `MapTitle`, `MapLegend` and `ClusterCaption` word the text around the picture. The pane's
/// extensions draw it, and offer captions for special cases. They also add what a protocol reports:
/// a character for each node's state, and the peers that the selected node has chosen.
package struct ClusterPane {
    @Indirect package var snapshot: ClusterSnapshot
    package var glyphs: GlyphSet

    // MARK: The selection

    /// The node that keys act upon; nil to leave it unmarked.
    package var selectedNode: NodeID?
    /// The peers that the selected node has chosen; nil if it sends over the topology's links.
    package var peersOfSelectedNode: [NodeID]?
    /// The number of the message that keys act upon; nil for none.
    package var selectedMessageNumber: Int?
    /// The link that the user is drawing; nil for none.
    package var linkDraft: LinkDraft?

    // MARK: The value in focus

    // `focus` fills the nodes that have the value. The other fields each add a layer to that.

    /// The value whose holders and messages are in colour; nil if the picture is about all values.
    package var focus: ValueSpread?
    /// The tree of links over which a value has spread, usually the value in focus; nil to draw
    /// no tree.
    package var followedValue: FollowedValue?
    /// The log of the value in focus: which node got it when, and from whom; nil if unknown.
    package var arrivals: ValueArrivals?
    /// The times of those arrivals as a colour for each node; nil if unknown.
    package var arrivalMap: ArrivalMap?
    package var arrivalDisplay = ArrivalDisplay.colors
    /// The arrival with which the value in focus got across a healed cut; nil for none.
    package var arrivalAcrossCut: ValueArrivals.Arrival?
    /// The redundant copies of the value in focus that are shown where they have arrived.
    package var redundantCopies: [RedundantCopy] = []

    // MARK: Nodes

    /// The holders of all values; nil to show only the newest values in the nodes.
    package var heldRanges: [HeldRange]?
    /// The most detail in which nodes may show their values, if they have the room.
    package var valueForm = ValueForm.sets
    /// The statuses that the failure detector gives the nodes; nil to show a value instead.
    package var membership: MembershipOverlay?
    package var hasRealNodes = false
    package var nodesWithMistakes = NodeSet()

    // MARK: Links and messages

    /// True if the links are those that real nodes use, and not those of their topology.
    package var hasObservedLinks = false
    /// The paths of messages that were too quick to be seen in flight, most important first.
    package var trails: [MessageTrail] = []
    /// True if the links are so fast, at the present speed, that most messages are trails.
    package var hasFastLinks = false
    /// Messages that the network has just lost.
    package var lostMessages: [Message] = []
    /// Pending commands to drop the next message over a link. Each is shown near the receiver.
    package var pendingDrops: [MessageCommand] = []

    // MARK: Layout and text

    /// True if other clusters are beside this one.
    package var isSideBySide = false
    /// The animation after a change of topology; nil if there is none.
    package var transition: LayoutTransition?
    /// The sentence below the picture. Even an empty one keeps the rows for the caption and the
    /// legend; nil leaves the whole area to the picture.
    package var caption: StyledText? = .empty
    /// False to leave out the number of messages in flight below the picture.
    package var showsMessageCount = true

    package init(
        snapshot: ClusterSnapshot, glyphs: GlyphSet, selectedNode: NodeID? = nil,
        focus: ValueSpread? = nil
    ) {
        self.snapshot = snapshot
        self.glyphs = glyphs
        self.selectedNode = selectedNode
        self.focus = focus
    }

    // MARK: Queries for drawing

    /// True if there are values, but none is in focus, for example during fast playback.
    var isAboutAllValues: Bool { focus == nil && snapshot.valueCount > 0 }

    /// True if the messages are the subject, and the nodes are not filled: the cluster is under
    /// load, and no value is in focus.
    var isAboutMessages: Bool {
        focus == nil && membership == nil && snapshot.phase != .finished && snapshot.isUnderLoad
    }

    /// True if every message is drawn as a `MessageMark`: a dot or a block that shows how many
    /// values it carries. Otherwise only messages with several values are.
    var marksAllMessages: Bool {
        membership == nil && (snapshot.sendsBatches || snapshot.isUnderLoad)
    }

    /// The style of a `MessageMark` whose message does not carry the value in focus.
    var markStyle: Style { focus == nil ? .message : .faint }

    /// The nodes that are drawn filled, unless the picture `isAboutMessages` and is no territory:
    /// those that have the value in focus. If the picture is about all values, they are the live
    /// nodes that lack no value except those still spreading.
    var holderNodes: NodeSet {
        guard isAboutAllValues else { return focus?.holders ?? NodeSet() }

        let lacking = snapshot.outdatedNodes.union(snapshot.downNodes)
        return lacking.complement(nodeCount: snapshot.nodeStates.count)
    }

    /// Returns the way in which `layout` shows arrival times.
    ///
    /// A terminal with few colours draws `.colors` as patterns of dots, which look patchy around a
    /// name, and so asks for `.digitsOnColors`. A territory has no names, and can use `.colors`.
    func arrivalDisplay(in layout: ClusterLayout) -> ArrivalDisplay {
        arrivalDisplay == .digitsOnColors && layout.isTerritory ? .colors : arrivalDisplay
    }

    // MARK: Repairs

    /// The largest number of repairs whose lines can be told apart.
    private static let maxRepairs = 3

    /// The trails of the repairs that brought the most values, largest first.
    var largestRepairTrails: [MessageTrail] {
        let all = trails.filter { $0.result == .repaired }
        return Array(all.sorted { $0.repairedCount > $1.repairedCount }.prefix(Self.maxRepairs))
    }

    var repairName: String { snapshot.scenario.broadcastProtocol.repairName }

    /// The time for which a repair stays drawn after it has arrived, in latencies of the slowest
    /// link. Without it, a repair would be easy to miss.
    private static let repairLingerHops: Int64 = 4

    /// The ends of the repairs that get a dotted path: those that are bringing the value in focus
    /// to a node that lacks it, and those that have recently done so.
    var dottedRepairPaths: [(source: NodeID, destination: NodeID)] {
        guard let focus, !hasOnlyPartialRepair else { return [] }

        let hopTime = snapshot.scenario.network.meanLatencies.upperBound
        let coming = snapshot.messages.filter {
            $0.role == .repair && $0.brings(focus.value) && !focus.holders.contains($0.destination)
        }
        let recent = (arrivals?.arrivals ?? []).filter {
            $0.isByRepair && $0.at + hopTime * Self.repairLingerHops > snapshot.now
        }
        return coming.map { ($0.source, $0.destination) }
            + recent.compactMap { arrival in arrival.source.map { ($0, arrival.node) } }
    }

    /// True if the protocol repairs only some losses, for example by retries. Such messages usually
    /// follow the links, and so get no paths of their own.
    private var hasOnlyPartialRepair: Bool {
        guard let repair = snapshot.scenario.broadcastProtocol.repair else { return false }
        return repair.scope != .allValues
    }
}

extension BroadcastProtocol {
    /// True if anti-entropy is switched on, which the screen calls *gossip*.
    package var hasGossip: Bool { antiEntropy != nil }

    /// The screen's word for what repairs losses, such as `gossip` or `retries`.
    package var repairName: String { hasGossip ? "gossip" : repair?.name ?? "repair" }
}
