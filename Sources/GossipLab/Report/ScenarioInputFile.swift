import Engine
import Formats

/// A file from which a scenario was made: a protocol file, a graph, a latency map, or the latencies
/// that a graph's file gives its links.
///
/// If the user edits `p.py` between two batches of runs, the stored runs have two *versions* of the
/// file under one name. A report then gives each version its own rows, and prints a caution.
struct ScenarioInputFile {
    /// The option that names the file, without `--`.
    let option: String
    let name: String
    /// The contents, or a stand-in for them, by which versions are compared within this process.
    let contents: AnyHashable
    /// Returns a hash of the contents for the report to show, which is the same on every machine.
    /// It is computed on demand, because it may be slow.
    let hash: () -> String

    /// The name of the column that tells the versions apart, such as `protocol-hash`.
    var hashColumnName: String { "\(option)-hash" }
}

extension Scenario {
    var inputFiles: [ScenarioInputFile] {
        var files: [ScenarioInputFile] = []
        if let protocolFile {
            files.append(
                ScenarioInputFile(
                    option: "protocol", name: protocolFile.path, contents: protocolFile.hash,
                    hash: { protocolFile.hash }))
        }
        if let given = topology.givenGraph {
            files.append(
                ScenarioInputFile(
                    option: "topology", name: given.name, contents: given.graph,
                    hash: { topology.base.text.shortHash }))
        }
        if let map = network.latencyMap {
            files.append(
                ScenarioInputFile(
                    option: "latency-map", name: map.name, contents: map,
                    hash: { "\(map)".shortHash }))
        }
        if let latencies = network.linkLatencies {
            // These latencies are a column of the graph's file, with a name like `ms in links.csv`.
            let name = "\(text(of: "link-latency")) in \(topology.name)"
            files.append(
                ScenarioInputFile(
                    option: "link-latency", name: name, contents: latencies,
                    hash: { latencies.text.shortHash }))
        }
        return files
    }
}

extension Sequence<Scenario> {
    /// The files whose contents differ between the scenarios, each with its number of versions.
    var filesWithSeveralVersions: [(file: ScenarioInputFile, versionCount: Int)] {
        let groups = flatMap(\.inputFiles).grouped { "\($0.option) \($0.name)" }
        return groups.compactMap { _, files in
            let versionCount = Set(files.map(\.contents)).count
            return versionCount > 1 ? (files[0], versionCount) : nil
        }
    }
}
