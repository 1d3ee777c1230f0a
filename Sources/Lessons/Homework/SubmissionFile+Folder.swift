import Files
import Lessons
import Text

/// Reading a folder with a file or a folder for each student, as learning platforms export it.
extension SubmissionFile {
    /// The most files and folders of one student that are read.
    private static let maxEntryCount = 200

    /// Reads the files in the folder at `path`. Their names, or those of their folders, name the
    /// students; mails and tables name their own.
    init(folder path: String, for lesson: Lesson) {
        self.init()
        let scanner = SolutionScanner(for: lesson)
        var (root, entries) = (path, Self.entries(of: path))
        // An archive unpacks into one folder.
        while entries.count == 1, case let inner = Self.entries(of: "\(root)/\(entries[0])"),
            inner.count > 1
        {
            (root, entries) = ("\(root)/\(entries[0])", inner)
        }
        for entry in entries { read(entry, in: root, scanner: scanner) }
    }

    /// Returns the names in a folder, without hidden files.
    private static func entries(of path: String) -> [String] {
        Folder.entries(of: path).map(\.name).filter {
            !$0.hasPrefix(".") && $0 != "__MACOSX"
        }
    }

    private mutating func read(_ entry: String, in root: String, scanner: SolutionScanner) {
        var author = Self.author(of: entry, isFolder: Folder.exists("\(root)/\(entry)"))
        var (rows, failures, queue) = ([Submission](), [String](), [entry][...])
        while queue.startIndex < Self.maxEntryCount, let name = queue.popFirst() {
            let path = "\(root)/\(name)"
            // A student's link could lead to the solution of another student.
            if name != entry && FileIdentity.linkTarget(path) != nil
                || TextFile.mayBlock(path: path)
            {
                failures.append("\(name.excerpt) is no regular file")
            } else if Folder.exists(path) {
                queue += Self.entries(of: path).map { "\(name)/\($0)" }
            } else if let text = try? TextFile(path: path).text, !text.isBinaryOrRichText {
                guard !text.containsBytes("```gossip") else {
                    warnings.append("\(name.terminalEscaped) is a lesson, and is not graded.")
                    continue
                }
                let own = Self(text, of: author, scanner: scanner)
                warnings += own.warnings.map { "\(name.terminalEscaped): \($0)" }
                rows += own.submissions.map { $0.placed(in: name.terminalEscaped) }
            } else {
                failures.append("\(name.pathParts.name.excerpt) is not plain text")
            }
        }
        if !queue.isEmpty { failures.append("it has more than \(Self.maxEntryCount) files") }
        // A file without a solution matters only if the student has no other.
        let isEmpty = { (row: Submission) in row.solution == nil && row.student == author.student }
        let others = rows.filter { !isEmpty($0) }
        submissions += others
        if others.isEmpty {
            author = rows.first ?? author.placed(in: entry.terminalEscaped)
            author.readFailure = failures.first
            if !rows.isEmpty || !failures.isEmpty || Folder.exists("\(root)/\(entry)") {
                submissions.append(author)
            }
        }
        if !failures.isEmpty {
            warnings.append(
                "Not read in \(entry.terminalEscaped): \(failures.listed(atMost: 3, separator: "; "))."
            )
        }
    }

    /// Reads one file of the student `author`.
    private init(_ text: String, of author: Submission, scanner: SolutionScanner) {
        if let mails = Self(mails: text, scanner: scanner) {
            self = mails
        } else if let table = SubmissionTable(text, scanner: scanner, isRequired: false),
            let file = try? table.makeSubmissionFile(with: Columns()), !file.isNameGuessed
        {
            self = file
        } else {
            self = SubmissionListParser(text.withoutHTML, scanner: scanner, author: author).file
            // One name within the file is the author's, however the file is called.
            let named = submissions.filter { $0.solution != nil && !$0.student.isEmpty }
            let names = Set(named.map(\.student)).subtracting([author.student])
            guard names.count == 1, let other = names.first else { return }
            for index in submissions.indices where submissions[index].student == other {
                (submissions[index].student, submissions[index].id) = (author.student, author.id)
            }
            warnings.removeAll { $0.containsBytes("counts for \(other.excerpt)") }
            warnings.append(
                "The solution of \(other.excerpt) counts for \(author.student.excerpt).")
        }
    }

    /// Returns the student whom the name of a file or a folder identifies.
    private static func author(of entry: String, isFolder: Bool) -> Submission {
        let moodle = #/(.+)_(\d+)_assignsubmission_/#
        let canvas = #/([^_\s]+)_(?:LATE_|late_)?(\d{3,})_(?:\d{3,}_|text\.|link\.)/#
        let blackboard = #/.+_([^_]+)_attempt_\d/#
        let (name, id): (Substring, Substring) =
            if let match = entry.prefixMatch(of: moodle) ?? entry.prefixMatch(of: canvas) {
                (match.1, match.2)
            } else if let match = entry.prefixMatch(of: blackboard) {
                (match.1, "")
            } else {
                (entry[..<((isFolder ? nil : entry.lastIndex(of: ".")) ?? entry.endIndex)], "")
            }
        return Submission(line: 1, student: String(name).terminalEscaped, id: String(id))
    }
}

extension Submission {
    fileprivate func placed(in file: String) -> Submission {
        var placed = self
        placed.file = file
        return placed
    }
}
