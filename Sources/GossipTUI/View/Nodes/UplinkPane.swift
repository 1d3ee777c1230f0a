import Charts
import Drawing
import Engine
import Formats
import Text

/// The queue of the selected node's uplink, under a bandwidth limit.
///
/// A node passes a value on by sending a *copy* to each of several peers. A copy is *useless* if
/// the peer gets the value from another node first. The peer may say so with an IDONTWANT message,
/// but in the picture, that of n19 came too late to stop the copy.
///
/// The pane lists the copies of the present *busy period*, a time without a break in sending. An
/// idle uplink keeps showing its latest period.
///
/// ```
///  busy: 82 ms queued
///  5 copies in 103 ms, 2 useless
///  n1  ▰▰▰▰▰▰▰▰ in flight, new
///  n12 ▰▰▰▰▰▱▱▱ sending, new
///  n3  ▱▱▱▱▱▱▱▱ waiting, new
///  n19 ▱▱▱▱▱▱▱▱ IDONTWANT came 14 ms late
///  n4  ▱▱▱▱▱▱▱▱ waiting, has it by now
/// ```
struct UplinkPane: Pane {
    /// The uplink; nil if no simulated node has a bandwidth limit.
    let uplink: Uplink?
    let node: NodeID
    @Indirect var snapshot: ClusterSnapshot
    /// The last line, which names the keys that step from copy to copy; nil if no keys do that.
    var hint: StyledText?

    /// The usual height: two lines of summary, and room for nine copies.
    static let usualRows = 11
    /// The height if the user has asked for this pane: room for twelve copies and the `hint`.
    static let rowsAsMainPane = 15
    private static let minRowsForHint = 7

    var title: String { title(within: .max) }

    func title(within columns: Int) -> String {
        let name = "uplink ── \(snapshot.names[node])"
        // The title is about one node, so it needs no "per node" after the bandwidth.
        let limits = snapshot.scenario.network.bandwidthPhrase?.replacing(" per node", with: "")
        let long = limits.map { "\(name), \($0)" } ?? name
        return long.displayWidth <= columns ? long : name
    }

    func summary(within columns: Int) -> StyledText {
        guard let uplink else { return .faint("no limit") }
        let parts = [.metric(snapshot.names[node]), state(of: uplink)]
        let shortestTotals = totals(of: uplink).suffix(1)
        return .joining(parts + shortestTotals, within: columns)
    }

    func draw(on canvas: inout Canvas, in area: Rect) {
        guard let uplink else {
            return canvas.write(
                "Messages wait in an uplink only if simulated nodes have a bandwidth limit. Try "
                    + ":bandwidth 10Mbit value-size 128kB",
                wrappedIn: area)
        }

        var rest = area
        if let hint, area.rows >= Self.minRowsForHint {
            canvas.writeLine(hint, in: area.bottomRows(1))
            rest = area.topRows(area.rows - 1)
        }

        canvas.append([state(of: uplink)], to: &rest)
        guard !uplink.copies.isEmpty else {
            let sentence = "\(snapshot.names[node]) has sent no value yet. Copies will wait here."
            return canvas.write(sentence, wrappedIn: rest)
        }

        let totals = totals(of: uplink)
        let fittingTotals = totals.first { $0.columns <= area.columns } ?? totals[totals.count - 1]
        canvas.append([fittingTotals], to: &rest)
        canvas.write(UplinkCopyList(uplink: uplink, snapshot: snapshot).lines(in: rest), in: rest)
    }

    private func state(of uplink: Uplink) -> StyledText {
        let isBusy = uplink.end > snapshot.now
        if isBusy {
            return .label("busy: ") + .metric(Self.durationText(uplink.end - snapshot.now))
                + .label(" queued")
        }
        return .label(uplink.copies.isEmpty ? "idle" : "idle since \(uplink.end.timestamp) s")
    }

    /// Returns ever shorter forms of `5 copies in 103 ms, 2 useless`; none if there are no copies.
    private func totals(of uplink: Uplink) -> [StyledText] {
        guard !uplink.copies.isEmpty else { return [] }
        let count = uplink.earlierCount + uplink.copies.count + uplink.laterCount
        let copies = count.groupedWithNoun("copy", plural: "copies")
        let time = " in \(Self.durationText(uplink.end - uplink.start))"

        // Of a long period, the uplink lists only some copies, and just counts the earlier and the
        // later ones. The number of useless copies is then unknown.
        let areAllListed = count == uplink.copies.count
        guard areAllListed else { return [.label(copies + time), .label(copies)] }
        let uselessCount = uplink.copies.count(where: \.isUseless)
        let useless = StyledText(
            "\(uselessCount) useless", uselessCount > 0 ? Self.uselessStyle : .label)
        return [.label("\(copies)\(time), ") + useless, .label("\(copies), ") + useless]
    }

    static let uselessStyle = Style.lagging

    static func durationText(_ span: TimeSpan) -> String {
        span < .milliseconds(1) ? "<1 ms" : span.textWithUnit
    }
}

extension UplinkPane {
    /// Creates the pane of the selected node. Pass the key map as `stepKeys` while the keys that
    /// step through time go from one copy to the next. The pane then has a `hint` about them.
    init(_ cluster: ClusterState, _ selection: Selection, stepKeys: KeyMap?) {
        self.init(uplink: cluster.details.uplink, node: selection.node, snapshot: cluster.snapshot)
        guard let stepKeys else { return }

        let key = { (action: Action, words: String) -> StyledText in
            let label = stepKeys.label(for: action)
            return label.isEmpty ? .empty : .key(label, words)
        }
        let isBusy = uplink.map { $0.end > cluster.now } ?? false
        let hasCopies = uplink.map { !$0.copies.isEmpty } ?? false
        let back = key(.time(.stepBack(nil)), isBusy ? "previous copy" : "rewind")
        let forward = key(.time(.step(nil)), isBusy ? "next copy" : "next upload")
        hint = .joining([hasCopies ? back : .empty, forward])
    }
}

extension PaneKind {
    static let uplink = PaneKind("uplink", in: .map)
}

extension Uplink.Copy {
    var isUseless: Bool { status == .noLongerNeeded || status == .redundant }
}
