import Charts
import Files
import Text

/// The sequence diagram as files.
struct DiagramExport {
    let diagram: SequenceDiagram
    /// True if a Mermaid file that cannot hold all messages has the newest, and not the oldest.
    var keepsNewest = false
    /// The files that this session wrote, which may be replaced unless they have changed since.
    var ownFiles: Set<FileVersion> = []

    /// The most messages in an exported diagram.
    static let maxMessages = 400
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
        let part = diagram.fittingMermaid(keepsNewest: keepsNewest)
        for path in paths {
            let isSVG = path.hasSuffix(".svg")
            do throws(SystemFailure) {
                var file = try AtomicFile(
                    path: path, inPlaceOf: [isSVG ? Self.picture : Self.mermaid], or: ownFiles)
                try file.write((isSVG ? diagram.svg : part.mermaid) + "\n")
                try file.finish()
            } catch {
                return Exports.Receipt(notice: "'\(path)' cannot be written: \(error)")
            }
        }
        let isShortened =
            part.records.count < diagram.records.count
            && paths.contains { $0.hasSuffix(Self.mermaidSuffix) }
        let count =
            (paths.count == 1 && isShortened ? part : diagram).records.count.grouped("message")
        let limit =
            "; Mermaid's limit of \(SequenceDiagram.maxMermaidLength.grouped) characters leaves out "
            + "the \(keepsNewest ? "oldest" : "newest") \(diagram.records.count - part.records.count)"
        return Exports.Receipt(
            notice: "wrote \(paths.joined(separator: " and ")) with \(count)"
                + (isShortened ? limit : ""), files: paths)
    }
}
