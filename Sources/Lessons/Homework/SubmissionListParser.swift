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
/// An `Owner` who gets no solution still gets a row. A row that could be read in another way has a
/// `Doubt`.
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
        while let current = reader.next() {
            read(current, before: reader.upcomingText)
            if let doubt = current.doubt, isSolutionAwaited { owner?.row.doubt = doubt }
        }
        endOwner()

        sortRowsByLine()
        if author == nil { checkNamesPrecedeSolutions() }
    }

    /// Restores the order of the text: a row without a solution is added only when its owner ends.
    private mutating func sortRowsByLine() {
        let sorted = file.submissions.enumerated().sorted {
            ($0.element.line, $0.offset) < ($1.element.line, $1.offset)
        }
        file.submissions = sorted.map(\.element)
    }

    /// Doubts all rows if the first has no name and the last has no solution. That happens if each
    /// name is below its solution, and then each solution would count for the wrong student.
    private mutating func checkNamesPrecedeSolutions() {
        let indices = file.submissions.indices.filter { !file.submissions[$0].isRemark }
        guard let first = indices.first, let last = indices.last,
            file.submissions[first].student.isEmpty, file.submissions[last].solution == nil
        else { return }

        for index in indices { file.submissions[index].doubt = .namesMayFollow }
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
            replaceOwner(with: Owner(kind: .heading, row: line.emptyRow(of: name)))
        }
    }

    /// Reads a line such as `[10:02] Ada: link n0 n6`.
    private mutating func beginMessage(with header: MessageHeader, in line: Line) {
        var row = line.emptyRow(of: header.sender)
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
            replaceOwner(with: Owner(kind: .label, row: line.emptyRow(of: name)))
        }
        addToOwner(matches, in: line, doubt: namesNewOwner ? nil : doubt(aboutNameless: matches))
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

    /// Returns a doubt if solutions without a name could be another student's than the owner's.
    /// Only a heading such as `Ada` stands for the lines below it, with one solution per puzzle.
    private func doubt(aboutNameless matches: [Match]) -> Doubt? {
        guard let owner else { return nil }

        let isAwaited = !owner.hasSolution && owner.announcesSolution
        let repeatsPuzzle = matches.contains { owner.puzzles.contains($0.solution.puzzleName) }
        let isOwners = isAwaited || (owner.kind == .heading && !repeatsPuzzle)
        return isOwners ? nil : .followsSolution(of: owner.row.student)
    }

    /// Reads solutions within a message, by the first rule that applies:
    ///
    /// 1. After another student's name, as in `Bob: link n3 n9`, they are in doubt for both.
    /// 2. If the sender quotes them, as in `> link n0 n6`, they are not graded.
    /// 3. They count for the sender.
    private mutating func readSolutionsInMessage(
        _ matches: [Match], in line: Line, from sender: Owner
    ) {
        if let name = otherStudent(before: matches[0], in: line, sender: sender.row) {
            let doubt = Doubt.otherName(name, sender: sender.row.student)
            add(matches, to: line.emptyRow(of: name), in: line, doubt: doubt)
            addToOwner(matches, in: line, doubt: doubt)
            return
        }

        // If the message's header is quoted too, the quoted lines are the sender's own.
        if line.isQuoted, !sender.isSenderOfQuotation {
            let name = sender.row.student.excerpt
            file.note(
                line.number, "has a quoted solution in the text of \(name), which is not graded")
            // This row is listed only if the sender gives no solution.
            owner?.row.doubt = .onlyQuoted
            return
        }

        // Further bare moves for the same puzzle could continue the sender's earlier solution.
        let isCommand = line.text.containsBytes(SolutionScanner.solutionOption)
        let mayContinue = !isCommand && sender.puzzles.contains(matches[0].solution.puzzleName)
        addToOwner(matches, in: line, doubt: mayContinue ? .mayBeMoreMoves : nil)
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
    /// 3. `I added link n0 n6` may be a solution of the owner.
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

        let row = scanner.candidateRow(in: line, labeled: labeled, caption: caption)
        if row.student.mayBeStudentName {
            let kind: Owner.Kind = row.textInsteadOfSolution.isEmpty ? .heading : .label
            replaceOwner(with: Owner(kind: kind, row: row))
        } else if owner != nil, scanner.solution(inSentence: line.text) != nil {
            readSentence(line)
        } else {
            var remark = line.emptyRow(of: line.text.withoutQuotesAndBullets)
            remark.doubt = line.doubt
            remark.isRemark = line.doubt == nil
            file.submissions.append(remark)
        }
    }

    /// Reads a line that is no solution, but may have moves among its words: `I added link n0 n6`.
    ///
    /// If the line mentions a move, the program or a node (`n6`), it is kept as the owner's
    /// `textInsteadOfSolution`. Should the owner end without a solution, `replaceOwner` takes the
    /// moves from that text. After a solution, other moves become a doubtful row.
    private mutating func readSentence(_ line: Line) {
        guard let owner else { return }

        let text = line.text
        let solution = scanner.solution(inSentence: text)
        if owner.hasSolution {
            guard let solution, !repeatsMoves(owner.latestMoves, in: solution) else { return }
            add(solution, to: owner.row, in: line, doubt: .withinSentence)
        } else if scanner.solution(inSentence: owner.row.textInsteadOfSolution) == nil {
            let nodeName = #/\bn\d+\b/#
            let isRelated = text.containsBytes("gossip-tui") || text.contains(nodeName)
            if solution != nil || isRelated { self.owner?.row.textInsteadOfSolution = text }
        }
    }

    /// Returns true if a sentence has `moves` and no others, as in `link n0 n6 halves the ring`.
    private func repeatsMoves(_ moves: String, in sentence: Submission.Solution) -> Bool {
        guard let text = sentence.moves, text.hasPrefix(moves) else { return false }

        let rest = text.dropFirst(moves.count)
        return rest.first?.isNumber != true && scanner.solution(inSentence: String(rest)) == nil
    }

    // MARK: Owners

    private var isInMessage: Bool { owner?.isSender ?? false }

    private var isInMail: Bool { owner?.isSenderOfMail ?? false }

    private var isSolutionAwaited: Bool { owner?.puzzles.isEmpty ?? false }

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
            row.doubt = .withinSentence
        } else if previous.announcesSolution, let next, !next.isSender {
            // A title or a caption between a name and its solution can look like a name, and then
            // takes the solution.
            row.doubt = .nextNameMayBeTitle(next.row.student, after: row.student)
        }
        file.submissions.append(row)
    }

    /// Adds solutions of the owner, or solutions without a name if there is no owner.
    private mutating func addToOwner(_ matches: [Match], in line: Line, doubt: Doubt? = nil) {
        add(matches, to: owner?.row ?? line.emptyRow(of: ""), in: line, doubt: doubt)
        owner?.puzzles.formUnion(matches.map(\.solution.puzzleName))
        if let moves = matches.last?.solution.moves { owner?.latestMoves = moves }
    }

    /// Adds solutions of the student of `row`. After a further name and a colon in the line, they
    /// may be another student's.
    private mutating func add(_ matches: [Match], to row: Submission, in line: Line, doubt: Doubt?)
    {
        var doubt = doubt
        for (index, match) in matches.enumerated() {
            if index > 0, LabeledText(match.textBefore) != nil {
                let name = scanner.studentName(in: match.textBefore)
                if name.mayBeStudentName { doubt = .nameWithinLine(name) }
            }
            add(match.solution, to: row, in: line, doubt: doubt)
        }
    }

    private mutating func add(
        _ solution: Submission.Solution, to row: Submission, in line: Line, doubt: Doubt?
    ) {
        file.submissions.append(
            Submission(
                line: line.number, student: row.student, id: row.id, solution: solution,
                doubt: line.doubt ?? doubt))
    }
}
