import Drawing
import Engine
import Files
import Formats

/// The dashboard's `:save`: it writes the topology as a DOT or JSON file that `--topology` reads,
/// with the positions that the nodes have on the map.
struct TopologyExport {
    let snapshot: ClusterSnapshot
    /// The files that `:save` has written since the dashboard started, as they were then. An
    /// existing file is overwritten only if it is among them, and has not changed since.
    let ownFiles: Set<FileVersion>

    /// The highest number in a name that `:save` chooses by itself.
    private static let maxFileNumber = 999

    /// Writes DOT or JSON, depending on the extension of `path`. If `path` is nil, it writes DOT to
    /// the first free name, such as `topology-1.dot`.
    func write(to path: String?) -> Exports.Receipt {
        guard let path = path ?? Self.firstFreePath() else {
            let names = "topology-1 to topology-\(Self.maxFileNumber)"
            return Exports.Receipt(notice: "\(names) exist already: use :save with a name")
        }

        guard Self.isDOT(path) || path.hasSuffix(".json") else {
            return Exports.Receipt(notice: "'\(path)' must end in .dot, .gv or .json")
        }
        if let existing = FileVersion(path: path), !ownFiles.contains(existing) {
            return Exports.Receipt(
                notice: "'\(path)' exists already: delete it, or choose another name")
        }
        // The links of a very large complete graph are implicit: they are not stored as lists.
        guard !snapshot.hasImplicitLinks else {
            return Exports.Receipt(notice: "this complete graph has too many links for a file")
        }

        let nodeCount = snapshot.neighbors.count
        var graph = snapshot.topology.placedGraph(nodeCount: nodeCount)
        // If the topology does not name its nodes, use the names in the run. Real nodes may run
        // under other names than n0, n1 and so on.
        if graph.names.isEmpty { graph.names = snapshot.names.list }

        do throws(SystemFailure) {
            try save(Self.isDOT(path) ? graph.dotText : graph.jsonText, at: path)
        } catch {
            return Exports.Receipt(notice: "'\(path)' cannot be written: \(error)")
        }
        return Exports.Receipt(notice: "wrote the topology to \(path)", files: [path])
    }

    /// Writes `text` to a file that appears at `path` only when it is complete.
    private func save(_ text: String, at path: String) throws(SystemFailure) {
        // The list of kinds is empty: being a DOT or JSON file is not enough to be overwritten.
        var file = try AtomicFile(path: path, mayReplaceKinds: [], orFiles: ownFiles)
        try file.write(text)
        try file.finish()
    }

    private static func isDOT(_ path: String) -> Bool {
        path.hasSuffix(".dot") || path.hasSuffix(".gv")
    }

    private static func firstFreePath() -> String? {
        (1...maxFileNumber).lazy.map { "topology-\($0).dot" }.first { !LineFile.exists(at: $0) }
    }
}
