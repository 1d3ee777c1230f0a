import Charts
import Files
import Text

/// The sequence diagram as files.
struct DiagramExport {
    let diagram: SequenceDiagram
    /// The files that this session wrote, which may be replaced unless they have changed since.
    var ownFiles: Set<FileVersion> = []

    /// The extension of a Mermaid file.
    static let mermaidSuffix = ".mmd"

    static let picture = FileKind(start: SequenceDiagram.svgStart)
    /// Exported Mermaid files: our title, followed only by lines of the forms that we write.
    static let mermaid = FileKind(start: "sequenceDiagram\n    title Messages#58; ") {
        let line = /\ {4}(participant p\d+ as |Note over p0(,p\d+)?: \d|p\d+\S+p\d+: [\d:.]+ s )/
        return $0.split(separator: "\n").dropFirst(2).allSatisfy { $0.prefixMatch(of: line) != nil }
    }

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
            do throws(SystemFailure) {
                var file = try AtomicFile(
                    path: path, inPlaceOf: [isSVG ? Self.picture : Self.mermaid], or: ownFiles)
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
