import Charts
import Files
import Text

/// The sequence diagram as files.
struct DiagramExport {
    let diagram: SequenceDiagram
    /// Files written earlier, which may be overwritten with any content.
    var ownFiles: Set<String> = []

    /// The extension of a Mermaid file.
    static let mermaidSuffix = ".mmd"

    /// Writes the file at `path`, whose name decides its kind, or both kinds to the first free
    /// names if it is nil.
    func write(to path: String?) -> Exports.Receipt {
        let suffixes = [".svg", Self.mermaidSuffix]
        if let path, !suffixes.contains(where: path.hasSuffix) {
            return Exports.Receipt(notice: "'\(path)' must end in .svg, or in .mmd for Mermaid")
        }
        let free = (1...999).lazy.map { number in suffixes.map { "messages-\(number)\($0)" } }
            .first { !$0.contains { LineFile.exists(at: $0) } }
        guard let paths = path.map({ [$0] }) ?? free else {
            return Exports.Receipt(notice: "messages-1 to messages-999 exist already: give a name")
        }
        for path in paths {
            let isSVG = path.hasSuffix(".svg")
            let start = isSVG ? SequenceDiagram.svgStart : SequenceDiagram.mermaidStart
            do throws(SystemFailure) {
                var file = try AtomicFile(
                    path: path, inPlaceOf: [ownFiles.contains(path) ? "" : start])
                try file.write((isSVG ? diagram.svg : diagram.mermaid) + "\n")
                try file.finish()
            } catch {
                return Exports.Receipt(notice: "'\(path)' cannot be written: \(error)")
            }
        }
        let count = diagram.records.count.grouped("message")
        return Exports.Receipt(
            notice: "wrote \(paths.joined(separator: " and ")) with \(count)", files: paths)
    }
}
