import Drawing
import Engine
import Files
import Formats

/// The dashboard's `:save`: it writes the topology as a DOT or JSON file that `--topology` reads,
/// with the positions that the nodes have on the map.
struct TopologyExport {
    let snapshot: ClusterSnapshot
    /// The files that this session saved. Only they are replaced, unless they have changed since.
    let ownFiles: Set<FileVersion>

    /// Returns true if the name ends like that of a DOT file.
    private static func isDOT(_ path: String) -> Bool {
        path.hasSuffix(".dot") || path.hasSuffix(".gv")
    }

    /// Writes DOT or JSON, depending on the extension of `path`. If `path` is nil, it writes DOT to
    /// the first free name, such as `topology-1.dot`.
    func write(to path: String?) -> Exports.Receipt {
        let names = (1...999).lazy.map { "topology-\($0).dot" }
        guard let path = path ?? names.first(where: { !LineFile.exists(at: $0) }) else {
            return Exports.Receipt(
                notice: "topology-1 to topology-999 exist already: use :save with a name")
        }

        guard Self.isDOT(path) || path.hasSuffix(".json") else {
            return Exports.Receipt(notice: "'\(path)' must end in .dot, .gv or .json")
        }
        if let existing = FileVersion(path: path), !ownFiles.contains(existing) {
            return Exports.Receipt(
                notice: "'\(path)' exists already: delete it, or choose another name")
        }
        guard !snapshot.hasImplicitLinks else {
            return Exports.Receipt(notice: "this complete graph has too many links for a file")
        }

        var graph = snapshot.overlay.placedGraph(nodeCount: snapshot.neighbors.count)
        // Real nodes may have names of their own.
        if graph.names.isEmpty { graph.names = snapshot.names.list }

        do throws(SystemFailure) {
            var file = try AtomicFile(path: path, inPlaceOf: [], or: ownFiles)
            try file.write(Self.isDOT(path) ? graph.dotText : graph.jsonText)
            try file.finish()
        } catch {
            return Exports.Receipt(notice: "'\(path)' cannot be written: \(error)")
        }
        return Exports.Receipt(
            notice: "wrote \(path); --topology \(path.shellWord) opens it again", files: [path])
    }
}
