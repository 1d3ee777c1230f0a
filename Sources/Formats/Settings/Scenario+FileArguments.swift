package import Engine

/// The arguments for the files of a scenario: its graph, and its latencies.
///
/// An argument is the name of a file if that gives the same scenario again, and otherwise carries
/// the contents. A stored run does not know what its files say today, so they are read once more.
extension Scenario {
    /// Returns the value of a setting that may refer to a file; nil for other settings.
    package func fileArgument(of name: String) -> String? {
        switch name {
        case Setting.topology.name: topologyInFile == nil ? topology.text : topology.name
        case Setting.linkLatency.name: linkLatencyArgument
        case Setting.latencyMap.name: latencyMapArgument
        default: nil
        }
    }

    /// The settings whose default depends on a file, so that a command must always state them.
    package var namesOfDefaultsFromFiles: Set<String> {
        guard !network.hasSingleMeanLatency else {
            let columns = topologyInFile.flatMap(LinkLatencyReader.init)?.latencyColumns ?? []
            return columns.isEmpty ? [] : ["latency"]
        }

        var reread = self
        reread.topology = topologyInFile ?? topology
        reread.network.latencyMap = latencyMapInFile ?? network.latencyMap
        let isPlain = [.absent, .oneWay].contains(reread.roundTripEvidence)
        return isPlain ? ["network"] : ["network", "round-trip"]
    }

    /// The topology with the facts about its file; nil unless that file gives this graph.
    private var topologyInFile: ClusterTopology? {
        guard let given = topology.givenGraph, !InlineFile.isNeeded(for: given.name) else {
            return nil
        }
        if topology.metadata.format != nil { return topology }

        let reread = try? ClusterTopology.read(topology.name)
        return reread == topology ? reread : nil
    }

    /// The latency map with the facts about its file; nil unless that file gives these latencies.
    private var latencyMapInFile: LatencyMap? {
        guard let map = network.latencyMap, !InlineFile.isNeeded(for: map.name) else { return nil }
        if map.roundTripEvidence != nil { return map }

        guard let whole = try? LatencyMapParser.readMap(fromFileAt: map.name),
            whole.groups == map.groups
        else { return nil }
        let reread = whole.nodeCount > 0 ? whole : whole.divided(among: nodeCount)
        return reread.description == map.description ? reread : nil
    }

    /// The value of `--link-latency`: a column such as `latency_ms`, or the latencies themselves.
    private var linkLatencyArgument: String? {
        guard let latencies = network.linkLatencies else { return nil }

        if let reader = topologyInFile.flatMap(LinkLatencyReader.init),
            reader.file == latencies.file,
            topology.metadata.format != nil
                || (try? reader.latencies(latencies.name))?.basis == latencies.basis
        {
            return latencies.name
        }
        return InlineFile(name: latencies.name, contents: latencies.text).argument
    }

    private var latencyMapArgument: String? {
        guard let map = network.latencyMap else { return nil }
        if latencyMapInFile != nil { return map.name }
        return InlineFile(name: map.name, contents: "\(map)").argument
    }
}
