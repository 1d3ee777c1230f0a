import Drawing
import Engine
import Text

/// The summary of a change of topology. The bars are the maxima of the two histograms, and the
/// sentences are computed from the graphs.
extension ChangeSummary {
    mutating func compare(
        _ topologies: TopologyComparison, after change: LatestChange.Comparison,
        by measure: LatencyMeasure, in snapshot: ClusterSnapshot
    ) {
        var verdict = TopologyVerdict(comparison: topologies, snapshot: snapshot)
        verdict.measuredWinner = change.fasterTopology(by: measure)
        verdict.isUnmeasured = [change.before, change.since].contains {
            $0.valueCount == 0 && $0.omittedCount > 0
        }
        titles = [verdict.title]

        headings = [measure.maximumHeading]
        bars = [(change.before, Style.faint), (change.since, .bar)].map { period, style in
            Self.bar(of: period, measure, style: style, in: snapshot)
        }
        if let now = bars.last, !now.unit.isEmpty {
            result = (now.number, "\(now.unit), \(now.label)")
        }

        // As in the histograms, the present topology comes last.
        let isWinnerPresent = topologies.winner.overlay == verdict.scenario.overlay
        let sides = isWinnerPresent ? topologies.sides.reversed() : topologies.sides
        reasons = Self.reasons(for: verdict, sides) + [verdict.remainingGap, verdict.caveat]
        guard verdict.isAboutFlood, topologies.loser.worstFlood != nil else { return }
        remarks = [verdict.exception, verdict.advantage, verdict.cost, verdict.average]
    }

    private static func bar(
        of period: ComparedPeriod, _ measure: LatencyMeasure, style: Style,
        in snapshot: ClusterSnapshot
    ) -> Bar {
        let label = period.scenario.overlay.title
        guard let maximum = period.maximum(measure) else {
            let isPending = period.backlog.spreadingCount > 0 && !period.isReplaced
            return Bar(label: label, length: 0, number: isPending ? "pending" : "–")
        }

        let time = snapshot.shownTime(maximum, measure, of: period)
        return Bar(
            label: label, length: time.inSeconds, number: time.wholeMilliseconds, unit: "ms",
            style: style)
    }

    /// Returns the hops from the worst origins, and why they differ.
    private static func reasons(for verdict: TopologyVerdict, _ sides: [TopologyComparison.Side])
        -> [[String]]
    {
        let topologies = verdict.comparison
        guard verdict.countsHops, !topologies.isTie, let origin = topologies.origin,
            let first = sides[0].profile.diameter, let second = sides[1].profile.diameter
        else { return [verdict.result] }

        let names = sides.map(\.overlay.title)
        let hops = "\(names[0]) \(first.grouped("hop")), \(names[1]) \(second.grouped)."
        let worstCase =
            sides.allSatisfy(\.profile.isExact)
            ? ["Worst origin: \(hops)", "At worst: \(hops)"] : ["Worst origin found: \(hops)"]

        let counts = zip(names, sides).map { name, side in
            "\(name) " + side.newNodesPerHop.map { "\($0)" }.joined(separator: " ")
        }
        let heading = "New nodes per hop, from \(verdict.names[origin]):"
        let fronts = ([heading] + counts).joined(separator: "\n")
        guard topologies.winner.overlay == .heap else { return [worstCase, [fronts]] }

        let doubling = "In the heap, each hop reaches up to twice as many nodes as the hop before."
        let brief = "The heap's reach can double with each hop."
        return [worstCase, ["\(doubling)\n\(fronts)", fronts, doubling, brief]]
    }
}

extension LatestChange.Comparison {
    /// Returns the topology in which the values have reached their last nodes clearly sooner; nil
    /// if there is none, or not yet.
    fileprivate func fasterTopology(by measure: LatencyMeasure) -> Overlay? {
        guard let earlier = before.maximum(measure), let later = since.maximum(measure),
            !RaceCourse.areTied(earlier, later)
        else { return nil }
        let faster = later < earlier ? since : before
        return faster.backlog.missing.values == 0 ? faster.scenario.overlay : nil
    }
}
