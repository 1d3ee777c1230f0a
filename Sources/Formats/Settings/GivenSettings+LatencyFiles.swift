import ArgumentParser
import Engine
import Text

/// The settings that follow from a file of latencies, and the checks that the options fit the file.
extension GivenSettings {
    /// True if an option says where the latencies come from.
    var namesLatencies: Bool {
        ["latency", Setting.latencyMap.name, Setting.linkLatency.name].contains(where: contains)
    }

    /// Returns `--link-latency` for the column of latencies in the file of `topology`; nil if there
    /// is no such column, or if the latencies have another source. Throws a `ValidationError`.
    func defaultLinkLatencies(of topology: GivenSetting?, over base: Scenario) throws
        -> GivenSetting?
    {
        guard !namesLatencies, let topology, let reader = LinkLatencyReader(topology.topology)
        else { return nil }

        // The choice that was made for `base` stays: a map, a column that this file has too, or
        // any source for the same file, as when its graph is edited.
        if !contains("preset") {
            let keptColumn = base.network.linkLatencies.map { reader.choices.contains($0.name) }
            let isSameFile = base.topology.givenGraph?.name == reader.file
            if base.network.latencyMap != nil || keptColumn == true || isSameFile { return nil }
        }

        guard let latencies = try reader.defaultLatencies() else { return nil }
        return GivenSetting(name: Setting.linkLatency.name, text: latencies.name) {
            $0.useLinkLatencies(latencies)
        }
    }

    /// Throws a `ValidationError` if the file of latencies that `settings` name has more groups
    /// than there may be nodes, or if it is not clear whether it has round-trip times.
    func checkLatencyFiles(of scenario: Scenario, namedBy settings: [String: GivenSetting]) throws {
        let givenMap = contains(Setting.latencyMap.name) ? scenario.network.latencyMap : nil
        if let givenMap { try checkEachGroupHasNode(givenMap, in: scenario) }

        let file = settings[Setting.latencyMap.name] ?? settings[Setting.linkLatency.name]
        guard let file, !file.isFromStoredRun else { return }

        switch (scenario.roundTripEvidence, text(of: Setting.roundTrip.name)) {
        case (.doubtful(let place), nil):
            throw ValidationError(
                "\(place): this line mentions round trips: give '--round-trip' if the file has "
                    + "their times, and otherwise '--no-round-trip'.")
        case (.oneWay, "on"):
            throw ValidationError(
                "'--round-trip' would halve latencies whose heading says that they are one-way: "
                    + "leave it out, or correct the heading.")
        default: break
        }
    }

    private func checkEachGroupHasNode(_ map: LatencyMap, in scenario: Scenario) throws {
        // Applying the map may have overwritten the given count, so that is applied once more.
        var wanted = scenario
        settingsByName["node-count"]?.apply(&wanted)
        let fixedCount = scenario.topology.requiredNodeCount
        let nodeCount = fixedCount ?? wanted.nodeCount
        guard nodeCount < map.groups.count, nodeCount != scenario.nodeCount else { return }

        let advice =
            fixedCount == nil
            ? "give '--node-count \(map.groups.count)' or more" : "choose a larger topology"
        throw ValidationError(
            "'--latency-map \(map.name)' has \(map.groups.count) groups, but the cluster only "
                + "\(nodeCount.groupedWithNoun("node")): \(advice), or remove groups from the file."
        )
    }
}

extension Scenario {
    /// The evidence in the file from which the links' latencies were read.
    var roundTripEvidence: RoundTripEvidence {
        if let map = network.latencyMap { return map.roundTripEvidence ?? .absent }
        guard let latencies = network.linkLatencies else { return .absent }
        return LinkLatencyReader(topology)?.roundTripEvidence(for: latencies) ?? .absent
    }
}
