import Charts
import Files
import Text

/// The export of the dashboard's messages as a sequence diagram: an SVG picture, or text for the
/// diagram tool Mermaid.
///
/// Mermaid limits the length of a text, so its file may have fewer messages than the picture.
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

    /// The pattern by which exported pictures are recognized, so that they may be replaced.
    static let picture = FileKind(start: SequenceDiagram.svgStart)
    /// The pattern of exported Mermaid files: our title, followed only by lines of the forms that
    /// we write, which are participants, notes, and messages with their times.
    ///
    ///     sequenceDiagram
    ///         title Messages#58; all
    ///         participant p0 as n0
    static let mermaid = FileKind(start: "sequenceDiagram\n    title Messages#58; ") {
        let line = /\ {4}(participant p\d+ as |Note over p0(,p\d+)?: \d|p\d+\S+p\d+: [\d:.]+ s )/
        return $0.split(separator: "\n").dropFirst(2).allSatisfy { $0.prefixMatch(of: line) != nil }
    }

    private static let suffixes = [".svg", mermaidSuffix]

    /// Writes the file at `path`, whose name decides its kind, or both kinds to the first free
    /// names if it is nil.
    func write(to path: String?) -> Exports.Receipt {
        let paths: [String]
        if let path {
            guard Self.suffixes.contains(where: path.hasSuffix) else {
                return Exports.Receipt(notice: "'\(path)' must end in .svg, or in .mmd for Mermaid")
            }
            paths = [path]
        } else if let free = Self.firstFreePaths() {
            paths = free
        } else {
            return Exports.Receipt(notice: "messages-1 to messages-999 exist already: give a name")
        }

        let mermaidPart = diagram.fittingMermaid(keepsNewest: keepsNewest)
        for path in paths {
            let isSVG = path.hasSuffix(".svg")
            do throws(SystemFailure) {
                var file = try AtomicFile(
                    path: path, inPlaceOf: [isSVG ? Self.picture : Self.mermaid], or: ownFiles)
                try file.write((isSVG ? diagram.svg : mermaidPart.mermaid) + "\n")
                try file.finish()
            } catch {
                return Exports.Receipt(notice: "'\(path)' cannot be written: \(error)")
            }
        }

        let notice = notice(ofWriting: paths, mermaidCount: mermaidPart.records.count)
        return Exports.Receipt(notice: notice, files: paths)
    }

    /// Returns the first pair of names, such as `messages-1.svg` and `messages-1.mmd`, of which
    /// neither exists.
    private static func firstFreePaths() -> [String]? {
        for number in 1...999 {
            let paths = suffixes.map { "messages-\(number)\($0)" }
            if !paths.contains(where: { LineFile.exists(at: $0) }) { return paths }
        }
        return nil
    }

    /// Returns the notice that `paths` were written. `mermaidCount` messages fit in a Mermaid file.
    private func notice(ofWriting paths: [String], mermaidCount: Int) -> String {
        let omittedCount = diagram.records.count - mermaidCount
        let isShortened = omittedCount > 0 && paths.contains { $0.hasSuffix(Self.mermaidSuffix) }

        // If both files were written, the count is that of the picture, which has all messages.
        let count = isShortened && paths.count == 1 ? mermaidCount : diagram.records.count
        let written = "wrote \(paths.joined(separator: " and ")) with \(count.grouped("message"))"
        guard isShortened else { return written }

        let limit = SequenceDiagram.maxMermaidLength.grouped
        let omitted = "the \(keepsNewest ? "oldest" : "newest") \(omittedCount)"
        return "\(written); Mermaid's limit of \(limit) characters leaves out \(omitted)"
    }
}
