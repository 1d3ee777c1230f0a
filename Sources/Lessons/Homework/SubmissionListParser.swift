import Lessons
import Text

/// A reader of solutions in lines of text: a list, a chat log, or the text of an e-mail.
///
///     Ada: link n0 n6                 a name before its solution
///     Bob                             a name above its solution
///     link n3 n9
///     [10:02] Cy: hi                  the header of a message
///     link n0 n4
///
/// The result has a *row*, a `Submission`, for each solution that the `SolutionScanner` finds.
///
/// An `Owner` who gets no solution still gets a row. Doubts about whom a line belongs to become
/// warnings.
struct SubmissionListParser {
    private typealias Line = SubmissionLineReader.Line
    private typealias Match = SolutionScanner.Match

    private(set) var file = SubmissionFile()
    private let scanner: SolutionScanner
    private var owner: Owner?

    /// Reads `text` into `file`.
    ///
    /// With an `author`, a row without a solution, the text is read as an e-mail from that student.
    /// If `line` is given, it replaces the numbers of all lines of the text.
    init(_ text: String, scanner: SolutionScanner, author: Submission? = nil, line: Int? = nil) {
        self.scanner = scanner
        if let author { owner = Owner(kind: .message(isQuoted: false, isMail: true), row: author) }

        var reader = SubmissionLineReader(
            text, scanner: scanner, skipsBlankLines: author != nil, fixedNumber: line)
        while let current = reader.next(addingWarningsTo: &file) {
            read(current, before: reader.upcomingText)
        }
        endOwner()

        sortRowsByLine()
        if author == nil { warnIfNamesFollowSolutions() }
    }

    /// Restores the order of the text: a row without a solution is added only when its owner ends.
    private mutating func sortRowsByLine() {
        let sorted = file.submissions.enumerated().sorted {
            ($0.element.line, $0.offset) < ($1.element.line, $1.offset)
        }
        file.submissions = sorted.map(\.element)
    }

    /// Warns if the first row has no name and the last has no solution. That happens if each name
    /// is below its solution, and then each solution counts for the wrong student.
    private mutating func warnIfNamesFollowSolutions() {
        let rows = file.submissions.filter { !$0.isRemark }
        guard let first = rows.first, let last = rows.last else { return }

        if first.student.isEmpty, last.solution == nil {
            file.warn(first.line, "is above the first name: put each name before its solution")
        }
    }

    // MARK: Kinds of lines

    private mutating func read(_ line: Line, before nextText: String) {
        let text = line.text
        // A line with a command, which has `--solution`, is read even if it begins like a comment.
        if text.hasPrefix("#"), !text.containsBytes(SolutionScanner.solutionOption) {
            readComment(line)
            return
        }
        if text.isEmpty {
            // A blank line ends the owner, except within a message, or between a name and the
            // student's first solution.
            let keepsOwner = isInMessage || isSolutionAwaited
            if !keepsOwner { endOwner() }
            return
        }
        if Self.isDecoration(text) { return }

        // Within an e-mail, only the header of another e-mail begins a message.
        if let header = MessageHeader(text, before: nextText), header.isEmail || !isInMail {
            beginMessage(with: header, in: line)
            return
        }

        let matches = scanner.solutions(inLine: text)
        if !matches.isEmpty {
            readSolutions(matches, in: line)
        } else if !isInMessage {
            readLineWithoutSolution(line)
        } else if !line.isQuoted {
            readSentence(line)
        }
    }

    /// Returns true for a line of separators (`-----`), a time (`10:02`), or a fence in Markdown.
    private static func isDecoration(_ text: String) -> Bool {
        let isRule = text.utf8.allSatisfy(",;\t\"`|-=_ ".utf8.contains)
        let isCodeFence = text.hasPrefix("```") && !text.containsBytes(" ")
        return isRule || isCodeFence || MessageHeader.isTime(text)
    }

    /// Skips `# a comment`, but takes a name from a heading in Markdown: `## Ada`.
    private mutating func readComment(_ line: Line) {
        guard line.text.hasPrefix("##"), !isInMessage else { return }

        let title = line.text.drop { $0 == "#" }.trimmed
        let name = scanner.studentName(in: title)
        if name.mayBeStudentName {
            replaceOwner(with: Owner(kind: .heading, row: emptyRow(of: name, in: line)))
        }
    }

    /// Reads a line such as `[10:02] Ada: link n0 n6`.
    private mutating func beginMessage(with header: MessageHeader, in line: Line) {
        var row = emptyRow(of: header.sender, in: line)
        row.id = header.address.terminalEscaped
        row.textInsteadOfSolution = header.text

        let sender = Owner(
            kind: .message(isQuoted: line.isQuoted, isMail: header.isEmail), row: row)
        // A notice of the chat program, such as `Ada joined`, has no sender.
        let isNotice = header.sender.isEmpty
        replaceOwner(with: isNotice ? nil : sender)
        addToOwner(scanner.solutions(inLine: header.text), in: line)
    }

    // MARK: Lines with solutions

    /// Finds the student for the `matches` of one line, of which there is at least one.
    private mutating func readSolutions(_ matches: [Match], in line: Line) {
        if let sender = owner, sender.isSender {
            readSolutionsInMessage(matches, in: line, from: sender)
            return
        }

        // The text before a solution names a new owner. Below a heading that awaits its solution,
        // the text must also look like a name. So below `Ada`, `Bob: link n0 n6` counts for Bob,
        // but `here is mine: link n0 n6` counts for Ada.
        let name = nameBeside(matches)
        let isBelowHeading = isSolutionAwaited && owner?.kind == .heading
        let namesNewOwner = isBelowHeading ? name.mayBeStudentName : !name.isEmpty
        if namesNewOwner {
            replaceOwner(with: Owner(kind: .label, row: emptyRow(of: name, in: line)))
        } else {
            reconsiderOwner(ofNameless: matches, in: line)
        }
        addToOwner(matches, in: line)
    }

    /// Returns the name before the first solution, or else the name after the only one, as in
    /// `shortcut --solution 'link n0 n6',Ada`. Returns "" if there is neither.
    ///
    /// If the owner still awaits a solution, a name after the solution does not count.
    private func nameBeside(_ matches: [Match]) -> String {
        let nameBefore = scanner.studentName(in: matches[0].textBefore)
        guard nameBefore.isEmpty, matches.count == 1, !isSolutionAwaited else { return nameBefore }

        let nameAfter = scanner.studentName(in: matches[0].textAfter)
        return nameAfter.mayBeStudentName ? nameAfter : ""
    }

    /// Ends the owner if solutions without a name are probably another student's, and warns if they
    /// could be:
    ///
    ///     the owner                     for a new puzzle        for the same puzzle again
    ///     a heading, `Ada`              stays                   stays, with a warning
    ///     a label, `Ada: link n0 n6`    stays, with a warning   ends
    private mutating func reconsiderOwner(ofNameless matches: [Match], in line: Line) {
        guard let owner else { return }

        // A second solution of one puzzle is more likely that of a student without a name.
        let repeatsPuzzle = matches.contains { owner.puzzles.contains($0.solution.puzzleName) }
        if owner.kind == .label, repeatsPuzzle {
            endOwner()
        } else if owner.kind == .label || repeatsPuzzle {
            let student = "\(owner.row.student.excerpt) of line \(owner.row.line)"
            file.warn(line.number, "has no name, and counts for \(student)")
        }
    }

    /// Reads solutions within a message, by the first rule that applies:
    ///
    /// 1. After another student's name, as in `Bob: link n3 n9`, they count for that student.
    /// 2. If the sender quotes them, as in `> link n0 n6`, they are not graded.
    /// 3. They count for the sender.
    private mutating func readSolutionsInMessage(
        _ matches: [Match], in line: Line, from sender: Owner
    ) {
        let senderName = sender.row.student.excerpt
        if let name = otherStudent(before: matches[0], in: line, sender: sender.row) {
            file.warn(line.number, "counts for \(name.excerpt), in the text of \(senderName)")
            add(matches, to: emptyRow(of: name, in: line), in: line)
            return
        }

        // If the message's header is quoted too, the quoted lines are the sender's own.
        if line.isQuoted, !sender.isSenderOfQuotation {
            file.warn(
                line.number,
                "has a quoted solution in the text of \(senderName), which is not graded")
            return
        }

        // Further bare moves for the same puzzle could continue the sender's earlier solution.
        let isCommand = line.text.containsBytes(SolutionScanner.solutionOption)
        if !isCommand, sender.puzzles.contains(matches[0].solution.puzzleName) {
            file.warn(line.number, "is another attempt of \(senderName), but may be more moves")
        }
        addToOwner(matches, in: line)
    }

    /// Returns the name before `match`; nil if there is none, or if it is the sender's own.
    private func otherStudent(before match: Match, in line: Line, sender: Submission) -> String? {
        let name = scanner.studentName(in: match.textBefore)
        let words = Self.lowercaseWords(in: name)

        // Without a colon, the words before a command may be part of a sentence. They then count as
        // a name only if they are few, and the line is not quoted.
        let hasColon = LabeledText(match.textBefore) != nil
        let isShortAndUnquoted = words.count <= 3 && !line.isQuoted
        guard hasColon || isShortAndUnquoted, name.mayBeStudentName else { return nil }

        // The name is the sender's own if the sender has all its words, or has them run together as
        // a login: `adalovelace` or `lovelaceada`.
        let senderWords = Self.lowercaseWords(in: "\(sender.student) \(sender.id)")
        let isSender =
            words.allSatisfy(senderWords.contains) || senderWords.contains(words.joined())
            || senderWords.contains(words.reversed().joined())
        return isSender ? nil : name
    }

    /// Returns `["ada", "lovelace"]` for `Ada Lovelace (guest)`. `ColumnHeading` splits it.
    private static func lowercaseWords(in name: String) -> [String] { ColumnHeading(name).words }

    // MARK: Lines without solutions

    /// Reads a line outside messages, by the first rule that applies:
    ///
    /// 1. `Email: a@x.org` or `Answer: too hard` adds to an owner who awaits a solution.
    /// 2. `Ada` or `Ada: too hard` names the next owner.
    /// 3. `I added link n0 n6` may be the solution that the owner awaits.
    /// 4. Any other line is a remark.
    private mutating func readLineWithoutSolution(_ line: Line) {
        // The caption is the text before the colon, as in `Answer: too hard`, or else the whole
        // line.
        let labeled = LabeledText(line.text)
        let captionText = labeled?.label ?? line.text
        let caption = ColumnHeading(captionText)
        if isSolutionAwaited, let labeled, caption.isID || caption.isEmailAddress {
            owner?.row.id = labeled.text.terminalEscaped
            return
        }
        if isSolutionAwaited, scanner.isLabelOfSolution(captionText) {
            owner?.row.textInsteadOfSolution = labeled?.text ?? ""
            return
        }

        let row = candidateRow(in: line, labeled: labeled, caption: caption)
        if row.student.mayBeStudentName {
            let kind: Owner.Kind = row.textInsteadOfSolution.isEmpty ? .heading : .label
            replaceOwner(with: Owner(kind: kind, row: row))
        } else if isSolutionAwaited, scanner.solution(inSentence: line.text) != nil {
            readSentence(line)
        } else {
            let remark = line.text.withoutQuotesAndBullets.terminalEscaped
            file.submissions.append(Submission(line: line.number, student: remark, isRemark: true))
        }
    }

    /// Returns the row of the student whom `line` may name, as `Ada` and `Ada: too hard` do.
    private func candidateRow(in line: Line, labeled: LabeledText?, caption: ColumnHeading)
        -> Submission
    {
        var row = emptyRow(of: scanner.studentName(in: line.text), in: line)
        if let labeled {
            // In `Name: Ada`, the text after the colon is the name itself.
            if !caption.isName { row.textInsteadOfSolution = labeled.text }
            return row
        }

        // Neither a name such as `Lovelace, Ada` nor a title such as `Name, Solution` is split into
        // a student and a text.
        if row.student.mayBeStudentName || caption.isTitle { return row }
        return rowFromCells(of: line) ?? row
    }

    /// Splits `Ada,it is too hard` into a name and a text; nil if the line has no separator.
    private func rowFromCells(of line: Line) -> Submission? {
        func isSeparator(_ character: Character) -> Bool { ",;\t".contains(character) }

        // In a table without a header, a time or an address may precede the name, which then
        // extends to the last separator: `ada@example.org,Ada,it is too hard`.
        let text = line.text
        let firstCell = String(text.prefix { !isSeparator($0) }).withoutQuotesAndBullets
        let nameHasSeveralCells = firstCell.isEmailAddress || MessageHeader.isTime(firstCell)
        let endOfName =
            nameHasSeveralCells
            ? text.lastIndex(where: isSeparator) : text.firstIndex(where: isSeparator)
        guard let endOfName else { return nil }

        var row = emptyRow(of: scanner.studentName(in: String(text[..<endOfName])), in: line)
        row.textInsteadOfSolution = text[endOfName...].dropFirst().trimmed
        return row
    }

    /// Reads a line that is no solution, but may have moves among its words: `I added link n0 n6`.
    ///
    /// If the line mentions a move, the program or a node (`n6`), it is kept as the owner's
    /// `textInsteadOfSolution`. Should the owner end without a solution, `replaceOwner` takes the
    /// moves from that text. An owner who has moves already keeps them, and later moves only cause
    /// a warning.
    private mutating func readSentence(_ line: Line) {
        guard let owner else { return }

        let text = line.text
        let hasMoves = scanner.solution(inSentence: text) != nil
        let nodeName = #/\bn\d+\b/#
        guard hasMoves || text.containsBytes("gossip-tui") || text.contains(nodeName) else {
            return
        }

        let ownerHasMoves =
            owner.hasSolution
            || scanner.solution(inSentence: owner.row.textInsteadOfSolution) != nil
        if !ownerHasMoves {
            self.owner?.row.textInsteadOfSolution = text
        } else if hasMoves {
            file.warn(line.number, "has moves in \(text.excerpt), which are not graded")
        }
    }

    // MARK: Owners

    private var isInMessage: Bool { owner?.isSender ?? false }

    private var isInMail: Bool { owner?.isSenderOfMail ?? false }

    private var isSolutionAwaited: Bool { owner?.puzzles.isEmpty ?? false }

    private func emptyRow(of student: String, in line: Line) -> Submission {
        Submission(line: line.number, student: student.terminalEscaped)
    }

    private mutating func endOwner() { replaceOwner(with: nil) }

    /// Makes `next` the owner. A previous owner without a solution still gets a row. If that
    /// student wrote a sentence such as `I added link n0 n6`, its moves become the row's solution.
    private mutating func replaceOwner(with next: Owner?) {
        let previous = owner
        owner = next
        guard let previous, !previous.hasSolution else { return }

        var row = previous.row
        if let solution = scanner.solution(inSentence: row.textInsteadOfSolution) {
            row.solution = solution
            row.textInsteadOfSolution = ""
            file.warn(row.line, ofSentenceWith: solution)
        } else if !previous.isSender, let nextRow = next?.row {
            // The next owner may be a mistake: a title or a caption that stands between a name and
            // its solution can look like a name, and then takes the solution.
            file.warn(
                row.line,
                "has no solution of \(row.student.excerpt): check that \(nextRow.student.excerpt) "
                    + "in line \(nextRow.line) is another student")
        }
        file.submissions.append(row)
    }

    /// Adds solutions of the owner, or solutions without a name if there is no owner.
    private mutating func addToOwner(_ matches: [Match], in line: Line) {
        add(matches, to: owner?.row ?? emptyRow(of: "", in: line), in: line)
        owner?.puzzles.formUnion(matches.map(\.solution.puzzleName))
    }

    /// Adds solutions of the student of `row`. Warns if a later solution in the line has a name and
    /// a colon before it, since it may be another student's.
    private mutating func add(_ matches: [Match], to row: Submission, in line: Line) {
        file.submissions += matches.map {
            Submission(line: line.number, student: row.student, id: row.id, solution: $0.solution)
        }

        for match in matches.dropFirst() where LabeledText(match.textBefore) != nil {
            let name = scanner.studentName(in: match.textBefore)
            if name.mayBeStudentName {
                file.warn(line.number, "may also have a solution of \(name.excerpt)")
            }
        }
    }
}
