package import Engine

/// The time at which a value arrived at each node, as a colour.
///
/// An arrival is *late* if a fault has held the value up on its way, and otherwise *on time*. There
/// are ten colours for ranges of time. A `colorIndex` selects one from `Style.heard`:
///
/// ```
/// 0 to 5   on time   blue, from bright (early) to dark
/// 6 to 9   late      orange, from bright to dark
/// ```
///
/// The `ArrivalScale` decides the ranges. A terminal with few or no colours shows the index as a
/// digit.
package struct ArrivalMap: Hashable, Sendable {
    package let value: ValueID
    /// Entry i is the value's latency to node i; nil if the value has not arrived there.
    private let times: [TimeSpan?]
    /// The nodes that missed the value at first, and got it by a repair.
    package let repairedNodes: NodeSet
    /// The name of the protocol's repair, such as `anti-entropy` or `retries`; nil for none.
    let repairName: String?
    let origin: NodeID
    let scale: ArrivalScale
    /// The nodes to which a fault has held the value up, however briefly.
    private let lateNodes: NodeSet
    /// False to leave all times out of the legend. While the user is asked to predict a result, the
    /// times could give the answer away.
    package var showsTimesInLegend = true
    /// The first colour that the legend shows, also in place of any colour before it.
    var firstColorInLegend = 0

    /// The first colour of a cell without a name. The colour before it is so pale that a whole
    /// area of it would vanish on a white background.
    static let firstColorOfAreas = 1

    /// Creates the map of one value.
    ///
    /// - Parameters:
    ///   - arrivals: The value's arrivals, in order of time.
    ///   - initialSpan: The time in which a value usually reaches all nodes. The blue colours cover
    ///     at least this time.
    ///   - rivals: The arrivals in the clusters of a race, which run side by side. They count
    ///     towards the scale, so that a time has the same colour in all maps.
    ///   - marksRepairs: False to leave `repairedNodes` empty, as for a protocol that spreads all
    ///     values by anti-entropy, where such an arrival is the normal case.
    package init(
        _ arrivals: ValueArrivals, nodeCount: Int, initialSpan: TimeSpan,
        sharingScaleWith rivals: [ValueArrivals] = [], marksRepairs: Bool = true,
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
            if marksRepairs && arrival.isByRepair { repairedNodes.insert(arrival.node) }
        }
        self.times = times
        self.repairedNodes = repairedNodes

        scale = ArrivalScale(covering: [arrivals] + rivals, initialSpan: initialSpan)
    }

    /// Returns `initialSpan`, doubled until blue colours spread over that time would cover `time`.
    package static func doubling(_ initialSpan: TimeSpan, covering time: TimeSpan) -> TimeSpan {
        ArrivalScale.doubling(initialSpan, covering: time)
    }

    /// True if a repair has brought the value to a node that was late.
    package var hasRepairedLateNode: Bool { !lateNodes.intersection(repairedNodes).isEmpty }

    // MARK: The colours, digits and notes of nodes

    /// Returns the colour of a node; nil if the value has not arrived.
    func colorIndex(at node: Int) -> Int? {
        guard let time = times[node] else { return nil }
        if isLate(at: node), let orange = scale.orangeIndex(for: time) { return orange }
        return scale.blueIndex(for: time)
    }

    /// Returns one cell that stands for all nodes in `nodeRanges`. It considers only the `holders`
    /// of the value, and shows their highest `colorIndex`; nil if none of them has an arrival time.
    func cell(
        forLatestOf nodeRanges: [Range<Int>], among holders: NodeSet,
        _ display: ArrivalDisplay
    ) -> Cell? {
        var latest: Int?
        for range in nodeRanges {
            for node in range where holders.contains(NodeID(node)) {
                guard let colorIndex = colorIndex(at: node) else { continue }
                latest = max(latest ?? 0, colorIndex)
            }
        }
        guard let latest else { return nil }

        let shownIndex = display == .colors ? max(Self.firstColorOfAreas, latest) : latest
        return Self.cell(colorIndex: shownIndex, display)
    }

    /// Returns the arrival time at a node as a short text to write beside it: `+3` after about
    /// three times the scale's `timePerStep`, and `++` if it was late. Nil without an arrival.
    func timeNote(at node: Int) -> String? {
        guard let time = times[node] else { return nil }
        if isLate(at: node) { return "++" }

        let step = scale.timePerStep.microseconds
        let roundedSteps = (time.microseconds + step / 2) / step
        return "+\(roundedSteps)"
    }

    func isLate(at node: Int) -> Bool { lateNodes.contains(NodeID(node)) }

    // MARK: Cells

    static func cell(colorIndex: Int, _ display: ArrivalDisplay) -> Cell {
        switch display {
        case .colors:
            return Cell(glyph: " ", style: Style.heard[colorIndex])
        case .digitsOnColors:
            let style = backgroundStyle(colorIndex: colorIndex, display)
            return Cell(glyph: GlyphSet.digits[colorIndex], style: style)
        case .digits:
            // A terminal without colours shows the late styles in reverse video.
            let isOnTime = colorIndex < ArrivalScale.blueCount
            let style = isOnTime ? .label : Style.heard[colorIndex]
            return Cell(glyph: GlyphSet.digits[colorIndex], style: style)
        }
    }

    /// Returns the style whose background shows `colorIndex`, as behind the name of a node.
    static func backgroundStyle(colorIndex: Int, _ display: ArrivalDisplay) -> Style {
        guard display == .digitsOnColors else { return Style.heard[colorIndex] }
        // A terminal with few colours uses only the first blue and the first orange colour.
        let isOnTime = colorIndex < ArrivalScale.blueCount
        return Style.heard[isOnTime ? 0 : ArrivalScale.firstOrangeIndex]
    }
}
