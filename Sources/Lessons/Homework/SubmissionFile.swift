import ArgumentParser
import Files
import JSON
package import Lessons
import Text

/// The answers of a class: a table from a form or a spreadsheet, a list, a chat log or e-mails.
///
/// A student's *solution* of a puzzle is a list of *moves*, such as `link n0 n6`.
///
/// Exports differ too much for a fixed list of formats. The file is therefore read heuristically,
/// and doubts become `warnings`. The first reader that accepts the text is used:
///
/// 1. `MailMessage`, for saved e-mails;
/// 2. `SubmissionTable`, for rows such as `Ada,a@x.org,link n0 n6` below a header;
/// 3. `SubmissionListParser`, for lines such as `Ada: link n0 n6`, and for all other text.
///
/// This is the entry to the module `Homework`. A `Lesson` and the path of a file or a folder go in,
/// and `Submission`s come out. The module only finds the solutions: `GradeTable`, in `GossipLab`,
/// has them graded. Read `Submission.swift` next, and then `SolutionScanner.swift`.
package struct SubmissionFile: Sendable {
    /// The columns that the teacher has chosen, each by its heading or its number.
    package struct Columns: Sendable {
        let nameColumns: [String]
        let idColumn: String?

        package init(names: [String] = [], id: String? = nil) {
            nameColumns = names
            idColumn = id
        }

        var isEmpty: Bool { nameColumns.isEmpty && idColumn == nil }
    }

    /// The rows to grade. Some lines get none, such as comments, the header of a table and the rows
    /// above it, and the lines of a message that have no solution.
    package internal(set) var submissions: [Submission] = []
    /// A sentence that names the columns that were read; nil unless the file is a table.
    package internal(set) var columnSummary: String?
    /// True for a table in which neither the teacher nor a heading identifies the names.
    package internal(set) var isNameGuessed = false
    /// Sentences about lines that could also be read in another way.
    package internal(set) var warnings: [String] = []

    init() {}

    /// Reads the solutions of the puzzles of `lesson` in the file or the folder at `path`.
    ///
    /// Throws if the file cannot be read, has another format, or lacks a chosen column.
    package init(path: String, for lesson: Lesson, columns: Columns = Columns()) throws {
        let isStandardInput = path == "-"
        guard !isStandardInput, Folder.exists(path) else {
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
        let isJSON = (try? JSONValue(parsing: Array(text.utf8)[...])) != nil
        guard !isJSON else {
            throw ValidationError("it is JSON: export the answers as CSV, or as plain text")
        }

        let scanner = SolutionScanner(for: lesson)
        // Only a table has columns that the teacher can choose.
        let isTableRequired = !columns.isEmpty
        if !isTableRequired, let mails = Self(mails: text, scanner: scanner) {
            self = mails
        } else if let table = SubmissionTable(text, scanner: scanner, isRequired: isTableRequired) {
            self = try table.makeSubmissionFile(with: columns)
        } else if !isTableRequired {
            self = SubmissionListParser(text, scanner: scanner).file
        } else {
            throw ValidationError("it is no table with solutions, so it has no columns to choose")
        }

        let nameless = submissions.filter { $0.student.isEmpty && $0.id.isEmpty && !$0.isRemark }
        for line in Set(nameless.map(\.line)).sorted() { warn(line, "has no name") }
    }

    // MARK: E-mails

    /// Reads saved e-mails; nil if `text` has none. The line number of a solution is that at which
    /// its message begins.
    init?(mails text: String, scanner: SolutionScanner) {
        let lines = text.lines
        let messages = MailMessage.all(in: lines)
        guard let firstMessage = messages.first else { return nil }

        // The text above the first message counts only if it has a solution.
        let prefaceText = lines[..<(firstMessage.line - 1)].joined(separator: "\n")
        let preface = SubmissionListParser(prefaceText, scanner: scanner).file
        self = preface.submissions.contains { $0.solution != nil } ? preface : Self()

        for message in messages {
            let contents = Self(message, scanner: scanner)
            submissions += contents.submissions
            warnings += contents.warnings
        }
    }

    /// Reads the text of one e-mail as the work of its sender.
    private init(_ message: MailMessage, scanner: SolutionScanner) {
        let (name, address) = message.sender.nameAndAddress
        // The parser takes the author as a submission that has no solution yet.
        let author = Submission(
            line: message.line, student: name.terminalEscaped, id: address.terminalEscaped)
        let parser = SubmissionListParser(
            message.text, scanner: scanner, author: author, line: message.line)
        self = parser.file

        // The solution may be in an attachment that could not be read.
        guard let unreadType = message.unreadTypes.first else { return }
        let attachment = "an attachment, \(unreadType.excerpt), that is not plain text"
        warn(message.line, "begins a message with \(attachment)")

        // If the sender has no solution, give the attachment as the reason.
        if let index = submissions.firstIndex(where: { $0.solution == nil && $0.id == author.id }) {
            submissions[index].readFailure = "the message has \(attachment)"
        }
    }

    // MARK: Warnings

    /// Adds a warning such as `Line 2 has no name.`, whose `predicate` is `has no name`.
    mutating func warn(_ line: Int, _ predicate: String) {
        warnings.append("Line \(line) \(predicate).")
    }

    /// Warns that `solution` was taken from a sentence, such as `my answer is link n0 n6`.
    mutating func warn(_ line: Int, ofSentenceWith solution: Submission.Solution) {
        let moves = solution.moves ?? ""
        warn(line, "is graded as \(moves.excerpt), which is part of a sentence")
    }
}
