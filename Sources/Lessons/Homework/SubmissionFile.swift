import ArgumentParser
import Files
import JSON
package import Lessons
import Text

/// The answers of a class: a table from a form or a spreadsheet, a list, a chat log or e-mails.
///
/// Exports differ too much for a fixed list of formats. The file is therefore read heuristically,
/// and a guess is marked with a `Doubt`. The first reader that accepts the text is used:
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
    package private(set) var columnSummary: String?
    /// True for a table in which neither the teacher nor a heading identifies the names.
    package private(set) var isNameGuessed = false
    /// Sentences about text that is not graded, such as the teacher's column.
    package private(set) var notes: [String] = []

    init() {}

    init(withColumns columns: SubmissionColumns) {
        columnSummary = columns.summary
        isNameGuessed = columns.isNameGuessed
    }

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

        // If nobody has a name, the solutions are graded for their own sake.
        let indices = submissions.indices.filter { !submissions[$0].isRemark }
        let nameless = indices.filter {
            submissions[$0].student.isEmpty && submissions[$0].id.isEmpty
        }
        guard nameless.count < indices.count else { return }
        for index in nameless where submissions[index].solution != nil {
            submissions[index].doubt = submissions[index].doubt ?? .noName
        }
    }

    // MARK: E-mails

    /// Reads saved e-mails; nil if `text` has none. The line number of a solution is that at which
    /// its message begins.
    private init?(mails text: String, scanner: SolutionScanner) {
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
            notes += contents.notes
        }
    }

    /// Reads the text of one e-mail as the work of its sender.
    private init(_ message: MailMessage, scanner: SolutionScanner) {
        let (name, address) = message.sender.nameAndAddress
        let author = Submission(
            line: message.line, student: name.terminalEscaped, id: address.terminalEscaped)
        let parser = SubmissionListParser(
            message.text, scanner: scanner, author: author, line: message.line)
        self = parser.file

        // The solution may be in a part that could not be read.
        guard let unreadPart = message.unreadParts.first else { return }
        note(message.line, "begins a message with \(unreadPart)")

        for index in submissions.indices where submissions[index].id == author.id {
            submissions[index].readFailure = "the message has \(unreadPart)"
        }
    }

    // MARK: Notes

    /// Adds a note such as `Line 2 has no moves.`, whose `predicate` is `has no moves`.
    mutating func note(_ line: Int, _ predicate: String) {
        notes.append("Line \(line) \(predicate).")
    }

    mutating func note(onTeachersColumn name: String) {
        notes.append("Column \(name) is the teacher's, and is not graded.")
    }

    // MARK: Folders
    //
    // Each item at the top of a folder, such as `Ada.txt` or `Bob_13_assignsubmission_file/`, is an
    // *entry*. Its name identifies its *author*, the student to whom its solutions belong. A *row*
    // is a `Submission`, and an author is passed around as a row that has no solution yet.

    /// The result of reading the files of one entry.
    private struct EntryContents {
        var rows: [Submission] = []
        /// The reasons why files were not read, such as `'solution.pdf' is not plain text`.
        var failures: [String] = []
    }

    /// The most files and folders of one student that are read.
    private static let maxFileCount = 200

    /// Reads the folder at `path`, which has a file or a folder for each student, as learning
    /// platforms export it. Their names name the students; mails and tables name their own.
    private init(folder path: String, for lesson: Lesson) {
        self.init()

        // An archive unpacks into one folder, which holds the entries. So go into a lone folder, if
        // it has several items.
        var root = path
        var entries = Self.visibleNames(in: path)
        while entries.count == 1 {
            let innerRoot = "\(root)/\(entries[0])"
            let innerEntries = Self.visibleNames(in: innerRoot)
            guard innerEntries.count > 1 else { break }
            root = innerRoot
            entries = innerEntries
        }

        let scanner = SolutionScanner(for: lesson)
        // With `--grade . > grades.txt`, the shell has put the file for the grades among them.
        let output = FileIdentity.standardOutput
        for entry in entries where FileIdentity(path: "\(root)/\(entry)") != output {
            read(entry, in: root, scanner: scanner)
        }
    }

    /// Returns the names in `folder`, without hidden files and what macOS adds to an archive.
    private static func visibleNames(in folder: String) -> [String] {
        Folder.entries(of: folder).map(\.name).filter { !$0.hasPrefix(".") && $0 != "__MACOSX" }
    }

    // MARK: Entries

    /// Adds the rows of one entry. If none is worth keeping, its author gets a single row.
    private mutating func read(_ entry: String, in root: String, scanner: SolutionScanner) {
        let isFolder = Folder.exists("\(root)/\(entry)")
        let author = Self.author(of: entry, isFolder: isFolder)
        let contents = readFiles(of: entry, in: root, by: author, scanner: scanner)

        // Keep all solutions, and the rows of other students that a mail or a table names. The
        // author's files without a solution matter only if nothing else is left.
        var rows = contents.rows.filter { $0.solution != nil || $0.student != author.student }

        // A file that yields neither rows nor failures, such as the lesson itself, is no student's.
        let isFromStudent = isFolder || !contents.rows.isEmpty || !contents.failures.isEmpty
        let doubtfulRow = contents.rows.first { $0.student == author.student && $0.doubt != nil }
        if !rows.contains(where: { $0.student == author.student }), let doubtfulRow {
            rows.append(doubtfulRow)
        } else if rows.isEmpty && isFromStudent {
            rows = [contents.rows.first ?? author.placed(in: entry.terminalEscaped)]
        }

        for index in rows.indices where rows[index].student == author.student {
            rows[index].isNamedByFile = true
            rows[index].readFailure = contents.failures.first ?? rows[index].readFailure
        }
        submissions += rows

        if !contents.failures.isEmpty {
            let reasons = contents.failures.listed(atMost: 3, separator: "; ")
            notes.append("Not read in \(entry.terminalEscaped): \(reasons).")
        }
    }

    /// Reads the file `entry`, or the files below it in breadth-first order, and adds their notes.
    private mutating func readFiles(
        of entry: String, in root: String, by author: Submission, scanner: SolutionScanner
    ) -> EntryContents {
        var contents = EntryContents()
        var queue: ArraySlice = [entry]
        for _ in 0..<Self.maxFileCount {
            guard let name = queue.popFirst() else { break }
            let path = "\(root)/\(name)"
            let shownName = name.terminalEscaped
            // A student's symbolic link could lead to the solution of another student. A pipe or a
            // device could block the reading.
            let isLinkWithinEntry = name != entry && FileIdentity.linkTarget(path) != nil

            if isLinkWithinEntry || TextFile.mayBlock(path: path) {
                contents.failures.append("\(name.excerpt) is no regular file")
            } else if Folder.exists(path) {
                queue += Self.visibleNames(in: path).map { "\(name)/\($0)" }
            } else if let text = Self.plainText(at: path, failures: &contents.failures) {
                // A lesson is a Markdown file with code blocks of the language `gossip`.
                let isLesson = text.containsBytes("```gossip")
                if isLesson {
                    notes.append("\(shownName) is a lesson, and is not graded.")
                    continue
                }
                let file = Self(text, by: author, scanner: scanner)
                notes += file.notes.map { "\(shownName): \($0)" }
                contents.rows += file.submissions.map { $0.placed(in: shownName) }
            }
        }

        if !queue.isEmpty {
            contents.failures.append("it has more than \(Self.maxFileCount) files")
        }
        return contents
    }

    // MARK: Files

    /// Returns the text of a student's file; nil, with a reason in `failures`, if it has none.
    private static func plainText(at path: String, failures: inout [String]) -> String? {
        var failure = "\(path.pathParts.name.excerpt) is not plain text"
        do throws(SystemFailure) {
            let text = try TextFile(path: path).text
            if !text.isBinaryOrRichText { return text }
        } catch {
            if error.isNotUTF8 { failure += " in UTF-8: save it as UTF-8" }
        }
        failures.append(failure)
        return nil
    }

    /// Reads one file of the student `author`, in the first format that fits:
    ///
    /// 1. Saved e-mails, which name their senders.
    /// 2. A table whose header says which column has the names, above rows such as
    ///    `Ada,a@x.org,link n0 n6`.
    /// 3. Any other text, such as `link n0 n6`, as a message from the author.
    private init(_ text: String, by author: Submission, scanner: SolutionScanner) {
        if let mails = Self(mails: text, scanner: scanner) {
            self = mails
        } else if let table = SubmissionTable(text, scanner: scanner, isRequired: false),
            let file = try? table.makeSubmissionFile(with: Columns()), !file.isNameGuessed
        {
            self = file
        } else {
            self = Self(message: text.withoutHTML, by: author, scanner: scanner)
        }
    }

    /// Reads `text` as a message from `author`. If all its solutions have one other name, that is
    /// the author's: in `ada99.txt`, the line `Ada: link n0 n6` counts for `ada99`.
    private init(message text: String, by author: Submission, scanner: SolutionScanner) {
        self = SubmissionListParser(text, scanner: scanner, author: author).file

        let solutions = submissions.filter { $0.solution != nil }
        guard let name = solutions.first(where: { $0.student != author.student })?.student else {
            return
        }
        let doubt = Doubt.otherName(name, sender: author.student)
        guard solutions.allSatisfy({ $0.doubt == doubt }) else { return }

        var signer = author
        signer.student = name
        self = SubmissionListParser(text, scanner: scanner, author: signer).file
        for index in submissions.indices where submissions[index].student == name {
            submissions[index].student = author.student
        }
        notes.append("The solution of \(name.excerpt) counts for \(author.student.excerpt).")
    }

    // MARK: Authors

    /// Returns a row without a solution for the student whom the name of `entry` identifies.
    private static func author(of entry: String, isFolder: Bool) -> Submission {
        func row(name: Substring, id: Substring = "") -> Submission {
            Submission(line: 1, student: String(name).terminalEscaped, id: String(id))
        }

        // The platforms Moodle, Canvas and Blackboard each name the entries in their own way.

        // Ada_12_assignsubmission_file
        let moodle = #/(?<name>.+)_(?<id>\d+)_assignsubmission_/#
        // Ada_101_5555_solution.txt or Bob_LATE_102_text.html
        let canvas = #/(?<name>[^_\s]+)_(?:LATE_|late_)?(?<id>\d{3,})_(?:\d{3,}_|text\.|link\.)/#
        if let match = entry.prefixMatch(of: moodle) ?? entry.prefixMatch(of: canvas) {
            return row(name: match.name, id: match.id)
        }

        // HW3_Ada_attempt_2026-12-20-10-00-00_a.txt
        let blackboard = #/.+_(?<name>[^_]+)_attempt_\d/#
        if let match = entry.prefixMatch(of: blackboard) { return row(name: match.name) }

        // Ada.txt
        if !isFolder, let dot = entry.lastIndex(of: ".") { return row(name: entry[..<dot]) }
        return row(name: entry[...])
    }
}

extension Submission {
    fileprivate func placed(in file: String) -> Submission {
        var placed = self
        placed.file = file
        return placed
    }
}
