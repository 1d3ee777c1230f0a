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
/// Equal times have equal colours in all topologies, as long as values take the expected time.
///
/// The finished map shows the value's whole history: where it started, where a partition delayed
/// it, and where anti-entropy delivered it.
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
    /// The end of the blue scale, which covers all arrivals that are not late.
    private let usual: TimeSpan
    /// The time of the first late arrival; nil if there is none.
    private let delay: TimeSpan?
    /// The nodes to which a fault has held the value up, however briefly.
    private let lateNodes: NodeSet
    /// False to leave the expected time out of the legend, where it would answer a question.
    package var namesTimes = true
    /// The hops that decide the blue colours in place of the times; nil unless the map is that of a
    /// large tree.
    private(set) var hops: HopCounts?

    /// The upper bounds of the blue colours, in sixteenths of the expected time. They lie between
    /// the hops of a small cluster, because messages arrive slightly late.
    private static let expectedBounds: [Int64] = [1, 3, 5, 7, 11, 17]
    /// The upper bounds of all but the last orange colour, measured from `delay` in the same unit.
    /// The ranges widen, because a value may be late by a hop or by minutes.
    private static let lateBounds: [Int64] = [2, 6, 14]

    private static let hopDigits = Array("0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZ+".unicodeScalars)

    /// Creates the map of a value that is expected to reach `nodeCount` nodes within `usual`. In a
    /// race, `rivals` has the arrivals in the other clusters, so that all maps use the same scale.
    /// `hasRepairs` is false for a protocol that spreads all values by its exchanges. They are
    /// called anti-entropy unless they have a `repairName`.
    package init(
        _ arrivals: ValueArrivals, nodeCount: Int, usual: TimeSpan, rivals: [ValueArrivals] = [],
        hasRepairs: Bool = true, repairName: String? = nil
    ) {
        (value, self.repairName) = (arrivals.value, repairName)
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

        var longest = TimeSpan.zero
        var delay: TimeSpan?
        for path in [arrivals] + rivals {
            var seen = NodeSet()
            for arrival in path.arrivals.reversed() where !seen.contains(arrival.node) {
                seen.insert(arrival.node)
                let time = arrival.at - path.acceptedAt
                if path.lateNodes.contains(arrival.node) {
                    delay = min(delay ?? time, time)
                } else {
                    longest = max(longest, time)
                }
            }
        }
        self.delay = delay
        self.usual = Self.scale(usual, covering: longest)
    }

    /// Gives the nodes of a large tree the colours of their hops. `path` is that of this map.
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
        guard let delay, isLate(at: node) else {
            if let hops { return hops.age(ofHop: hops.hop(of: node)) }
            return Self.expectedBounds.firstIndex {
                time.microseconds * 16 < usual.microseconds * $0
            }
                ?? Self.expectedBounds.count - 1
        }
        let late = (time - delay).microseconds * 16
        let index = Self.lateBounds.firstIndex { late < usual.microseconds * $0 }
        return Self.expectedBounds.count + (index ?? Self.lateBounds.count)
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
    private var markUnit: TimeSpan { .microseconds(max(1, usual.microseconds / 8)) }

    /// Returns the arrival time at a node for a picture without colours: `+3` after about three
    /// units, and `++` if it was late. Nil if the value has not arrived.
    func mark(at node: Int) -> String? {
        guard let time = times[node] else { return nil }
        let unit = markUnit.microseconds
        return isLate(at: node) ? "++" : "+\((time.microseconds + unit / 2) / unit)"
    }

    func isLate(at node: Int) -> Bool { lateNodes.contains(NodeID(node)) }

    // MARK: Legend

    /// The scale in one line, at most `columns` wide; empty if that is too narrow.
    ///
    /// ```
    /// reached after 0 ██████ 2.6 s   late: 4.8 s ████ over 7.0 s   ◆ anti-entropy
    /// latency digits: 3 = 1.0 s, 4-5 more   late: 6 = 4.8 s, 9 = over 7.0 s
    /// ```
    package func legend(within columns: Int, _ form: ArrivalScale) -> StyledText {
        legends(form).first { $0.columns <= columns } ?? .empty
    }

    /// The forms of the scale without the times of late arrivals, longest first. The last two have
    /// no heading.
    var legendsAfterCut: [StyledText] {
        let late =
            Style.heard.dropFirst(Self.expectedBounds.count).map { StyledText.sign(" ", $0) }
            .reduce(.empty, +) + .faint(" late")
        return ["reached after ", "latency ", ""].map { .joining([scale($0)[0], late]) } + [late]
    }

    /// Returns the explanations of the marks, longest first. The last two have no heading.
    func markLegends(_ form: ArrivalScale) -> [StyledText] {
        guard namesTimes else { return legends(form) }
        let time = (markUnit * 4).brief
        let early = ["+4: reached after about", "+4: after", "+4 ="].map {
            StyledText.faint("\($0) \(time)")
        }
        let sign: StyledText =
            form == .digits
            ? .faint("++") : .sign(" ", Self.ground(age: Self.expectedBounds.count, form))
        let late = delay == nil ? .empty : sign + .faint(" late")
        return early.map { .joining([$0, late]) } + [early[2]]
    }

    /// Returns the forms of the scale, longest first. The last two have no heading.
    func legends(_ form: ArrivalScale) -> [StyledText] {
        guard namesTimes else { return orderLegends(form) }
        let mark =
            repairedNodes.isEmpty || repairName != nil
            ? .empty : StyledText("◆", .repair) + .faint(" anti-entropy")
        let heading = "reached after "
        let (wide, medium, narrow, brief) =
            form == .colors
            ? (scale(heading, width: 2), scale(heading), scale("latency "), scale(""))
            : (
                key("latency digits: ", form), key("arrival digit ", form), key("digit ", form),
                key("", form)
            )
        let long = [wide + [mark], wide, medium, narrow]
        // Orange needs its explanation more than blue needs its scale.
        let shortest = form == .colors && delay != nil ? brief[1] : brief[0]
        return long.map { .joining($0, by: "   ") } + [.joining(brief), shortest]
    }

    /// Returns the same forms with only the order of the arrivals.
    private func orderLegends(_ form: ArrivalScale) -> [StyledText] {
        let colors = Style.heard.prefix(Self.expectedBounds.count).map { StyledText.sign(" ", $0) }
        let steps = form == .colors ? colors.reduce(.empty, +) : .faint("0 1 2")
        return ["reached first ", "first ", ""].map { .faint($0) + steps + .faint(" later") }
    }

    /// Returns the blue and the orange part of the scale with their time ranges. Each colour is
    /// `width` cells wide. The orange part is empty if no arrival was late.
    private func scale(_ heading: String, width: Int = 1) -> [StyledText] {
        let steps = Style.heard.map { StyledText.sign(" ", $0, count: width) }
        let count = Self.expectedBounds.count
        let blue = steps.prefix(count).reduce(.empty, +)
        var early = .faint("\(heading)0 ") + blue + .faint(" \(usual.brief)")
        if let hops {
            let colored = hops.coloredHops
            let first = colored.lowerBound > 1 ? "1-\(colored.lowerBound)" : "1"
            let more = hops.newNodeCounts.count > colored.upperBound ? "+" : ""
            early = .faint("hop \(first) ") + blue + .faint(" \(colored.upperBound)\(more)")
        }
        guard let late = lateTimes else { return [early, .empty] }

        let orange = steps.dropFirst(count).reduce(.empty, +)
        guard !heading.isEmpty else { return [early, orange + .faint(" late")] }
        return [
            early,
            .faint("late: \(late.lowerBound.brief) ") + orange
                + .faint(" over \(late.upperBound.brief)"),
        ]
    }

    /// Returns the times of two digits, for expected and for late arrivals.
    /// Without a heading, the late arrivals have only their first digit.
    private func key(_ heading: String, _ form: ArrivalScale) -> [StyledText] {
        let entry = { (age: Int, time: String) -> StyledText in
            let cell = Self.cell(age: age, form)
            return .sign(cell.glyph, cell.style) + .faint(" = \(time)")
        }
        let count = Self.expectedBounds.count
        // The first four digits count eighths of the expected time.
        var early: StyledText = .faint(heading) + entry(3, "\((markUnit * 3).brief), 4-5 more")
        if let hops {
            let lastHop = max(hops.coloredHops.upperBound, hops.newNodeCounts.count)
            early = .faint(lastHop < 10 ? "digit: hop" : "digit: hop (A = 10)")
        }
        guard let late = lateTimes else { return [early, .empty] }
        let first = entry(count, late.lowerBound.brief)
        let last = entry(count + Self.lateBounds.count, "over \(late.upperBound.brief)")
        return [early, heading.isEmpty ? first : .faint("late: ") + first + .faint(", ") + last]
    }

    /// The times at which the first and the last orange colour begin; nil if no arrival was late.
    private var lateTimes: ClosedRange<TimeSpan>? {
        guard let delay, let last = Self.lateBounds.last else { return nil }
        return delay...delay + .microseconds(usual.microseconds * last / 16)
    }

    /// Returns a cell with the colour or digit for `age`. Without colours, late cells are in
    /// reverse video, so that they stand out as a region.
    static func cell(age: Int, _ form: ArrivalScale) -> Cell {
        if form == .colors { return Cell(glyph: " ", style: Style.heard[age]) }
        let isUsual = age < expectedBounds.count
        let style = form == .digits && isUsual ? .label : ground(age: age, form)
        return Cell(glyph: GlyphSet.digits[age], style: style)
    }

    /// Returns the background style of a named node for `age`.
    static func ground(age: Int, _ form: ArrivalScale) -> Style {
        Style.heard[
            form == .digitsOnColors ? (age < expectedBounds.count ? 0 : expectedBounds.count) : age]
    }
}
