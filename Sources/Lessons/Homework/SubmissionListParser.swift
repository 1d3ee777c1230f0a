import Formats
import Lessons
import Text

/// A reader of solutions in lines, each with a name before it, after it or above it.
struct SubmissionListParser {
    /// The student to whom the next solution belongs if it has no name of its own.
    private struct Owner {
        enum Kind {
            /// A name on a line of its own.
            case heading
            /// A name before a solution, or before other text.
            case label
            /// The sender of a message, which lasts until the next header.
            case message(isQuoted: Bool, isMail: Bool)
        }

        let kind: Kind
        /// The student's row while there is no solution.
        var row: Submission
        /// The puzzles of the solutions so far.
        var puzzles: Set<String> = []
    }

    private struct Line {
        let number: Int
        var text: String
        /// True if the line begins with `>`, as in a reply.
        let isQuoted: Bool
    }

    private enum Continuation {
        case command, moves
    }

    private(set) var file = SubmissionFile()
    private let scanner: SolutionScanner
    private var owner: Owner?

    /// The most lines that one solution takes.
    private static let maxLineCount = 20

    /// Reads `text`, which is one message if it has an `author`. If `line` is given, all solutions
    /// have that line.
    init(_ text: String, scanner: SolutionScanner, author: Submission? = nil, line: Int? = nil) {
        self.scanner = scanner
        owner = author.map { Owner(kind: .message(isQuoted: false, isMail: true), row: $0) }
        var rest = text.lines.enumerated().map { index, source in
            let text = source.withoutHTML.onOneLine.withASCIIPunctuation.trimmed.unicodeScalars
            return Line(
                number: line ?? index + 1,
                text: String(text.drop { "> \u{200E}".unicodeScalars.contains($0) }),
                isQuoted: text.first == ">")
        }.filter { author == nil || !$0.text.isEmpty }[...]
        while let first = rest.popFirst() {
            let line = joining(first, withStartOf: &rest)
            read(line, before: rest.first?.text ?? "")
        }
        replaceOwner(with: nil)
        file.submissions = file.submissions.enumerated()
            .sorted { ($0.element.line, $0.offset) < ($1.element.line, $1.offset) }.map(\.element)
        let rows = file.submissions.filter { !$0.isRemark }
        if author == nil, let first = rows.first, first.student.isEmpty, rows.last?.solution == nil
        {
            file.warn(first.line, "is above the first name: put each name before its solution")
        }
    }

    // MARK: Solutions over several lines

    /// Returns `first` with the lines that continue its solution, and removes them from `rest`.
    /// Warns if they could also be another solution.
    private mutating func joining(_ first: Line, withStartOf rest: inout ArraySlice<Line>) -> Line {
        let limit = rest.startIndex + Self.maxLineCount
        var line = first
        var firstWrapped: Line?
        var firstDoubtful: Line?
        while let next = rest.first, rest.startIndex < limit, line.isQuoted || !next.isQuoted,
            let kind = continuation(of: line.text, in: next.text)
        {
            rest = rest.dropFirst()
            switch kind {
            case .command:
                // A shell continues a line after a backslash.
                let start = line.text.dropLast(line.text.hasSuffix("\\") ? 1 : 0).trimmed
                (line.text, firstWrapped) = (start + " " + next.text, firstWrapped ?? next)
            case .moves:
                let hasComma = line.text.hasSuffix(",") || line.text.hasSuffix(";")
                if !hasComma, !isItem(next.text, below: first.text) {
                    firstDoubtful = firstDoubtful ?? next
                }
                line.text += (hasComma ? " " : ", ") + next.text.withoutListMarker
            }
        }
        if let next = firstDoubtful {
            file.warn(
                next.number,
                "adds \(next.text.excerpt) to the moves above it, but may be another solution")
        }
        if let next = firstWrapped, scanner.commands(in: line.text).last?.solution.moves == nil {
            file.warn(next.number, "adds \(next.text.excerpt) to the unfinished command above it")
        }
        return line
    }

    /// Returns true if `text` is a further item of a list of moves that begins with `first`.
    private func isItem(_ text: String, below first: String) -> Bool {
        scanner.beginsWithMove(first) && first.withoutListMarker != first
            && text.withoutListMarker != text && text.prefix(while: \.isNumber) != "1"
    }

    /// Returns the part of a solution in `text` that `next` continues; nil if there is none.
    private func continuation(of text: String, in next: String) -> Continuation? {
        guard !text.isEmpty, !next.isEmpty, !next.containsBytes("gossip-tui"),
            !next.containsBytes(": ")
        else {
            return nil
        }
        let hasOption = next.containsBytes(SolutionScanner.solutionOption)
        let command = scanner.commands(in: text).last
        let isWrapped =
            command.map {
                !hasOption
                    && ($0.solution.moves == nil || text.hasSuffix(SolutionScanner.solutionOption))
            } ?? (text.containsBytes("gossip-tui") || text.containsBytes("lesson ") && hasOption)
        if isWrapped { return .command }
        guard !hasOption, scanner.beginsWithMove(next),
            command?.isUnquoted ?? (bareSolution(in: text) != nil)
        else { return nil }
        return .moves
    }

    // MARK: Lines

    private mutating func read(_ line: Line, before next: String) {
        let text = line.text
        if text.hasPrefix("#"), !text.containsBytes(SolutionScanner.solutionOption) {
            let title = text.drop { $0 == "#" }.trimmed
            if text.hasPrefix("##"), sender == nil, case let name = name(in: title),
                name.mayBeStudentName
            {
                replaceOwner(with: Owner(kind: .heading, row: row(of: name, in: line)))
            }
        } else if text.isEmpty {
            if sender == nil, owner?.puzzles.isEmpty == false { replaceOwner(with: nil) }
        } else if text.utf8.allSatisfy(",;\t\"`|-=_ ".utf8.contains) || MessageHeader.isTime(text)
            || text.hasPrefix("```") && !text.containsBytes(" ")
        {
            return
        } else if let header = MessageHeader(text, before: next), header.isEmail || !isInMail {
            read(header, in: line)
        } else if case let found = solutions(in: text), !found.isEmpty {
            read(found, in: line)
        } else if sender == nil {
            readText(line)
        } else if !line.isQuoted {
            readSentence(line)
        }
    }

    /// Reads a line of a message that is no solution, but may have moves among its words.
    private mutating func readSentence(_ line: Line) {
        guard let owner else { return }
        let text = line.text
        let hasMoves = scanner.solution(inSentence: text) != nil
        guard hasMoves || text.containsBytes("gossip-tui") || text.contains(#/\bn\d+\b/#) else {
            return
        }
        if owner.puzzles.isEmpty,
            scanner.solution(inSentence: owner.row.textInsteadOfSolution) == nil
        {
            self.owner?.row.textInsteadOfSolution = text
        } else if hasMoves {
            file.warn(line.number, "has moves in \(text.excerpt), which are not graded")
        }
    }

    private mutating func read(_ header: MessageHeader, in line: Line) {
        var row = row(of: header.sender, in: line)
        (row.id, row.textInsteadOfSolution) = (header.address.terminalEscaped, header.text)
        let message = Owner(
            kind: .message(isQuoted: line.isQuoted, isMail: header.isEmail), row: row)
        replaceOwner(with: header.sender.isEmpty ? nil : message)
        add(solutions(in: header.text), in: line)
    }

    private mutating func read(_ found: [SolutionScanner.Match], in line: Line) {
        var name = name(in: found[0].textBefore)
        if name.isEmpty, found.count == 1, owner?.puzzles.isEmpty != true, sender == nil,
            case let after = self.name(in: found[0].textAfter), after.mayBeStudentName
        {
            name = after
        }
        if let owner, case .message(let isQuoted, _) = owner.kind, let sender {
            // A login may be the words of the name without spaces.
            let own = ColumnHeading("\(sender) \(owner.row.id)").words
            let words = ColumnHeading(name).words
            // Without a colon, the words before a command may be part of a sentence.
            let isName =
                found[0].textBefore.labelAndText != nil || !line.isQuoted && words.count <= 3
            let isOfOther =
                isName && name.mayBeStudentName && !words.allSatisfy(own.contains)
                && !own.contains(words.joined())
                && !own.contains(words.reversed().joined())
            guard isOfOther || line.isQuoted && !isQuoted else {
                if !line.text.containsBytes(SolutionScanner.solutionOption),
                    owner.puzzles.contains(found[0].solution.puzzleName)
                {
                    file.warn(
                        line.number,
                        "is another attempt of \(sender.excerpt), but may be more moves")
                }
                return add(found, in: line)
            }
            let place = "in the text of \(sender.excerpt)"
            guard isOfOther else {
                return file.warn(line.number, "has a quoted solution \(place), which is not graded")
            }
            file.warn(line.number, "counts for \(name.excerpt), \(place)")
            return append(found, from: row(of: name, in: line), in: line)
        }
        if !name.isEmpty, name.mayBeStudentName || owner?.puzzles.isEmpty != true || isLabel {
            replaceOwner(with: Owner(kind: .label, row: row(of: name, in: line)))
        } else if let owner {
            // A second solution of one puzzle is more likely that of a student without a name.
            let isRepeated = found.contains { owner.puzzles.contains($0.solution.puzzleName) }
            if isLabel, isRepeated {
                replaceOwner(with: nil)
            } else if isLabel || isRepeated {
                file.warn(
                    line.number,
                    "has no name, and counts for \(owner.row.student.excerpt) of line \(owner.row.line)"
                )
            }
        }
        add(found, in: line)
    }

    /// Reads a line without a solution: a name, a name with text, an ID, or a remark.
    private mutating func readText(_ line: Line) {
        let parts = line.text.labelAndText
        let heading = ColumnHeading(parts?.label ?? line.text)
        if let parts, heading.isID || heading.isEmailAddress, owner?.puzzles.isEmpty == true {
            owner?.row.id = parts.text.terminalEscaped
            return
        }
        if owner?.puzzles.isEmpty == true, isOfSolution(parts?.label ?? line.text) {
            owner?.row.textInsteadOfSolution = parts?.text ?? ""
            return
        }
        var row = row(of: name(in: line.text), in: line)
        // In a table without a header, a time or an address is one of several cells of the name.
        let isSeparator = { (character: Character) in ",;\t".contains(character) }
        let start = String(line.text.prefix { !isSeparator($0) }).withoutQuotesAndBullets
        if parts == nil,
            let cell = start.isEmailAddress || MessageHeader.isTime(start)
                ? line.text.lastIndex(where: isSeparator)
                : line.text.firstIndex(where: isSeparator),
            !row.student.mayBeStudentName, !heading.isTitle
        {
            row = self.row(of: name(in: String(line.text[..<cell])), in: line)
            row.textInsteadOfSolution = line.text[cell...].dropFirst().trimmed
        } else if !heading.isName {
            row.textInsteadOfSolution = parts?.text ?? ""
        }
        guard row.student.mayBeStudentName else {
            if owner?.puzzles.isEmpty == true, scanner.solution(inSentence: line.text) != nil {
                return readSentence(line)
            }
            let text = line.text.withoutQuotesAndBullets.terminalEscaped
            return file.submissions.append(
                Submission(line: line.number, student: text, isRemark: true))
        }
        replaceOwner(
            with: Owner(kind: row.textInsteadOfSolution.isEmpty ? .heading : .label, row: row))
    }

    // MARK: Owners

    /// The sender of the current message; nil outside messages.
    private var sender: String? {
        if case .message? = owner?.kind { owner?.row.student } else { nil }
    }

    private var isInMail: Bool { if case .message(_, true)? = owner?.kind { true } else { false } }

    private var isLabel: Bool { if case .label? = owner?.kind { true } else { false } }

    private func row(of student: String, in line: Line) -> Submission {
        Submission(line: line.number, student: student.terminalEscaped)
    }

    /// Gives the owner a row if there is none yet, and continues with `next`.
    private mutating func replaceOwner(with next: Owner?) {
        defer { owner = next }
        guard var row = owner?.row, owner?.puzzles.isEmpty == true else { return }
        if let solution = scanner.solution(inSentence: row.textInsteadOfSolution) {
            (row.solution, row.textInsteadOfSolution) = (solution, "")
            file.warn(row.line, ofSentenceWith: solution)
        } else if sender == nil, let next = next?.row {
            // A title or a label between a name and its solution looks like a name.
            file.warn(
                row.line,
                "has no solution of \(row.student.excerpt): check that \(next.student.excerpt) "
                    + "in line \(next.line) is another student")
        }
        file.submissions.append(row)
    }

    /// Adds solutions of the owner.
    private mutating func add(_ found: [SolutionScanner.Match], in line: Line) {
        append(found, from: owner?.row ?? row(of: "", in: line), in: line)
        owner?.puzzles.formUnion(found.map(\.solution.puzzleName))
    }

    private mutating func append(
        _ found: [SolutionScanner.Match], from row: Submission, in line: Line
    ) {
        file.submissions += found.map {
            Submission(line: line.number, student: row.student, id: row.id, solution: $0.solution)
        }
        for match in found.dropFirst() where match.textBefore.labelAndText != nil {
            guard case let other = name(in: match.textBefore), other.mayBeStudentName else {
                continue
            }
            file.warn(line.number, "may also have a solution of \(other.excerpt)")
        }
    }

    // MARK: Parts of a line

    private func solutions(in text: String) -> [SolutionScanner.Match] {
        let commands = scanner.commands(in: text)
        return commands.isEmpty ? [bareSolution(in: text)].compactMap(\.self) : commands
    }

    /// Returns the moves that make up the line, or that follow a name or a label.
    private func bareSolution(in text: String) -> SolutionScanner.Match? {
        var (label, moves) = ("", text)
        while let parts = moves.labelAndText, moves.utf8.count + 200 > text.utf8.count {
            (label, moves) = (parts.label, parts.text)
        }
        if label.isEmpty {
            let starts = text.indices.prefix(200).filter { index in
                text[..<index].last.map { $0.isWhitespace || ",;|".contains($0) } ?? true
            }
            guard
                let start = starts.first(where: { index in
                    let rest = String(text[index...].prefix(100))
                    // Within the line, a number is part of the name: "Group 1. link n0 n6".
                    return scanner.beginsWithMove(rest)
                        && (index == text.startIndex || rest.withoutListMarker == rest)
                })
            else { return nil }
            moves = text[start...].prefix { $0 != "|" && $0 != "\t" }.trimmed
            let name = name(in: String(text[..<start]))
            guard name.isEmpty || name.mayBeStudentName else { return nil }
        }
        // A sentence may have a word such as "link", too.
        guard moves.contains(where: \.isNumber) || scanner.isAttempt(moves) else { return nil }
        let before = text[..<(text.firstRange(of: moves)?.lowerBound ?? text.startIndex)]
        return scanner.bareSolution(in: moves, below: label).map {
            SolutionScanner.Match(textBefore: String(before), solution: $0, textAfter: "")
        }
    }

    /// Returns true if `label` names a solution, a puzzle or the lesson, and so no student.
    private func isOfSolution(_ label: String) -> Bool {
        let heading = ColumnHeading(label)
        return heading.isSolution || heading.isRevision
            || scanner.puzzleName(matching: label) != nil
            || label.lowercased() == scanner.lessonTitle.lowercased()
    }

    /// Returns the name in `text`: its cells joined by commas, without times and labels.
    private func name(in text: String) -> String {
        var (label, rest) = text.labelAndText ?? (text, "")
        if ColumnHeading(label).isName, !rest.isEmpty { label = rest.labelAndText?.label ?? rest }
        // The number of an item is no part of the name.
        rest = String(label.drop(while: \.isNumber))
        if rest != label, rest.hasPrefix(". ") || rest.hasPrefix(") ") {
            label = String(rest.dropFirst(2))
        }
        return label[...].split(atScalars: ",;\t|".unicodeScalars.contains)
            .map { String($0).withoutQuotesAndBullets }
            .filter { !$0.isEmpty && !MessageHeader.isTime($0) && !isOfSolution($0) }
            .joined(separator: ", ")
    }
}
