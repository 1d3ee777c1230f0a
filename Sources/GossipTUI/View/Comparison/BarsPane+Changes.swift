import Drawing
import Engine
import Formats
import Text

/// The bars and reasons for the article's three ideas: topologies, partitions and batches.
extension BarsPane {
    /// Nil unless both topologies are connected.
    init?(_ verdict: TopologyVerdict, in state: DashboardState) {
        let sides = verdict.comparison.sides
        let floods = sides.compactMap(\.worstFlood)
        guard floods.count == 2, let origin = verdict.comparison.origin else { return nil }
        self.init(state)
        let scale = FloodScale(longest: floods[1])
        let worst = sides.allSatisfy(\.profile.isExact) ? "at worst" : "worst found"
        titles = [verdict.title]
        result = (scale.number(floods[0].length), "\(scale.unit) \(worst)")
        let bars = zip(sides, floods).map { side, slowest in
            Bar(
                label: side.overlay.title, length: Double(slowest.length),
                text: "\(scale.number(slowest.length)) \(scale.unit)",
                style: side.overlay == verdict.scenario.overlay ? .bar : .plain)
        }
        groups = [Group(heading: "to the last node, \(worst)", bars: bars)]
        let fronts = sides.map {
            "\n\($0.overlay.title): " + $0.front.map { "\($0)" }.joined(separator: " ")
        }
        let why =
            verdict.countsHops
            ? ["new nodes per hop, from \(verdict.names[origin])" + fronts.joined()] : []
        reasons = [
            why + verdict.texts.suffix(1), verdict.caveat, verdict.remainingGap, verdict.exception,
            verdict.cost,
        ]
    }

    init(_ change: LatestChange, in state: DashboardState) {
        self.init(state)
        switch change.kind {
        case .partition: explainPartition(since: change.start, in: state)
        case .healing(let healing): explain(healing, at: change.start, in: state.snapshot)
        case .batching(let trial): explain(trial, of: state.snapshot.scenario)
        }
    }

    // MARK: Partitions

    private static let maxSideCount = 3

    private mutating func explainPartition(since start: Instant, in state: DashboardState) {
        let snapshot = state.snapshot
        let states = snapshot.valueStates
        let sideCount = (snapshot.sides.max() ?? 0) + 1
        var bars: [Bar] = []
        var gaps: [String] = []
        var missingValues = Set<ValueID>()
        for side in 0..<min(sideCount, Self.maxSideCount) {
            let members = snapshot.sides.indices.filter { snapshot.sides[$0] == side }.map(
                NodeID.init)
            let nodes = NodeSet(members)
            let range = snapshot.names.naming("\(NodeGroup.nodes(nodes))")
            let isListed = range.columns <= 10 || members.count == 1
            let name = isListed ? range : "\(snapshot.names[members[0]])'s side"
            let missing = states.incomplete.filter { $0.holders.intersection(nodes).isEmpty }.map(
                \.value)
            let count = states.acceptedCount - missing.count
            let text = state.details.heldRanges?.text(heldBy: nodes, count: count, within: 11)
            bars.append(
                Bar(
                    label: name, length: Double(count),
                    text: text ?? "\(count.grouped) of \(states.acceptedCount.grouped)",
                    style: side == 0 ? .bar : .plain))
            missingValues.formUnion(missing)
            guard let first = missing.first else { continue }
            let values = missing.count == 1 ? "value \(first)" : missing.count.grouped("value")
            gaps.append("\(name) \(isListed && members.count > 1 ? "lack" : "lacks") \(values).")
        }
        titles = ["partitioned for \((snapshot.now - start).inSeconds.withOneDecimal) s"]
        result = (
            missingValues.count.grouped,
            missingValues.count == 1 ? "value cut off" : "values cut off"
        )
        groups = [
            Group(
                heading: sideCount > bars.count
                    ? "values on \(bars.count) of \(sideCount) sides"
                    : "values that reached each side",
                bars: bars)
        ]
        let key = state.keys.label(for: .cluster(.toggleCut))
        let spreading = snapshot.scenario.broadcastProtocol
        var remedy = [
            "Healing alone may not repair this; :gossip-mode push would.",
            "To repair: :gossip-mode push",
        ]
        if spreading.survivesPartitions == true, let name = spreading.repair?.name {
            remedy = [
                "\(key) heals the cut. Then \(name) will bring each side what it has missed.",
                "\(key) heals; then \(name) will repair this.", "\(key) heals, for \(name).",
            ]
        }
        reasons = [
            [
                (gaps + ["No message crosses the cut."]).joined(separator: "\n"),
                "No message crosses the cut.",
            ], snapshot.runsProtocolFile ? [] : remedy,
        ]
    }

    private mutating func explain(
        _ healing: LatestChange.Healing, at start: Instant, in snapshot: ClusterSnapshot
    ) {
        let recovery = healing.recovery
        if let group = healing.pending.groups.first {
            let count = healing.pending.incomplete.count
            titles = ["healed \((snapshot.now - start).inSeconds.withOneDecimal) s ago"]
            result = (count.grouped, count == 1 ? "value missing" : "values missing")
            reasons = [["\(group.text)."]]
            if let advice = snapshot.repairAdvice { reasons.append([advice]) }
        } else if let end = recovery.latestCompletion {
            let time = (end - start).readingText
            titles = [
                "healed: all \(snapshot.liveCount.grouped) agreed after \(time)",
                "healed: agreed after \(time)", "agreed after \(time)",
            ]
            result = ((end - start).reading.number, "\((end - start).reading.unit) to agree")
        } else {
            (titles, reasons) = (["healed"], [["No node had missed a value."]])
        }
        guard let path = healing.arrivals, let last = path.arrivals.last else { return }
        let valueState = healing.pending.state(of: path.value)
        let time =
            valueState == .complete ? recovery.longestLatency : snapshot.now - path.acceptedAt
        let text =
            valueState.hasStopped
            ? "never" : (valueState == .complete ? "" : "> ") + time.readingText
        let usual = recovery.usualLatency.map {
            Self.bar("usually", snapshot.scenario.nominalTime($0), .plain)
        }
        groups = [
            Group(
                heading: "time to the last node",
                bars: [
                    usual, Bar(label: "value \(path.value)", length: time.inSeconds, text: text),
                ].compactMap(\.self))
        ]
        guard let crossing = healing.crossing, let source = crossing.source else { return }
        let repair =
            crossing.kind == .dissemination ? nil : snapshot.scenario.broadcastProtocol.repair
        let (sender, receiver, means) = (
            snapshot.names[source], snapshot.names[crossing.node],
            repair.map { " by \($0.name)" } ?? " by forwarding"
        )
        reasons.append([
            "\((crossing.at - start).readingText) after the healing, value \(path.value) got across\(means), from \(sender) to \(receiver).",
            "It got across\(means), from \(sender) to \(receiver).",
            "\(sender) to \(receiver)\(means).",
        ])
        let count = path.arrivals.drop { $0 != crossing }.count - 1
        if count > 0 {
            reasons.append([
                "Then it reached \(count.grouped("more node")) in \((last.at - crossing.at).readingText)."
            ])
        }
    }

    private static func bar(_ label: String, _ time: TimeSpan, _ style: Style) -> Bar {
        Bar(label: label, length: time.inSeconds, text: time.readingText, style: style)
    }

    // MARK: Batches

    private mutating func explain(_ trial: BatchingTrial, of scenario: Scenario) {
        let interval = scenario.broadcastProtocol.batching.interval?.spaced ?? ""
        let isChallenge = ChallengeLimits.areMeant(for: scenario)
        let heading = "messages per \(isChallenge ? "operation" : "value")"
        let costs: [Double] = [trial.unbatched, trial.batched].map {
            (isChallenge ? $0.traffic.messagesPerOperation : $0.traffic.messagesPerBroadcast) ?? 0
        }
        let texts = costs.map { isChallenge || $0 < 10 ? $0.withOneDecimal : $0.whole }
        titles = ["batches every \(interval)"]
        result = (texts[1], "messages, not \(texts[0])")
        groups = [
            Group(
                heading: heading,
                bars: [
                    Bar(label: "without", length: costs[0], text: texts[0], style: .plain),
                    Bar(label: "with", length: costs[1], text: texts[1]),
                ]),
            Group(
                heading: "to the last node, at worst",
                bars: [
                    Self.bar("without", trial.unbatched.maxLatency, .plain),
                    Self.bar("with", trial.batched.maxLatency, .bar),
                ]),
        ]
        reasons = [
            [
                "Values wait up to \(interval) at each hop, and leave together in one message.",
                "Each hop waits up to \(interval).",
            ],
            scenario.remarkOnArticle, ["Measured in two trial runs with the same requests."],
        ]
    }
}

extension Scenario {
    /// The reason why the article's batched heap has another cost than the screen, in several
    /// lengths; empty for any other cluster.
    var remarkOnArticle: [String] {
        let (article, batching) = (
            NamedScenario.blogHeapBatched.scenario, broadcastProtocol.batching
        )
        guard overlay == article.overlay, broadcastProtocol.rule.floods,
            batching.interval == article.broadcastProtocol.batching.interval,
            ChallengeLimits.areMeant(for: self)
        else { return [] }
        return batching.sendsEmpty
            ? [
                "The article's 16 includes the empty batches after the last request.",
                "article: 16, with the idle time at the end",
            ]
            : [
                "The article has 16, because it also sends empty batches.",
                "article: 16, as it sends empty batches too",
            ]
    }
}
