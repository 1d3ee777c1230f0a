import Drawing
import Engine
import Text

/// The answer to a change of topology.
extension Answer {
    mutating func compare(
        _ topologies: TopologyComparison, after change: LatestChange.Comparison,
        in state: DashboardState
    ) {
        var verdict = TopologyVerdict(comparison: topologies, snapshot: state.snapshot)
        verdict.isConfirmed = change.isWon(by: topologies.winner.overlay)
        titles = [verdict.title]
        guard let longest = topologies.loser.worstFlood else {
            reasons = [verdict.result]
            return
        }

        // As in the histogram, the present topology comes last.
        let present = verdict.scenario.overlay
        let sides =
            topologies.winner.overlay == present ? topologies.sides.reversed() : topologies.sides
        let showsHops =
            verdict.countsHops
            && (longest.time == .zero || !Self.timesHold(of: sides, after: change, in: state))
        let scale = FloodScale(longest: longest)
        bars = sides.compactMap { side in
            guard let flood = side.worstFlood else { return nil }
            return Bar(
                label: side.overlay.title, length: Double(flood.length),
                number: showsHops ? flood.hopCount.grouped : scale.number(flood.length),
                unit: showsHops ? (flood.hopCount == 1 ? "hop" : "hops") : scale.unit,
                style: side.overlay == present ? .bar : .faint)
        }
        quantity = verdict.countsHops ? "to the last node" : "slowest path"
        basis =
            !verdict.countsHops ? .estimate : sides.allSatisfy(\.profile.isExact) ? .bound : .sample
        result = bars.last.map { ($0.number, "\($0.unit), \($0.label)") }

        reasons = [Self.reason(for: verdict, sides), verdict.remainingGap, verdict.caveat]
        guard verdict.isAboutFlood else { return }
        remarks = [verdict.exception, verdict.advantage, verdict.cost, verdict.average]
    }

    /// Returns true if the computed times are bounds that no figure on the screen exceeds. Waits,
    /// faults and a challenge's jitter all add to them, so that only the hops are certain.
    private static func timesHold(
        of sides: [TopologyComparison.Side], after change: LatestChange.Comparison,
        in state: DashboardState
    ) -> Bool {
        let snapshot = state.snapshot
        guard snapshot.scenario.hasBoundedHops,
            snapshot.scenario.broadcastProtocol.batching == .eager,
            !state.hasOutcome, snapshot.faults.isEmpty
        else { return false }

        return [change.before, change.since].allSatisfy { period in
            let bound = sides.first { $0.overlay == period.scenario.overlay }?.worstFlood?.time
            let longest = snapshot.nominalTime(
                period.period.deliveries.maximum ?? .zero, under: period.scenario)
            return !period.isHeldUp && longest <= bound ?? longest
        }
    }

    private static func reason(for verdict: TopologyVerdict, _ sides: [TopologyComparison.Side])
        -> [String]
    {
        let topologies = verdict.comparison
        guard verdict.countsHops, !topologies.isTie, let origin = topologies.origin else {
            return verdict.result
        }

        let sentences =
            topologies.winner.overlay == .heap
            ? [
                "In the heap, each hop reaches up to twice as many nodes as the hop before.",
                "The heap's reach can double with each hop.",
            ]
            : Array(verdict.result.prefix(1))
        let counts = sides.map {
            "\($0.overlay.title) " + $0.front.map { "\($0)" }.joined(separator: " ")
        }
        let fronts = (["New nodes per hop, from \(verdict.names[origin]):"] + counts).joined(
            separator: "\n")
        return ["\(sentences[0])\n\(fronts)", fronts] + sentences + verdict.result.suffix(1)
    }
}

extension LatestChange.Comparison {
    /// Returns true if the values have reached their last nodes clearly sooner in `overlay`.
    fileprivate func isWon(by overlay: Overlay) -> Bool {
        let sides = since.scenario.overlay == overlay ? [since, before] : [before, since]
        guard sides.allSatisfy(\.hasFinishedValue), sides[0].backlog.missing.values == 0,
            let own = sides[0].timely(.delivery).maximum,
            let other = sides[1].timely(.delivery).maximum
        else { return false }
        return own < other && !RaceCourse.areTied(own, other)
    }
}
