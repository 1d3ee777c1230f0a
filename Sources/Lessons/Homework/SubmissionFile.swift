import ArgumentParser
import Files
import Formats
import JSON
package import Lessons
import Text

/// The answers of a class: a table from a form or a spreadsheet, a list, a chat log or e-mails.
///
/// Exports differ too much for a fixed list of formats. The file is therefore read heuristically,
/// and doubts become `warnings`.
package struct SubmissionFile: Sendable {
    /// The columns that the teacher has chosen, each by its heading or its number.
    package struct Columns: Sendable {
        let nameColumns: [String]
        let idColumn: String?

        package init(names: [String] = [], id: String? = nil) {
            (self.nameColumns, self.idColumn) = (names, id)
        }

        var isEmpty: Bool { nameColumns.isEmpty && idColumn == nil }
    }

    /// Only blank lines, comments, headers and the other lines of a message are left out.
    package internal(set) var submissions: [Submission] = []
    /// A sentence that names the columns that were read; nil unless the file is a table.
    package internal(set) var columnSummary: String?
    /// True if no heading says which column has the names.
    package internal(set) var isNameGuessed = false
    /// Sentences about lines that could also be read in another way.
    package internal(set) var warnings: [String] = []

    init() {}

    /// Reads the solutions of the puzzles of `lesson` in the file or the folder at `path`.
    ///
    /// Throws if the file cannot be read, has another format, or lacks a chosen column.
    package init(path: String, for lesson: Lesson, columns: Columns = Columns()) throws {
        guard path != "-", Folder.exists(path) else {
            try self.init(TextFile(path: path).text, for: lesson, columns: columns)
            return
        }
        guard columns.isEmpty else {
            throw ValidationError("it is a folder, so it has no columns to choose")
        }
        self.init(folder: path, for: lesson)
    }

    /// Reads the solutions of the puzzles of `lesson` in `text`.
    ///
    /// Throws a `ValidationError` if the text has another format, or lacks a chosen column.
    init(_ text: String, for lesson: Lesson, columns: Columns = Columns()) throws {
        guard !text.isBinaryOrRichText else {
            throw ValidationError("it is a document or a picture: save it as CSV, or as plain text")
        }
        guard (try? JSONValue(parsing: Array(text.utf8)[...])) == nil else {
            throw ValidationError("it is JSON: export the answers as CSV, or as plain text")
        }
        let scanner = SolutionScanner(for: lesson)
        if columns.isEmpty, let mails = Self(mails: text, scanner: scanner) {
            self = mails
        } else if let table = SubmissionTable(text, scanner: scanner, isRequired: !columns.isEmpty)
        {
            self = try table.makeSubmissionFile(with: columns)
        } else if columns.isEmpty {
            self = SubmissionListParser(text, scanner: scanner).file
        } else {
            throw ValidationError("it is no table with solutions, so it has no columns to choose")
        }
        let nameless = submissions.filter { $0.student.isEmpty && $0.id.isEmpty && !$0.isRemark }
        for line in Set(nameless.map(\.line)).sorted() { warn(line, "has no name") }
    }

    /// Reads saved e-mails; nil if `text` has none. A solution has the first line of its message.
    init?(mails text: String, scanner: SolutionScanner) {
        let lines = text.lines
        let messages = MailMessage.all(in: lines)
        guard let first = messages.first else { return nil }
        let preface = SubmissionListParser(
            lines[..<(first.line - 1)].joined(separator: "\n"), scanner: scanner)
        self = preface.file.submissions.contains { $0.solution != nil } ? preface.file : Self()
        for message in messages {
            let (name, address) = message.sender.nameAndAddress
            let author = Submission(
                line: message.line, student: name.terminalEscaped, id: address.terminalEscaped)
            var own = SubmissionListParser(
                message.text, scanner: scanner, author: author, line: message.line
            ).file
            if let type = message.unreadTypes.first {
                let failure = "an attachment, \(type.excerpt), that is not plain text"
                own.warn(message.line, "begins a message with \(failure)")
                if let index = own.submissions.firstIndex(where: {
                    $0.solution == nil && $0.id == author.id
                }) {
                    own.submissions[index].readFailure = "the message has \(failure)"
                }
            }
            submissions += own.submissions
            warnings += own.warnings
        }
    }

    mutating func warn(_ line: Int, _ predicate: String) {
        warnings.append("Line \(line) \(predicate).")
    }

    mutating func warn(_ line: Int, ofSentenceWith solution: Submission.Solution) {
        warn(line, "is graded as \((solution.moves ?? "").excerpt), which is part of a sentence")
    }
}

extension String {

    /// True for the contents of a binary file, a PDF or rich text.
    var isBinaryOrRichText: Bool {
        ["%PDF", "{\\rtf", "PK\u{3}"].contains { utf8.starts(with: $0.utf8) }
            || utf8.prefix(16).contains(0)
    }

    /// The text without the HTML of a mail, a chat program or a learning platform. Blocks become
    /// lines, and a quotation begins with `>`.
    var withoutHTML: String {
        guard utf8.contains(where: "<&".utf8.contains) else { return self }
        var depth = 0
        let text = replacing(#/<(/?)([A-Za-z][\w:]{0,9})(?:\s[^<>]{0,1000})?/?>|\n/#) { tag in
            let name = tag.2?.lowercased() ?? "br"
            if Self.inlineTags.contains(name) { return "" }
            guard Self.blockTags.contains(name) else { return String(tag.0) }
            if name == "blockquote" { depth = max(0, depth + (tag.1 == "/" ? -1 : 1)) }
            return depth > 0 ? "\n> " : "\n"
        }
        return text.decodingCharacterReferences
    }

    private static let inlineTags: Set = [
        "span", "code", "strong", "em", "font", "a", "b", "i", "u", "tt", "o:p", "wbr",
    ]
    private static let blockTags: Set = [
        "p", "br", "div", "li", "pre", "ul", "ol", "blockquote", "html", "head", "title", "meta",
        "body", "h1", "h2", "h3", "h4",
    ]
}
