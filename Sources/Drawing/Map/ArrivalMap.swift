package import Engine

/// The time at which a value arrived at each node, as a colour. `ClusterPane` colours its nodes by
/// this map.
///
/// An arrival is *late* if a fault has held the value up on its way, and otherwise *on time*. There
/// are ten colours, each for a range of times. A `colorIndex` selects one from `Style.heard`:
///
/// ```
/// 0 to 5   on time   blue, from bright (early) to dark
/// 6 to 9   late      orange, from bright to dark
/// ```
///
/// Equal times have equal colours in all topologies of a small cluster, as long as values take the
/// expected time. A terminal with few or no colours shows the index as a digit.
package struct ArrivalMap: Hashable, Sendable {
    package let value: ValueID
    /// Entry i is the value's latency to node i; nil if the value has not arrived there.
    private let times: [TimeSpan?]
    /// The nodes that missed the value at first, and got it by a *repair*, such as anti-entropy.
    package let repairedNodes: NodeSet
    /// The name of the protocol's repair, such as `retries`; nil stands for anti-entropy.
    let repairName: String?
    /// The node that got the value first.
    let origin: NodeID
    /// The time that the blue colours divide among them: the expected time to reach all nodes,
    /// doubled as often as the arrivals that are not late require.
    let onTimeSpan: TimeSpan
    /// The time of the first late arrival, in any cluster of a race; nil if there is none.
    let firstLateTime: TimeSpan?
    /// The nodes to which a fault has held the value up, however briefly.
    private let lateNodes: NodeSet
    /// False to leave all times out of the legend. While the user is asked to predict a result, the
    /// times could give the answer away.
    package var showsTimesInLegend = true
    /// The hops that decide the blue colours in place of the times; nil unless the map is that of a
    /// large tree. There, the last few hops reach nearly all nodes, and ranges of time would merge
    /// them into one area.
    private(set) var hopCounts: HopCounts?

    /// The bounds of the colours are given in sixteenths of `onTimeSpan`.
    static let partsPerSpan: Int64 = 16
    /// The upper bound of each blue colour. With a span of 800 ms, a sixteenth is 50 ms:
    ///
    /// ```
    /// colorIndex   0    1     2     3     4     5
    /// below        50   150   250   350   550   850 ms
    /// ```
    ///
    /// That span is for a small cluster, with 8 hops of 100 ms. The bounds lie halfway between the
    /// hops, so that a slight delay does not change a node's colour.
    private static let onTimeColorBounds: [Int64] = [1, 3, 5, 7, 11, lastOnTimeBound]
    /// Just over the whole span, so that an arrival at the expected time does not double it.
    private static let lastOnTimeBound: Int64 = 17
    /// The upper bounds of all but the last orange colour, measured from `firstLateTime`. The
    /// ranges widen, because a value may be late by a hop or by minutes.
    static let lateColorBoundsInParts: [Int64] = [2, 6, 14]
    /// The number of blue colours, which is also the index of the first orange colour.
    static var onTimeColorCount: Int { onTimeColorBounds.count }

    /// The character for each hop; `+` stands for 36 and more.
    private static let hopDigits = Array("0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZ+".unicodeScalars)

    /// Creates the map of a value that usually reaches all `nodeCount` nodes within `expectedTime`.
    ///
    /// - Parameters:
    ///   - arrivals: The value's arrivals, in order of time.
    ///   - nodeCount: The number of nodes in the cluster.
    ///   - expectedTime: The least `onTimeSpan`.
    ///   - rivals: The arrivals in the other clusters of a race, which run side by side. They count
    ///     towards the scale, so that a time has the same colour in all maps.
    ///   - hasRepairs: False if the protocol spreads all values by its exchanges, whose deliveries
    ///     are then not repairs.
    ///   - repairName: The name of the protocol's repair, if it has one.
    package init(
        _ arrivals: ValueArrivals, nodeCount: Int, initialSpan expectedTime: TimeSpan,
        sharingScaleWith rivals: [ValueArrivals] = [], marksRepairs hasRepairs: Bool = true,
        repairName: String? = nil
    ) {
        value = arrivals.value
        origin = arrivals.origin
        lateNodes = arrivals.lateNodes
        self.repairName = repairName

        var times = [TimeSpan?](repeating: nil, count: nodeCount)
        var repairedNodes = NodeSet()
        for arrival in arrivals.arrivals {
            // A node that lost the value in a crash may get it again. Forget its earlier arrival.
            if times[arrival.node.index] != nil { repairedNodes.remove(arrival.node) }

            times[arrival.node.index] = arrival.at - arrivals.acceptedAt
            if hasRepairs && arrival.isByRepair { repairedNodes.insert(arrival.node) }
        }
        self.times = times
        self.repairedNodes = repairedNodes

        let extremes = Self.extremeTimes(in: [arrivals] + rivals)
        firstLateTime = extremes.firstLate
        onTimeSpan = Self.doubling(expectedTime, covering: extremes.lastOnTime)
    }

    /// Returns the times to which the blue and the orange colours are fitted: that of the last
    /// arrival on time, and that of the first late arrival, in any of the clusters.
    private static func extremeTimes(in clusters: [ValueArrivals])
        -> (lastOnTime: TimeSpan, firstLate: TimeSpan?)
    {
        var lastOnTime = TimeSpan.zero
        var firstLate: TimeSpan?
        for cluster in clusters {
            // Only the latest arrival at each node counts. Going backwards, it is seen first.
            var seen = NodeSet()
            for arrival in cluster.arrivals.reversed() where !seen.contains(arrival.node) {
                seen.insert(arrival.node)
                let time = arrival.at - cluster.acceptedAt
                if cluster.lateNodes.contains(arrival.node) {
                    firstLate = min(firstLate ?? time, time)
                } else {
                    lastOnTime = max(lastOnTime, time)
                }
            }
        }
        return (lastOnTime, firstLate)
    }

    /// Gives the nodes of a large tree the colours of their hops. `arrivals` must be those from
    /// which this map was created.
    package mutating func colorByHop(_ arrivals: ValueArrivals, in snapshot: ClusterSnapshot) {
        hopCounts = HopCounts(
            arrivals, nodeCount: times.count, expectedHopCount: snapshot.treeHopCount(from: origin))
    }

    /// Returns a length of time to use as `onTimeSpan`: `expectedTime`, doubled until the blue
    /// colours cover `time`. A span that followed `time` exactly would recolour the map at each
    /// slow arrival.
    package static func doubling(_ expectedTime: TimeSpan, covering time: TimeSpan) -> TimeSpan {
        var span = max(expectedTime, .milliseconds(1))
        while !isBelow(time, bound: lastOnTimeBound, of: span) { span = span * 2 }
        return span
    }

    /// Returns true if `time` is less than `bound` sixteenths of `span`.
    private static func isBelow(_ time: TimeSpan, bound: Int64, of span: TimeSpan) -> Bool {
        time.microseconds * partsPerSpan < span.microseconds * bound
    }

    /// True if a repair has brought the value to a node that was late.
    package var hasRepairedLateNode: Bool { !lateNodes.intersection(repairedNodes).isEmpty }

    // MARK: The colours, digits and notes of nodes

    /// Returns the colour of a node; nil if the value has not arrived.
    func colorIndex(at node: Int) -> Int? {
        guard let time = times[node] else { return nil }

        if let firstLateTime, isLate(at: node) {
            let lateness = time - firstLateTime
            let orange = Self.lateColorBoundsInParts.firstIndex {
                Self.isBelow(lateness, bound: $0, of: onTimeSpan)
            }
            let lastOrange = Self.lateColorBoundsInParts.count
            return Self.onTimeColorCount + (orange ?? lastOrange)
        }
        if let hopCounts { return hopCounts.colorIndex(ofHop: hopCounts.hop(of: node)) }

        let blue = Self.onTimeColorBounds.firstIndex {
            Self.isBelow(time, bound: $0, of: onTimeSpan)
        }
        let lastBlue = Self.onTimeColorCount - 1
        return blue ?? lastBlue
    }

    /// Returns the digit that stands for the `colorIndex` of a node. If hops decide the colours, a
    /// node that is not late shows its hop instead, with letters from 10 on.
    func digit(at node: Int, colorIndex: Int) -> Unicode.Scalar {
        guard let hopCounts, !isLate(at: node) else { return GlyphSet.digits[colorIndex] }
        return Self.hopDigits[min(hopCounts.hop(of: node), Self.hopDigits.count - 1)]
    }

    /// Returns one cell that stands for all nodes in `nodeRanges`. It shows the latest colour among
    /// those that are `holders` of the value; nil if the value has arrived at none of those.
    func cell(
        forLatestOf nodeRanges: ArraySlice<Range<Int>>, among holders: NodeSet,
        _ display: ArrivalDisplay
    ) -> Cell? {
        var latest: (node: Int, colorIndex: Int)?
        for range in nodeRanges {
            for node in range where holders.contains(NodeID(node)) {
                guard let colorIndex = colorIndex(at: node) else { continue }
                if let latest, latest.colorIndex >= colorIndex { continue }
                latest = (node, colorIndex)
            }
        }
        guard let latest else { return nil }

        var cell = Self.cell(colorIndex: latest.colorIndex, display)
        if display != .colors { cell.glyph = digit(at: latest.node, colorIndex: latest.colorIndex) }
        return cell
    }

    /// The unit in which `timeNote(at:)` counts: about one of the 8 hops of a small cluster.
    var timeNoteUnit: TimeSpan { .microseconds(max(1, onTimeSpan.microseconds / 8)) }

    /// Returns the arrival time at a node as a short text to write beside it: `+3` after about
    /// three times `timeNoteUnit`, and `++` if it was late. Nil if the value has not arrived.
    func timeNote(at node: Int) -> String? {
        guard let time = times[node] else { return nil }
        if isLate(at: node) { return "++" }

        let unit = timeNoteUnit.microseconds
        let roundedUnits = (time.microseconds + unit / 2) / unit
        return "+\(roundedUnits)"
    }

    func isLate(at node: Int) -> Bool { lateNodes.contains(NodeID(node)) }

    // MARK: Cells

    /// Returns the cell that shows `colorIndex`.
    static func cell(colorIndex: Int, _ display: ArrivalDisplay) -> Cell {
        switch display {
        case .colors:
            return Cell(glyph: " ", style: Style.heard[colorIndex])
        case .digitsOnColors:
            let style = backgroundStyle(colorIndex: colorIndex, display)
            return Cell(glyph: GlyphSet.digits[colorIndex], style: style)
        case .digits:
            // A terminal without colours shows the late styles in reverse video.
            let isOnTime = colorIndex < onTimeColorCount
            let style = isOnTime ? .label : Style.heard[colorIndex]
            return Cell(glyph: GlyphSet.digits[colorIndex], style: style)
        }
    }

    /// Returns the style whose background shows `colorIndex`, as behind the name of a node.
    static func backgroundStyle(colorIndex: Int, _ display: ArrivalDisplay) -> Style {
        guard display == .digitsOnColors else { return Style.heard[colorIndex] }
        // A terminal with few colours uses only the first blue and the first orange colour.
        return Style.heard[colorIndex < onTimeColorCount ? 0 : onTimeColorCount]
    }
}
