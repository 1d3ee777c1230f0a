import Text

/// Push-sum on the dashboard: each node's estimate, and the course of all estimates.
extension PushSumMonitor {
    /// The relative errors between the steps of the scale, on either side of the true mean.
    private static let bounds = [Averaging.tolerance, 0.01, 0.1, 0.3]

    /// Returns the shade of an estimate: negative below `mean`, and 0 within 0.1 % of it.
    static func shade(of estimate: Double, mean: Double) -> Int {
        let distance = bounds.count { abs(estimate - mean) > $0 * mean }
        return estimate < mean ? -distance : distance
    }

    func state(of cluster: MonitoredCluster) -> ProtocolState {
        let averaging = Averaging(cluster, messages: cluster.messagesInFlight())
        let round = roundCount(in: cluster)
        var marking = marking(of: averaging)
        marking.caption = caption(about: averaging, in: round)
        let headline = headline(about: averaging, in: round, marking.caption)
        return ProtocolState(
            metrics: metrics(of: averaging), headline: headline, markings: [marking],
            charts: [estimatesChart(of: averaging), errorChart(of: averaging)])
    }

    private func headline(about averaging: Averaging, in round: Int, _ caption: Marking.Caption?)
        -> ProtocolState.Headline
    {
        guard let latest = averaging.latest else {
            return ProtocolState.Headline("largest error", notes: ["No node is running."])
        }
        let error = ProtocolState.Headline.percent(latest.error)
        let end = (latest.isRight ? convergedAfter : nil).map {
            "within 0.1 % after \($0.of("round"))"
        }
        var headline = ProtocolState.Headline(
            "largest error in round \(round)", error, "%",
            notes: [end ?? "of an estimate of the mean"])
        // Any other caption has the result already.
        guard caption?.tone == .neutral else { return headline }
        let (start, mean) = ("round \(round): ", "true mean \(averaging.mean.fixed(2))")
        headline.captions = [
            "\(start)largest error \(error) %, \(mean)", "\(start)error \(error) %, \(mean)",
            "\(start)error \(error) %",
        ]
        return headline
    }

    private func marking(of averaging: Averaging) -> Marking {
        var groups = Marking.scaleGroups
        for case (let index, let estimate?) in averaging.estimates.enumerated() {
            let step = Self.shade(of: estimate, mean: averaging.mean) - NodeMark.shades.lowerBound
            groups[step].nodes.insert(NodeID(index))
        }
        return Marking(
            groups: groups, numbers: averaging.estimates,
            scale: Marking.Scale(low: "30 % too low", middle: "within 0.1 %", high: "too high"))
    }

    private func caption(about averaging: Averaging, in round: Int) -> Marking.Caption {
        guard let latest = averaging.latest else { return .noNode }
        let mean = averaging.mean.fixed(2)
        if latest.isRight {
            let rounds = convergedAfter.map { " after \($0.of("round"))" } ?? ""
            let text = "within 0.1 % of \(mean)"
            return Marking.Caption(
                versions: ["all estimates are \(text)\(rounds)", text + rounds, text],
                tone: .success)
        }
        if averaging.downCount > 0, latest.isSettled {
            let result = latest.middle.fixed(2)
            let versions = [
                "the live nodes settle at \(result), but their mean is \(mean)",
                "live nodes settle at \(result), not \(mean)", "\(result), not \(mean)",
            ]
            return Marking.Caption(versions: versions, tone: .warning)
        }
        // Shares for nodes that are down keep being lost, so the limit is not known yet.
        if averaging.downCount == 0, averaging.isMassChanged, let limit = averaging.limit,
            abs(limit - averaging.mean) > Averaging.tolerance * averaging.mean
        {
            let cause = averaging.lost.weight >= 0 ? "lost mass" : "added mass"
            let result = "\(limit.fixed(2)), not \(mean)"
            let versions = [
                "\(cause) shifts the result to \(result)", "\(cause): the result is \(result)",
                "result \(result)", result,
            ]
            return Marking.Caption(versions: versions, tone: .warning)
        }
        let range = latest.rangeText
        return Marking.Caption(versions: [
            "round \(round): estimates \(range), true mean \(mean)",
            "round \(round): \(range), mean \(mean)", range,
        ])
    }

    // MARK: Charts

    private static let noNode = [ProtocolChart.Note(label: "no node is running")]

    private func estimatesChart(of averaging: Averaging) -> ProtocolChart {
        let mean = ProtocolChart.Note(label: "true mean", value: averaging.mean.fixed(2))
        return ProtocolChart(
            name: "estimates", subtitle: "lowest to highest", axis: .linear,
            target: history.last?.mean ?? averaging.mean, samples: samples(\.estimates),
            notes: averaging.latest.map { [mean, .init(value: $0.rangeText)] } ?? Self.noNode)
    }

    private func errorChart(of averaging: Averaging) -> ProtocolChart {
        let lost = averaging.lost.weight
        let change = "weight \(abs(lost).fixed(2)) \(lost >= 0 ? "lost" : "added")"
        let mass: ProtocolChart.Note =
            averaging.isMassChanged
            ? .init(value: change, isWarning: true) : .init(label: "no mass lost")
        let error = averaging.latest.map {
            ProtocolChart.Note(label: "max", value: $0.error.percentText)
        }
        return ProtocolChart(
            name: "error", subtitle: "of the worst estimate", axis: .logarithmicShare,
            target: Averaging.tolerance, samples: samples { 0...$0.error },
            notes: error.map { [$0, mass] } ?? Self.noNode)
    }

    private func samples(
        _ range: (Averaging.Sample) -> ClosedRange<Double>
    ) -> [ProtocolChart.Sample] {
        history.map {
            ProtocolChart.Sample(instant: $0.instant, range: range($0), isOnTarget: $0.isRight)
        }
    }
}

extension Averaging.Sample {
    fileprivate var rangeText: String {
        "\(estimates.lowerBound.fixed(2)) to \(estimates.upperBound.fixed(2))"
    }
}
