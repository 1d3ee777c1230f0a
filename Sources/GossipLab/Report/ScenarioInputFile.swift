import Engine
import Formats

/// A file from which a scenario was made. Stored runs may have several versions under one name.
///
/// A report gives each version of a protocol file, a graph or a latency map its own rows, and
/// prints a caution.
struct ScenarioInputFile {
    /// The option that names the file, without `--`.
    let option: String
    let name: String
    /// A value that is equal only for the same version.
    let contents: AnyHashable
    /// Returns a hash of the contents that is the same on every machine. That may be slow.
    let hash: () -> String

    /// The name of the column that tells the versions apart.
    var hashColumnName: String { "\(option)-hash" }
}

extension Scenario {
    /// The files with the scenario's protocol, topology and latencies.
    var inputFiles: [ScenarioInputFile] {
        let code = protocolFile.map { file in
            ScenarioInputFile(option: "protocol", name: file.path, contents: file.hash) {
                file.hash
            }
        }
        let topology = overlay.givenGraph.map { graph, name in
            ScenarioInputFile(option: "topology", name: name, contents: graph) {
                overlay.base.text.shortHash
            }
        }
        let map = network.latencyMap.map { map in
            ScenarioInputFile(option: "latency-map", name: map.name, contents: map) {
                "\(map)".shortHash
            }
        }
        let links = network.linkLatencies.map { latencies in
            let name = "\(text(of: "link-latency")) in \(overlay.name)"
            return ScenarioInputFile(option: "link-latency", name: name, contents: latencies) {
                latencies.text.shortHash
            }
        }
        return [code, topology, map, links].compactMap(\.self)
    }
}

extension Sequence<Scenario> {
    /// The files of which there are several versions, with their numbers.
    var filesWithSeveralVersions: [(file: ScenarioInputFile, versionCount: Int)] {
        flatMap(\.inputFiles).grouped { "\($0.option) \($0.name)" }
            .map { ($1[0], Set($1.map(\.contents)).count) }.filter { $0.1 > 1 }
    }
}
