import ArgumentParser
import Engine
import Text

/// Finds the column that has latencies by its own account, such as `latency_ms`, and describes
/// what a run makes of the file's numbers.
extension LinkLatencyReader {
    // MARK: Columns of latencies

    private static let latencyWords: Set = [
        "latency", "latencies", "latenz", "delay", "delays", "lag",
    ]
    /// The words by which a heading such as `latency_stddev` names another quantity.
    private static let otherQuantities: Set = [
        "jitter", "std", "stddev", "stdev", "sd", "dev", "deviation", "var", "variance", "loss",
        "count", "timeout", "interval", "id",
    ]
    /// The words of headings that leave it to the unit to say what the numbers are.
    private static let neutralWords: Set = [
        "weight", "cost", "time", "label", "value", "mean", "avg", "average", "median", "one",
        "way", "link", "in",
    ]

    /// The columns that say that they have latencies.
    var latencyColumns: [GraphMetadata.LinkAttribute] {
        metadata.linkAttributes.filter(Self.hasLatencies)
    }

    /// Returns true for a heading such as `delay` or `rtt_ms`, and for plain times: the heading
    /// `ms`, or the row `a b 12ms`.
    private static func hasLatencies(_ column: GraphMetadata.LinkAttribute) -> Bool {
        let words = LatencyUnit.words(inHeading: column.name)
        if words.contains(where: latencyWords.contains)
            || RoundTripEvidence.namesRoundTrips(column.name)
        {
            return !words.contains(where: otherQuantities.contains)
        }

        func isTime(_ unit: some StringProtocol) -> Bool {
            OptionText.Unit(ofLatency: Substring(unit)) != nil
        }
        guard words.allSatisfy({ neutralWords.contains($0) || isTime($0) }) else { return false }
        return words.contains(where: isTime) || isTime(column.unit ?? "")
            || column.values.allSatisfy { isTime($0.text[...].trailingLetters) }
    }

    /// Returns the latencies for a run that names no source of them; nil if no column says that it
    /// has latencies. Throws a `ValidationError` if several do, or if the column is not usable.
    func defaultLatencies() throws -> LinkLatencies? {
        let columns = latencyColumns
        guard let name = columns.first?.name else { return nil }

        let option = "'--link-latency \(name.shellQuoted)'"
        let alternative = "For the same latency on all links, give '--latency'."
        guard columns.count == 1 else {
            let names = columns.map(\.name.quotedExcerpt).listed(atMost: 8, separator: ", ")
            throw ValidationError(
                "\(file) has latencies in \(names): choose one column, as with \(option). "
                    + alternative)
        }

        let latencies: LinkLatencies
        do {
            latencies = try self.latencies(name)
        } catch {
            throw ValidationError("\(error) \(alternative)")
        }
        if let gaps = linksWithoutValue(in: latencies) {
            throw ValidationError(
                "\(file): \(gaps): fill in the gaps, or give \(option) to send over the other "
                    + "links there. \(alternative)")
        }
        return latencies
    }

    /// Returns what the file says on whether `latencies` are round-trip times.
    func roundTripEvidence(for latencies: LinkLatencies) -> RoundTripEvidence {
        guard latencies.file == file, case .arcs = latencies.basis else { return .absent }
        return metadata.roundTripEvidence.forColumn(column(named: latencies.name)?.name ?? "")
    }

    // MARK: Warnings

    /// Returns the warning about gaps in the latencies that `network` takes from the file, or else
    /// about weights that it does not use; nil if there is none.
    func warning(in network: NetworkModel) -> String? {
        remark(on: network).map { "\(file): \($0)" }
    }

    private func remark(on network: NetworkModel) -> String? {
        guard let latencies = network.linkLatencies else { return unusedWeights(in: network) }
        // The latencies can stay when the topology changes, so they may be from another file.
        guard latencies.file == file else { return nil }

        if case .places = latencies.basis { return nodesWithoutLocation() }
        guard let gaps = linksWithoutValue(in: latencies) else { return nil }
        return "\(gaps); each takes the fastest path over the others, or else "
            + network.latency.mean.spaced
    }

    /// Returns a remark such as `2 nodes have no location; each is placed amid its neighbours`.
    private func nodesWithoutLocation() -> String? {
        let count = metadata.locations.count { $0 == nil }
        guard count > 0 else { return nil }

        let subject = count.groupedWithNoun("node has", plural: "nodes have")
        return "\(subject) no location; each is placed amid its neighbours"
    }

    /// Returns a clause such as `2 links have no 'ms'`; nil if the column has no gaps.
    private func linksWithoutValue(in latencies: LinkLatencies) -> String? {
        guard case .arcs(let arcsByNode) = latencies.basis else { return nil }

        // Collect the links without a value, except self-loops, as a graph. Its `linkCount` does
        // not count the two directions of an undirected link twice.
        var neighborsWithoutValue: [[NodeID]] = []
        for (node, arcs) in zip(graph.neighbors.indices, arcsByNode) {
            let targetsWithValue = Set(arcs.map(\.target))
            neighborsWithoutValue.append(
                graph.neighbors[node].filter { $0.index != node && !targetsWithValue.contains($0) })
        }
        let count = TopologyGraph(neighbors: neighborsWithoutValue).linkCount
        guard count > 0 else { return nil }

        let subject = count.groupedWithNoun("link has", plural: "links have")
        return "\(subject) no \(latencies.name.quotedExcerpt)"
    }

    /// Returns a remark if the file has no latencies, but numbers that could serve as such:
    /// `the numbers in the column 'weight' are ignored, and every link takes 100 ms; …`.
    private func unusedWeights(in network: NetworkModel) -> String? {
        guard network.latencyMap == nil, latencyColumns.isEmpty,
            let name = metadata.linkAttributes.first(where: Self.isVaryingWeight)?.name
        else { return nil }
        return "the numbers in the column \(name.quotedExcerpt) are ignored, and every link takes "
            + "\(network.latency.mean.spaced); '--link-latency \(name.shellQuoted)' uses them "
            + "as latencies"
    }

    /// Returns true for a column such as `weight` or `length_km`, whose values differ and can all
    /// be latencies.
    private static func isVaryingWeight(_ column: GraphMetadata.LinkAttribute) -> Bool {
        // Without a header, a column is named by its number, so the 20 in `a b 20` is in `3`.
        let isWeight =
            ["3", "weight", "cost", "time"].contains(column.name.lowercased())
            || LatencyUnit.words(inHeading: column.name).contains("km")
        guard isWeight, column.unitProblem == nil else { return false }

        let varies = column.values.contains { $0.text != column.values[0].text }
        guard varies else { return false }

        let scale = scale(of: column) ?? LatencyUnit.defaultScale
        return column.values.allSatisfy { number(in: $0.text[...], scale: scale) != nil }
    }
}
