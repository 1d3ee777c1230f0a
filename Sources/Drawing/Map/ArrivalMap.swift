package import Engine

/// The way in which a picture shows arrival times.
package enum ArrivalScale: Hashable, Sendable {
    /// A colour for each range of times.
    case colors
    /// Digits on two colours, for on time and late. Terminals with few colours could darken a
    /// colour only by stippling, which leaves a patch around each name.
    case digitsOnColors
    /// Digits.
    case digits
}

/// The time at which a value arrived at each node, as a colour: orange if the run's record says
/// that it was late, and otherwise blue, both from bright (early) to dark.
///
/// A colour is given as an "age", which is an index into `ArrivalColor.all`. Pictures without
/// colours show it as a digit. If the value is expected to reach all nodes in 1.6 s, and the first
/// late arrival is after 5 s, the ages begin at these times:
///
/// ```
///        blue                          orange (late)
/// age    0   1    2    3    4    5     6   7    8    9
/// from   0   0.1  0.3  0.5  0.7  1.1   5   5.2  5.6  6.4 s
/// ```
///
/// Equal times have equal colours in all topologies, as long as values take the expected time.
///
/// The finished map shows the value's whole history: where it started, where a partition delayed
/// it, and where anti-entropy delivered it. `ClusterPane` colours its nodes by it.
package struct ArrivalMap: Hashable, Sendable {
    package let value: ValueID
    /// Entry i is the value's latency to node i; nil if the value has not arrived there.
    private let times: [TimeSpan?]
    /// The nodes that got the value through anti-entropy or another repair.
    package let repairedNodes: NodeSet
    /// The name of the exchange that brought them the value; nil for anti-entropy.
    let repairName: String?
    /// The node that got the value first.
    let origin: NodeID
    /// The end of the blue scale, which covers all arrivals that are not late: the expected time,
    /// doubled as often as necessary.
    let usual: TimeSpan
    /// The time of the first late arrival; nil if there is none.
    let firstLateTime: TimeSpan?
    /// The nodes to which a fault has held the value up, however briefly.
    private let lateNodes: NodeSet
    /// False to leave the expected time out of the legend, where it would answer a question.
    package var namesTimes = true
    /// The hops that decide the blue colours in place of the times; nil unless the map is that of a
    /// large tree.
    private(set) var hops: HopCounts?

    /// The upper bounds of the blue colours, in sixteenths of `usual`. They lie between the hops of
    /// a small cluster, because messages arrive slightly late.
    private static let expectedBounds: [Int64] = [1, 3, 5, 7, 11, 17]
    /// The upper bounds of all but the last orange colour, measured from `firstLateTime` in the
    /// same unit. The ranges widen, because a value may be late by a hop or by minutes.
    static let lateBounds: [Int64] = [2, 6, 14]
    /// The number of blue colours, which is also the age of the first orange colour.
    static var blueCount: Int { expectedBounds.count }

    /// The character for each hop; `+` stands for 36 and more.
    private static let hopDigits = Array("0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZ+".unicodeScalars)

    /// Creates the map of a value that is expected to reach `nodeCount` nodes within `usual`. In a
    /// race, `rivals` has the arrivals in the other clusters, so that all maps use the same scale.
    /// `hasRepairs` is false for a protocol that spreads all values by its exchanges. They are
    /// called anti-entropy unless they have a `repairName`.
    package init(
        _ arrivals: ValueArrivals, nodeCount: Int, usual: TimeSpan, rivals: [ValueArrivals] = [],
        hasRepairs: Bool = true, repairName: String? = nil
    ) {
        value = arrivals.value
        self.repairName = repairName

        var times = [TimeSpan?](repeating: nil, count: nodeCount)
        var repairedNodes = NodeSet()
        // A node that lost the value in a crash may get it again; the latest arrival counts.
        for arrival in arrivals.arrivals {
            if hasRepairs && arrival.isByAntiEntropy {
                repairedNodes.insert(arrival.node)
            } else if times[arrival.node.index] != nil {
                repairedNodes.remove(arrival.node)
            }
            times[arrival.node.index] = arrival.at - arrivals.acceptedAt
        }
        self.times = times
        self.repairedNodes = repairedNodes
        origin = arrivals.origin
        lateNodes = arrivals.lateNodes

        var longestOnTime = TimeSpan.zero
        var firstLateTime: TimeSpan?
        for path in [arrivals] + rivals {
            // Going backwards, the latest arrival at each node is the first to be seen.
            var seen = NodeSet()
            for arrival in path.arrivals.reversed() where !seen.contains(arrival.node) {
                seen.insert(arrival.node)
                let time = arrival.at - path.acceptedAt
                if path.lateNodes.contains(arrival.node) {
                    firstLateTime = min(firstLateTime ?? time, time)
                } else {
                    longestOnTime = max(longestOnTime, time)
                }
            }
        }
        self.firstLateTime = firstLateTime
        self.usual = Self.scale(usual, covering: longestOnTime)
    }

    /// Gives the nodes of a large tree the colours of their hops. `path` must be the arrivals from
    /// which this map was created.
    package mutating func colorByHop(_ path: ValueArrivals, in snapshot: ClusterSnapshot) {
        hops = HopCounts(
            path, nodeCount: times.count, expectedCount: snapshot.treeHopCount(from: origin))
    }

    /// Returns `usual`, doubled until its colours cover `time`. Doubling keeps the colours from
    /// changing often.
    package static func scale(_ usual: TimeSpan, covering time: TimeSpan) -> TimeSpan {
        var end = max(usual, .milliseconds(1))
        while time.microseconds * 16 >= end.microseconds * (expectedBounds.last ?? 16) {
            end = end * 2
        }
        return end
    }

    /// True if anti-entropy or another repair has brought the value to a node that was late.
    package var isRepaired: Bool { !lateNodes.intersection(repairedNodes).isEmpty }

    /// Returns the arrival time at a node as an index into `ArrivalColor.all`; nil if the value has
    /// not arrived.
    func age(at node: Int) -> Int? {
        guard let time = times[node] else { return nil }

        if let firstLateTime, isLate(at: node) {
            let lateness = (time - firstLateTime).microseconds * 16
            let orange = Self.lateBounds.firstIndex { lateness < usual.microseconds * $0 }
            return Self.blueCount + (orange ?? Self.lateBounds.count)
        }
        if let hops { return hops.age(ofHop: hops.hop(of: node)) }

        let blue = Self.expectedBounds.firstIndex {
            time.microseconds * 16 < usual.microseconds * $0
        }
        return blue ?? Self.blueCount - 1
    }

    /// Returns the digit that stands for the colour `age` of a node. If hops decide the colours,
    /// that is its hop, with letters from 10 on.
    func digit(at node: Int, age: Int) -> Unicode.Scalar {
        guard let hops, !isLate(at: node) else { return GlyphSet.digits[age] }
        return Self.hopDigits[min(hops.hop(of: node), Self.hopDigits.count - 1)]
    }

    /// Returns the cell for the latest arrival at the `holders` among `nodes`; nil for none.
    func cell(
        forLatestOf nodes: ArraySlice<Range<Int>>, among holders: NodeSet, _ form: ArrivalScale
    ) -> Cell? {
        var latest = (age: -1, node: 0)
        for range in nodes {
            for node in range where holders.contains(NodeID(node)) {
                if let age = age(at: node), age > latest.age { latest = (age, node) }
            }
        }
        guard latest.age >= 0 else { return nil }

        var cell = Self.cell(age: latest.age, form)
        if form != .colors { cell.glyph = digit(at: latest.node, age: latest.age) }
        return cell
    }

    /// The time for which each unit of a `mark` stands: a hop, in a small cluster.
    var markUnit: TimeSpan { .microseconds(max(1, usual.microseconds / 8)) }

    /// Returns the arrival time at a node for a picture without colours: `+3` after about three
    /// units, and `++` if it was late. Nil if the value has not arrived.
    func mark(at node: Int) -> String? {
        guard let time = times[node] else { return nil }
        let unit = markUnit.microseconds
        return isLate(at: node) ? "++" : "+\((time.microseconds + unit / 2) / unit)"
    }

    func isLate(at node: Int) -> Bool { lateNodes.contains(NodeID(node)) }

    // MARK: Cells

    /// Returns a cell with the colour or digit for `age`. Without colours, late cells are in
    /// reverse video, so that they stand out as a region.
    static func cell(age: Int, _ form: ArrivalScale) -> Cell {
        if form == .colors { return Cell(glyph: " ", style: Style.heard[age]) }
        let isBlue = age < blueCount
        let style = form == .digits && isBlue ? .label : ground(age: age, form)
        return Cell(glyph: GlyphSet.digits[age], style: style)
    }

    /// Returns the background style of a named node for `age`.
    static func ground(age: Int, _ form: ArrivalScale) -> Style {
        guard form == .digitsOnColors else { return Style.heard[age] }
        // This form has only the first blue and the first orange colour.
        return Style.heard[age < blueCount ? 0 : blueCount]
    }
}
