import Text

/// Push-sum on the dashboard: each node's estimate, and the course of all estimates.
///
/// The nodes estimate the mean of their inputs. Each computes its estimate from a *mass* (a sum and
/// a weight), parts of which it sends to others, so lost or duplicated messages shift the result.
///
/// The dashboard gets a headline number, two charts, and a `Marking`: the colours of the nodes on
/// the map, with a caption. Captions come in several versions, the longest first, and the first
/// that fits is shown.
extension PushSumMonitor {
    /// The relative errors at which an estimate's shade moves one step further from 0.
    private static let shadeThresholds = [PushSumSnapshot.tolerance, 0.01, 0.1, 0.3]

    /// Returns the shade (colour) of an estimate on the map, from -4 for more than 30 % below
    /// `mean` to 4 for as much above it. It is 0 within 0.1 % of the mean.
    static func shade(of estimate: Double, mean: Double) -> Int {
        let distance = shadeThresholds.count { abs(estimate - mean) > $0 * mean }
        return estimate < mean ? -distance : distance
    }

    func state(of cluster: MonitoredCluster) -> ProtocolState {
        let snapshot = PushSumSnapshot(cluster, messages: cluster.messagesInFlight())
        let round = roundCount(in: cluster)
        let mapCaption = caption(about: snapshot, in: round)
        var marking = marking(of: snapshot)
        marking.caption = mapCaption
        let headline = headline(about: snapshot, in: round, mapCaption: mapCaption)
        return ProtocolState(
            metrics: metrics(of: snapshot), headline: headline, markings: [marking],
            charts: [estimatesChart(of: snapshot), errorChart(of: snapshot)])
    }

    private func headline(
        about snapshot: PushSumSnapshot, in round: Int, mapCaption: Marking.Caption
    )
        -> ProtocolState.Headline
    {
        guard let latest = snapshot.latest else {
            return ProtocolState.Headline("largest error", notes: ["No node is running."])
        }

        var note = "of an estimate of the mean"
        if latest.isWithinTolerance, let roundsToConverge {
            note = "within 0.1 % after \(roundsToConverge.withNoun("round"))"
        }
        let error = ProtocolState.Headline.percent(latest.error)
        var headline = ProtocolState.Headline(
            "largest error in round \(round)", error, "%", notes: [note])

        // A headline's captions replace the map's caption if no statistics pane is shown. A caption
        // of success or warning already states the result, so it stays.
        let captionStatesResult = mapCaption.tone != .neutral
        if captionStatesResult { return headline }

        let start = "round \(round): "
        let mean = "true mean \(snapshot.trueMean.fixed(2))"
        headline.captions = [
            "\(start)largest error \(error) %, \(mean)", "\(start)error \(error) %, \(mean)",
            "\(start)error \(error) %",
        ]
        return headline
    }

    /// Returns the live nodes, grouped by the shades of their estimates.
    private func marking(of snapshot: PushSumSnapshot) -> Marking {
        // There is one group for each shade, starting with the lowest: -4 is at index 0.
        var groups = Marking.scaleGroups
        for (index, estimate) in snapshot.estimates.enumerated() {
            guard let estimate else { continue }
            let shade = Self.shade(of: estimate, mean: snapshot.trueMean)
            groups[shade - NodeMark.shades.lowerBound].nodes.insert(NodeID(index))
        }
        return Marking(
            groups: groups, numbers: snapshot.estimates,
            scale: Marking.Scale(low: "30 % too low", middle: "within 0.1 %", high: "too high"))
    }

    /// Returns the map's caption for the first case that applies.
    private func caption(about snapshot: PushSumSnapshot, in round: Int) -> Marking.Caption {
        guard let latest = snapshot.latest else { return .noNode }
        let mean = snapshot.trueMean.fixed(2)

        // 1. The estimates have converged.
        if latest.isWithinTolerance {
            let rounds = roundsToConverge.map { " after \($0.withNoun("round"))" } ?? ""
            let text = "within 0.1 % of \(mean)"
            return Marking.Caption(
                versions: ["all estimates are \(text)\(rounds)", text + rounds, text],
                tone: .success)
        }

        // 2. Some nodes are down, and the others agree on a wrong value.
        if snapshot.excludedDownCount > 0, latest.isSettled {
            let result = latest.middle.fixed(2)
            let versions = [
                "the live nodes settle at \(result), but their mean is \(mean)",
                "live nodes settle at \(result), not \(mean)", "\(result), not \(mean)",
            ]
            return Marking.Caption(versions: versions, tone: .warning)
        }

        // 3. Lost or added mass has shifted the value that the estimates approach. That value is
        // not known while nodes are down, because the messages to them keep losing mass.
        if snapshot.excludedDownCount == 0, snapshot.isMassChanged,
            let eventual = snapshot.eventualEstimate,
            abs(eventual - snapshot.trueMean) > PushSumSnapshot.tolerance * snapshot.trueMean
        {
            let cause = snapshot.lostMass.weight >= 0 ? "lost mass" : "added mass"
            let result = "\(eventual.fixed(2)), not \(mean)"
            let versions = [
                "\(cause) shifts the result to \(result)", "\(cause): the result is \(result)",
                "result \(result)", result,
            ]
            return Marking.Caption(versions: versions, tone: .warning)
        }

        // 4. There is no result yet, so give the range of the estimates.
        let range = latest.rangeText
        return Marking.Caption(versions: [
            "round \(round): estimates \(range), true mean \(mean)",
            "round \(round): \(range), mean \(mean)", range,
        ])
    }

    // MARK: Charts

    private static let noNodeNotes = [ProtocolChart.Note(label: "no node is running")]

    /// Returns a chart of the range of the estimates in each round.
    private func estimatesChart(of snapshot: PushSumSnapshot) -> ProtocolChart {
        var notes = Self.noNodeNotes
        if let latest = snapshot.latest {
            notes = [
                ProtocolChart.Note(label: "true mean", value: snapshot.trueMean.fixed(2)),
                ProtocolChart.Note(value: latest.rangeText),
            ]
        }
        return ProtocolChart(
            name: "estimates", subtitle: "lowest to highest", axis: .linear,
            target: history.last?.trueMean ?? snapshot.trueMean, samples: samples(\.estimates),
            notes: notes)
    }

    /// Returns a chart of the largest error in each round, with a note on lost mass.
    private func errorChart(of snapshot: PushSumSnapshot) -> ProtocolChart {
        var notes = Self.noNodeNotes
        if let latest = snapshot.latest {
            notes = [
                ProtocolChart.Note(label: "max", value: latest.error.percentText),
                massNote(about: snapshot),
            ]
        }
        return ProtocolChart(
            name: "error", subtitle: "of the worst estimate", axis: .logarithmicShare,
            target: PushSumSnapshot.tolerance, samples: samples { 0...$0.error },
            notes: notes)
    }

    private func massNote(about snapshot: PushSumSnapshot) -> ProtocolChart.Note {
        guard snapshot.isMassChanged else { return ProtocolChart.Note(label: "no mass lost") }
        let lost = snapshot.lostMass.weight
        let change = "weight \(abs(lost).fixed(2)) \(lost >= 0 ? "lost" : "added")"
        return ProtocolChart.Note(value: change, isWarning: true)
    }

    /// Returns a chart's sample for each round in `history`; `range` gives its vertical extent.
    private func samples(
        _ range: (PushSumSnapshot.EstimateRange) -> ClosedRange<Double>
    ) -> [ProtocolChart.Sample] {
        history.map {
            ProtocolChart.Sample(
                instant: $0.instant, range: range($0), isOnTarget: $0.isWithinTolerance)
        }
    }
}

extension PushSumSnapshot.EstimateRange {
    fileprivate var rangeText: String {
        "\(estimates.lowerBound.fixed(2)) to \(estimates.upperBound.fixed(2))"
    }
}
