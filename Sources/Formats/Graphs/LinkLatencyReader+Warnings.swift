import Engine
import Text

/// Warns if a run may not use the numbers in a graph's file as their author meant them.
///
/// For example, the file has a column `latency_ms`, but `--link-latency` was not given.
extension LinkLatencyReader {
    /// Returns the warnings about the latencies that `network` takes from the file, or else about a
    /// column that it does not use. Each is a *remark* with the name of the file before it.
    func warnings(in network: NetworkModel) -> [String] {
        let remarks = remarks(on: network).compactMap(\.self)
        var warnings = remarks.map { "\(file): \($0)" }
        if let warning = columnInUse(in: network)?.unitWarning { warnings.append(warning) }
        return warnings
    }

    /// Returns nil unless `network` has its latencies from a column of this file.
    private func columnInUse(in network: NetworkModel) -> GraphMetadata.LinkAttribute? {
        guard let latencies = network.linkLatencies, latencies.file == file,
            case .arcs = latencies.basis
        else { return nil }
        return column(named: latencies.name)
    }

    /// Returns the result of each check that applies; nil for a check that finds nothing.
    private func remarks(on network: NetworkModel) -> [String?] {
        guard let latencies = network.linkLatencies else { return [unusedColumn(in: network)] }
        // The latencies can stay when the topology changes, so they may be from another file.
        guard latencies.file == file else { return [] }

        switch latencies.basis {
        case .places:
            return [nodesWithoutLocation()]
        case .arcs(let arcs):
            return [
                linksWithoutValue(among: arcs, columnName: latencies.name, in: network),
                Self.roundTripTakenAsOneWay(latencies),
                lengthTakenAsTime(columnName: latencies.name),
            ]
        }
    }

    // MARK: Latencies in use

    /// Returns a remark such as `2 nodes have no location; each is placed amid its neighbours`.
    private func nodesWithoutLocation() -> String? {
        let count = metadata.locations.count { $0 == nil }
        guard count > 0 else { return nil }

        let subject = count.groupedWithNoun("node has", plural: "nodes have")
        return "\(subject) no location; each is placed amid its neighbours"
    }

    /// Returns a remark such as
    /// `2 links have no 'ms'; each takes the fastest path over the others, or else 100 ms`.
    private func linksWithoutValue(
        among arcsByNode: [[LinkLatencies.Arc]], columnName: String, in network: NetworkModel
    ) -> String? {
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
        return "\(subject) no \(columnName.quotedExcerpt); each takes the fastest path over the "
            + "others, or else \(network.latency.mean.spaced)"
    }

    /// Returns a remark if a heading such as `rtt` or `ping_ms` suggests round-trip times, unless
    /// `--round-trip` is given.
    private static func roundTripTakenAsOneWay(_ latencies: LinkLatencies) -> String? {
        let columnName = latencies.name
        guard heading(columnName, hasAnyOf: ["rtt", "ping", "round"]), !latencies.isRoundTrip
        else { return nil }
        return "\(columnName.quotedExcerpt) is taken as one way; '--round-trip' halves it"
    }

    /// Returns a remark if a heading such as `length` suggests distances, unless its column has a
    /// unit.
    private func lengthTakenAsTime(columnName: String) -> String? {
        guard Self.heading(columnName, hasAnyOf: ["distance", "dist", "length"]),
            LatencyUnit.microseconds(perUnitInHeading: columnName) == nil,
            column(named: columnName)?.unit == nil
        else { return nil }
        return "\(columnName.quotedExcerpt) is taken as milliseconds; for kilometres, end the name "
            + "in '_km'"
    }

    private static func heading(_ heading: String, hasAnyOf hints: [String]) -> Bool {
        LatencyUnit.words(inHeading: heading).contains(where: hints.contains)
    }

    // MARK: Latencies not in use

    /// Returns a remark if a column seems to hold latencies, unless `--latency-map` supplies them:
    /// `the numbers in the column 'ms' are ignored, and every link takes 100 ms; …`.
    private func unusedColumn(in network: NetworkModel) -> String? {
        guard network.latencyMap == nil, let name = likelyLatencyColumn?.name else { return nil }
        return "the numbers in the column \(name.quotedExcerpt) are ignored, and every link takes "
            + "\(network.latency.mean.spaced); '--link-latency \(name.shellQuoted)' uses them "
            + "as latencies"
    }

    /// The column that probably holds latencies: one with a heading such as `delay_us`, or else a
    /// weight that varies.
    private var likelyLatencyColumn: GraphMetadata.LinkAttribute? {
        let hints = ["latency", "latencies", "latenz", "delay", "rtt", "ping", "lag", "ms", "km"]
        let columns = metadata.linkAttributes
        return columns.first { Self.heading($0.name, hasAnyOf: hints) }
            ?? columns.first(where: Self.isVaryingWeight)
    }

    /// Returns true for a column such as `weight`, whose values differ and can all be latencies.
    private static func isVaryingWeight(_ column: GraphMetadata.LinkAttribute) -> Bool {
        // Without a header, a column is named by its number, so the 20 in `a b 20` is in `3`.
        let weightNames = ["3", "weight", "cost", "time", "distance"]
        guard weightNames.contains(column.name.lowercased()) else { return false }

        let varies = column.values.contains { $0.text != column.values[0].text }
        guard varies else { return false }

        return column.values.allSatisfy { value in
            let latency = number(in: value.text[...], scale: LatencyUnit.defaultScale)
            return latency != nil
        }
    }
}
