import Charts
import Files
import Text

/// The export of the dashboard's messages as a sequence diagram: an SVG picture, or text for the
/// diagram tool Mermaid.
///
/// Mermaid limits the length of a text, so its file may have fewer messages than the picture.
///
/// An export overwrites an existing file only if that is empty, is one of `ownFiles`, or looks like
/// an earlier export.
struct DiagramExport {
    let diagram: SequenceDiagram
    /// True to keep the newest messages if not all fit in a Mermaid file; false for the oldest.
    var keepsNewest = false
    /// The files that earlier exports wrote, as they were when written.
    var ownFiles: Set<FileVersion> = []

    static let maxMessages = 400
    static let mermaidSuffix = ".mmd"
    private static let suffixes = [".svg", mermaidSuffix]
    /// The highest number in a name that the export chooses by itself.
    private static let maxFileNumber = 999

    /// Writes the file at `path`, as a picture or for Mermaid according to its extension. If `path`
    /// is nil, it writes both, under the first free names.
    func write(to path: String?) -> Exports.Receipt {
        guard let path else { return writeUnderFreeNames() }
        guard Self.suffixes.contains(where: path.hasSuffix) else {
            return Exports.Receipt(notice: "'\(path)' must end in .svg, or in .mmd for Mermaid")
        }
        return writeFiles(at: [path])
    }

    /// Writes the first pair of files, such as `messages-1.svg` and `messages-1.mmd`, of which
    /// neither exists.
    private func writeUnderFreeNames() -> Exports.Receipt {
        for number in 1...Self.maxFileNumber {
            let paths = Self.suffixes.map { "messages-\(number)\($0)" }
            if !paths.contains(where: { LineFile.exists(at: $0) }) { return writeFiles(at: paths) }
        }
        return Exports.Receipt(
            notice: "messages-1 to messages-\(Self.maxFileNumber) exist already: give a name")
    }

    private func writeFiles(at paths: [String]) -> Exports.Receipt {
        let mermaidDiagram = diagram.fittingMermaid(keepsNewest: keepsNewest)
        for path in paths {
            let isSVG = path.hasSuffix(".svg")
            do throws(SystemFailure) {
                var file = try AtomicFile(
                    path: path, mayReplaceKinds: [isSVG ? Self.svgFileKind : Self.mermaidFileKind],
                    orFiles: ownFiles)
                try file.write((isSVG ? diagram.svg : mermaidDiagram.mermaid) + "\n")
                try file.finish()
            } catch {
                return Exports.Receipt(notice: "'\(path)' cannot be written: \(error)")
            }
        }

        let notice = notice(ofWriting: paths, mermaidCount: mermaidDiagram.records.count)
        return Exports.Receipt(notice: notice, files: paths)
    }

    /// Returns the notice that `paths` were written. `mermaidCount` messages fit in a Mermaid file.
    private func notice(ofWriting paths: [String], mermaidCount: Int) -> String {
        let omittedCount = diagram.records.count - mermaidCount
        let isShortened = omittedCount > 0 && paths.contains { $0.hasSuffix(Self.mermaidSuffix) }

        // If both files were written, the count is that of the picture, which has all messages.
        let wroteOnlyShortenedFile = isShortened && paths.count == 1
        let count = wroteOnlyShortenedFile ? mermaidCount : diagram.records.count
        let written =
            "wrote \(paths.joined(separator: " and ")) with \(count.groupedWithNoun("message"))"
        guard isShortened else { return written }

        let limit = SequenceDiagram.maxMermaidLength.grouped
        let omitted = "the \(keepsNewest ? "oldest" : "newest") \(omittedCount)"
        return "\(written); Mermaid's limit of \(limit) characters leaves out \(omitted)"
    }

    // MARK: Recognizing earlier exports

    static let svgFileKind = FileKind(prefix: SequenceDiagram.svgStart)
    /// The pattern of exported Mermaid files: two fixed lines, followed only by lines of the forms
    /// that we write. `#58;` is Mermaid's escape for a colon.
    ///
    ///     sequenceDiagram
    ///         title Messages#58; value 12
    ///         participant p0 as n0
    static let mermaidFileKind = FileKind(prefix: "sequenceDiagram\n    title Messages#58; ") {
        text in
        let participant = #/ {4}participant p\d+ as /#
        let timedNote = #/ {4}Note over p0(,p\d+)?: \d/#
        let timedMessage = #/ {4}p\d+\S+p\d+: [\d:.]+ s /#

        let linesAfterTitle = text.split(separator: "\n").dropFirst(2)
        return linesAfterTitle.allSatisfy { line in
            line.prefixMatch(of: participant) != nil || line.prefixMatch(of: timedNote) != nil
                || line.prefixMatch(of: timedMessage) != nil
        }
    }
}
