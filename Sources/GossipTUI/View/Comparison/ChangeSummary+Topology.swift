import Drawing
import Engine
import Text

/// The summary of a change of topology. The bars are the maxima of the two histograms, and the
/// title follows from the bars. The graphs only supply the explanation.
extension ChangeSummary {
    mutating func compare(
        _ topologies: TopologyComparison, after change: LatestChange.Comparison,
        by measure: LatencyMeasure, in snapshot: ClusterSnapshot
    ) {
        let names = SettingName.pair(change.baseline, snapshot.scenario)
        titles = ["\(names[1].short) against \(names[0].short)"]
        if let sides = change.sides {
            let origin = sides.since.origin.map { snapshot.names[$0] }
            headings = measure.maximumHeadings(from: origin)
            bars = [
                Self.bar(of: sides.before, names[0], measure, in: snapshot),
                Self.bar(of: sides.since, names[1], measure, in: snapshot),
            ]
            bars[0].style = .faint
            if !bars[1].unit.isEmpty { result = (bars[1].number, "ms, \(bars[1].label)") }
            guard !sides.both.contains(where: \.backlog.isDisturbed) else {
                reportMissedNodes(of: sides)
                return reasons.append(change.sharedFault)
            }
            nameWinner(of: sides, by: measure, in: snapshot)
        }

        reasons = [change.obstacle(in: snapshot), change.sharedFault]
        explain(topologies, after: change, names, in: snapshot)
    }

    /// Adds the facts of the graphs, as far as they explain the measurement.
    private mutating func explain(
        _ topologies: TopologyComparison, after change: LatestChange.Comparison,
        _ names: [SettingName], in snapshot: ClusterSnapshot
    ) {
        var verdict = TopologyVerdict(comparison: topologies, snapshot: snapshot)
        verdict.namesWinner = false
        let shortcut = change.shortcut(names, in: snapshot)
        guard shortcut.isEmpty else {
            reasons.append(shortcut)
            if verdict.caveat.isEmpty { remarks = [Self.worstCaseWithoutGossip(of: verdict)] }
            return
        }

        // The fronts are the histograms of one value, so they must not be those of another origin.
        let origin = change.sides?.since.origin ?? topologies.origin
        let showsFronts = origin == topologies.origin && change.sharedFault.isEmpty
        reasons += [
            Self.worstCase(of: verdict), showsFronts ? Self.fronts(of: verdict) : [],
            verdict.remainingGap,
        ]
        guard verdict.isAboutFlood, topologies.loser.worstFlood != nil, !names[0].isCombination,
            change.sharedFault.isEmpty
        else { return }
        remarks = [verdict.exception, verdict.advantage, verdict.cost, verdict.average]
    }

    // MARK: The measurement

    /// Replaces the time of each side whose values miss nodes, because stopping early looks fast.
    private mutating func reportMissedNodes(of sides: LatestChange.Sides) {
        let longest = bars.map(\.length).reduce(0.001, max)
        var failures: [(name: String, count: Int)] = []
        for (index, side) in sides.both.enumerated() where side.backlog.isDisturbed {
            let name = bars[index].label
            let word = side.backlog.missing.values > 0 ? "never" : side.heldUpWord
            bars[index] = Bar(label: name, length: 2 * longest, number: word, style: .lagging)
            failures.append((name, side.heldUpCount(.delivery)))
        }

        let subject = failures.count > 1 ? "both miss" : "\(failures[0].name) misses"
        titles = ["\(subject) some nodes", "some nodes are missed"]
        reasons = failures.map {
            ["\($0.name) lacks \($0.count.grouped("delivery", plural: "deliveries"))."]
        }
        result = nil
    }

    /// Gives the title what the bars show, once both have a time. A winner must lead by more than
    /// 5 %, as in a race, and by more than the jitter.
    private mutating func nameWinner(
        of sides: LatestChange.Sides, by measure: LatencyMeasure, in snapshot: ClusterSnapshot
    ) {
        let times = sides.both.compactMap { side in
            side.maximum(measure).map { snapshot.shownTime($0, measure, of: side) }
        }
        guard times.count == 2 else { return }

        let old = bars[0].label
        let new = bars[1].label
        let isJitter = max(times[0] - times[1], times[1] - times[0]) <= .milliseconds(2)
        if bars[0].number == bars[1].number {
            titles = ["\(new) ties with \(old)", "a tie"]
        } else if isJitter || RaceCourse.areTied(times[0], times[1]) {
            titles = ["\(new) is close to \(old)", "nearly a tie"]
        } else {
            let (winner, loser) = times[0] < times[1] ? (old, new) : (new, old)
            titles = ["\(winner) beats \(loser)", "\(winner) wins"]
        }
    }

    private static func bar(
        of period: ComparedPeriod, _ name: SettingName, _ measure: LatencyMeasure,
        in snapshot: ClusterSnapshot
    ) -> Bar {
        guard let maximum = period.maximum(measure) else {
            return Bar(
                label: name.short, length: 0, number: period.hasFinishedValue ? "–" : "pending")
        }

        let time = snapshot.shownTime(maximum, measure, of: period)
        return Bar(
            label: name.short, length: time.inSeconds, number: time.wholeMilliseconds, unit: "ms")
    }

    // MARK: The explanation

    /// Returns the worst case with its caveat, neither of which may stand alone.
    private static func worstCase(of verdict: TopologyVerdict) -> [String] {
        var facts = verdict.result
        if let hops = verdict.worstHops {
            let isExact = verdict.orderedSides.allSatisfy(\.profile.isExact)
            facts =
                isExact
                ? ["Worst origin: \(hops)", "At worst: \(hops)"] : ["Worst origin found: \(hops)"]
        }
        guard case let caveats = verdict.caveat, !caveats.isEmpty else { return facts }
        return facts.flatMap { fact in caveats.map { "\(fact)\n\($0)" } }
    }

    private static func worstCaseWithoutGossip(of verdict: TopologyVerdict) -> [String] {
        guard let hops = verdict.worstHops else { return [] }
        let fact = "Without gossip, at worst:\n\(hops)"
        guard !verdict.scenario.broadcastProtocol.gossipsWithNeighbors else { return [fact] }
        return ["It goes to random nodes, linked or not.\n\(fact)", fact]
    }

    /// Returns the nodes that each hop reaches, which explain why the hops differ.
    private static func fronts(of verdict: TopologyVerdict) -> [String] {
        guard verdict.worstHops != nil, let origin = verdict.comparison.origin else { return [] }
        let counts = verdict.orderedSides.map { side in
            "\(side.overlay.title) " + side.newNodesPerHop.map { "\($0)" }.joined(separator: " ")
        }
        let heading = "New nodes per hop, from \(verdict.names[origin]):"
        let fronts = ([heading] + counts).joined(separator: "\n")
        guard verdict.comparison.winner.overlay == .heap else { return [fronts] }

        let doubling = "In the heap, each hop reaches up to twice as many nodes as the hop before."
        let brief = "The heap's reach can double with each hop."
        return ["\(doubling)\n\(fronts)", fronts, doubling, brief]
    }
}

extension TopologyVerdict {
    /// As in the histograms, the present topology comes last.
    fileprivate var orderedSides: [TopologyComparison.Side] {
        comparison.winner.overlay == scenario.overlay
            ? comparison.sides.reversed() : comparison.sides
    }

    /// The hops from the worst origins: `grid 8 hops, heap 5.` Nil unless they decide.
    fileprivate var worstHops: String? {
        let sides = orderedSides
        guard countsHops, !comparison.isTie, comparison.origin != nil,
            let first = sides[0].profile.diameter, let second = sides[1].profile.diameter
        else { return nil }
        return "\(sides[0].overlay.title) \(first.grouped("hop")), "
            + "\(sides[1].overlay.title) \(second.grouped)."
    }
}
