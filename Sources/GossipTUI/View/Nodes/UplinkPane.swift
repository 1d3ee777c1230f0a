import Charts
import Drawing
import Engine
import Formats
import Text

/// The copies of values in a node's uplink, and their use to their receivers. An idle uplink keeps
/// showing its latest copies.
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
    /// The keys that move through the copies; nil if they have another meaning.
    var hint: StyledText?

    /// The rows for the copies to a usual mesh, and to a large mesh with the keys.
    static let rows = (usual: 11, most: 15)

    var title: String { title(within: .max) }

    func title(within columns: Int) -> String {
        let name = "uplink ── \(snapshot.names[node])"
        let limits = snapshot.scenario.network.bandwidthPhrase?.replacing(" per node", with: "")
        let long = limits.map { "\(name), \($0)" } ?? name
        return long.columns <= columns ? long : name
    }

    func summary(within columns: Int) -> StyledText {
        guard let uplink else { return .faint("no limit") }
        let parts = [.metric(snapshot.names[node]), state(of: uplink)]
        return .joining(parts + totals(of: uplink).suffix(1), within: columns)
    }

    func draw(on canvas: inout Canvas, in area: Rect) {
        guard let uplink else {
            return canvas.write(
                "Messages wait in an uplink only if simulated nodes have a bandwidth limit. Try "
                    + ":bandwidth 10Mbit value-size 128kB",
                wrappedIn: area)
        }
        var rest = area
        let fits = { (line: StyledText) in line.columns <= area.columns }
        if let hint, area.rows > 6 {
            canvas.writeLine(hint, in: area.lowest(1))
            rest = area.highest(area.rows - 1)
        }
        canvas.append([state(of: uplink)], to: &rest)
        guard !uplink.copies.isEmpty else {
            let sentence = "\(snapshot.names[node]) has sent no value yet. Copies will wait here."
            return canvas.write(sentence, wrappedIn: rest)
        }
        let totals = totals(of: uplink)
        canvas.append([totals.first(where: fits) ?? totals[totals.count - 1]], to: &rest)
        canvas.write(lines(of: uplink, in: rest), in: rest)
    }

    private func state(of uplink: Uplink) -> StyledText {
        guard uplink.end <= snapshot.now else {
            return .label("busy: ") + .metric(Self.text(uplink.end - snapshot.now))
                + .label(" queued")
        }
        return .label(uplink.copies.isEmpty ? "idle" : "idle since \(uplink.end.timestamp) s")
    }

    /// Returns the size of the busy period in ever shorter forms; empty if it has no copies.
    private func totals(of uplink: Uplink) -> [StyledText] {
        guard !uplink.copies.isEmpty else { return [] }
        let count = uplink.earlierCount + uplink.copies.count + uplink.laterCount
        let copies = count.grouped("copy", plural: "copies")
        let time = " in \(Self.text(uplink.end - uplink.start))"
        // The use of the copies that are left out is unknown.
        guard count == uplink.copies.count else { return [.label(copies + time), .label(copies)] }
        let uselessCount = uplink.copies.count(where: \.isUseless)
        let useless = StyledText(
            "\(uselessCount) useless", uselessCount > 0 ? Self.uselessStyle : .label)
        return [.label("\(copies)\(time), ") + useless, .label("\(copies), ") + useless]
    }

    /// Returns a line for each copy that fits. Copies that have left make room for the others.
    private func lines(of uplink: Uplink, in area: Rect) -> [StyledText] {
        let all = uplink.copies
        let current = all.firstIndex { $0.end > snapshot.now } ?? 0
        let first = min(max(0, current - 1), max(0, all.count + uplink.laterCount - area.rows))
        let restCount = all.count - first + uplink.laterCount
        let shown = all[first...].prefix(restCount > area.rows ? max(0, area.rows - 1) : restCount)
        let hasOneValue = all.allSatisfy { $0.message.content == all[0].message.content }
        let names = shown.map { copy in
            let name = snapshot.names[copy.message.destination].shortened(to: area.columns / 4)
            let values = InFlightPane.payload(copy.message.content.payload, columns: 8)
            return hasOneValue ? name : "\(name) \(values)"
        }
        let nameColumns = (names.map(\.columns).max() ?? 0) + 1
        let cells = min(max(3, area.columns - nameColumns - 27), 12)
        let lines = zip(shown, names).map { copy, name in
            let start = .metric(name.padded(to: nameColumns)) + bar(of: copy, cells: cells)
            let versions = words(for: copy)
            let fitting = versions.first { start.columns + 1 + $0.columns <= area.columns }
            return start
                + StyledText(" \(fitting ?? versions[versions.count - 1])", style(of: copy))
        }
        let hiddenCount = restCount - shown.count
        return lines + (hiddenCount > 0 ? [.faint("and \(hiddenCount.grouped) more")] : [])
    }

    /// Returns the share of the copy that has left. It is full only once the last byte has.
    private func bar(of copy: Uplink.Copy, cells: Int) -> StyledText {
        let whole = max(1, copy.transmission.upload.microseconds)
        let done = min(max(0, (snapshot.now - copy.start).microseconds), whole)
        let filled = phase(of: copy) == .waiting ? 0 : 1 + Int(done) * (cells - 1) / Int(whole)
        return .bar(filled, of: cells, copy.isUseless ? Self.uselessStyle : .bar, isThin: true)
    }

    /// The place of a copy that has not arrived.
    private enum Phase: String {
        case waiting
        case sending
        case inFlight = "in flight"
    }

    private func phase(of copy: Uplink.Copy) -> Phase {
        // Rounding may leave a microsecond between one copy and the next.
        let hasStarted = copy.start <= snapshot.now + .microseconds(1)
        return copy.end <= snapshot.now ? .inFlight : hasStarted ? .sending : .waiting
    }

    /// Returns the status of a copy in ever shorter forms.
    private func words(for copy: Uplink.Copy) -> [String] {
        let phase = phase(of: copy).rawValue
        switch copy.status {
        case .new: return ["\(phase), new", "new"]
        case .useful: return ["arrived, was new", "was new"]
        case .lost: return ["lost"]
        case .useless, .duplicate:
            let brief = copy.status == .useless ? "has it by now" : "duplicate"
            let long = "\(copy.status == .useless ? phase : "arrived"), \(brief)"
            guard let notice = copy.notice else {
                return copy.status == .useless ? [long, "\(phase), has it", brief] : [long, brief]
            }
            let delay = Self.text(notice.delay)
            let late = "\(notice.verb) came \(delay) late"
            return [
                "\(long): \(late)", "\(brief): \(late)", late, "\(notice.verb) \(delay) late",
                "\(delay) late",
            ]
        }
    }

    private static let uselessStyle = Style.lagging

    private func style(of copy: Uplink.Copy) -> Style {
        switch copy.status {
        case .new: .useful
        case .useful: .label
        case .useless, .duplicate: Self.uselessStyle
        case .lost: .cut
        }
    }

    private static func text(_ span: TimeSpan) -> String {
        span < .milliseconds(1) ? "<1 ms" : span.readingText
    }
}

extension UplinkPane {
    /// `stepKeys` is nil unless the keys for steps move through the uplink.
    init(_ cluster: ClusterState, _ selection: Selection, stepKeys: KeyMap?) {
        self.init(uplink: cluster.details.uplink, node: selection.node, snapshot: cluster.snapshot)
        guard let stepKeys else { return }

        let key = { (action: Action, words: String) -> StyledText in
            let label = stepKeys.label(for: action)
            return label.isEmpty ? .empty : .key(label, words)
        }
        let (back, step): (Action, Action) = (.time(.stepBack(nil)), .time(.step(nil)))
        let isBusy = uplink.map { $0.end > cluster.now } ?? false
        let words = isBusy ? ("previous copy", "next copy") : ("rewind", "next upload")
        let canRewind = uplink?.copies.isEmpty == false
        hint = .joining([canRewind ? key(back, words.0) : .empty, key(step, words.1)])
    }
}

extension PaneKind {
    /// The queue of the selected node.
    static let uplink = PaneKind("uplink", in: .map)
}

extension Uplink.Copy {
    /// True if the receiver has the values without this copy.
    fileprivate var isUseless: Bool { status == .useless || status == .duplicate }
}
