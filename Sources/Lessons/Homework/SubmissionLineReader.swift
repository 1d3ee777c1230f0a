import Lessons
import Text

/// Reads the lines of a list or a message with students' homework, and joins the lines of one
/// solution.
///
/// A command may be wrapped, and a student may put each move on its own line. These two lines are
/// read as `link n0 n4, link n0 n8`:
///
///     link n0 n4
///     link n0 n8
struct SubmissionLineReader {
    struct Line {
        let number: Int
        /// The text without HTML, typographic punctuation and the marks of a quotation.
        var text: String
        /// True if the line begins with `>`, as in a reply.
        let isQuoted: Bool
        /// Nil unless a line that was joined to this one could also be something else.
        var doubt: Doubt?

        fileprivate init(_ source: String, number: Int) {
            let plain = source.withoutHTML.onOneLine.withASCIIPunctuation.trimmed.unicodeScalars
            self.number = number
            // U+200E is the invisible left-to-right mark.
            text = String(plain.drop { "> \u{200E}".unicodeScalars.contains($0) })
            isQuoted = plain.first == ">"
        }

        /// Returns a submission of `student` in this line, without a solution.
        func emptyRow(of student: String) -> Submission {
            Submission(line: number, student: student.terminalEscaped)
        }
    }

    private enum Continuation {
        /// The line is the next part of a wrapped command.
        case command
        case moves
    }

    private let scanner: SolutionScanner
    private var unread: ArraySlice<Line>

    /// The most lines that are joined to the first line of a solution.
    private static let maxContinuationCount = 20

    /// Prepares to read `text`. Its lines are numbered from 1, unless all get a `fixedNumber`.
    /// That is for a decoded e-mail, whose lines are not those of the file.
    init(_ text: String, scanner: SolutionScanner, skipsBlankLines: Bool, fixedNumber: Int?) {
        var lines = text.lines.enumerated().map { index, source in
            Line(source, number: fixedNumber ?? index + 1)
        }
        if skipsBlankLines { lines.removeAll(where: \.text.isEmpty) }

        self.scanner = scanner
        unread = lines[...]
    }

    /// The text of the first unread line; empty at the end.
    var upcomingText: String { unread.first?.text ?? "" }

    /// Returns the next line, joined with the lines that continue its solution; nil at the end.
    mutating func next() -> Line? {
        guard let first = unread.popFirst() else { return nil }

        var joined = first
        var firstWrappedLine: Line?
        var firstDoubtfulMoves: Line?
        for line in unread.prefix(Self.maxContinuationCount) {
            guard let continuation = continuation(of: joined, in: line) else { break }
            unread.removeFirst()

            switch continuation {
            case .command:
                // A shell continues a line after a backslash.
                if joined.text.hasSuffix("\\") { joined.text.removeLast() }
                joined.text = joined.text.trimmed + " " + line.text
                firstWrappedLine = firstWrappedLine ?? line
            case .moves:
                // The moves clearly go on after a separator, or in the next item of a list.
                // Otherwise, the line could be another solution.
                let endsInSeparator = joined.text.hasSuffix(",") || joined.text.hasSuffix(";")
                let isDoubtful = !endsInSeparator && !isFurtherItem(line.text, below: first.text)
                if isDoubtful { firstDoubtfulMoves = firstDoubtfulMoves ?? line }
                joined.text += (endsInSeparator ? " " : ", ") + line.text.withoutListMarker
            }
        }

        if let line = firstDoubtfulMoves {
            joined.doubt = .mayBeAnotherSolution(line: line.text)
        } else if let line = firstWrappedLine, !endsInFinishedCommand(joined.text) {
            joined.doubt = .unfinishedCommand(line: line.text)
        }
        return joined
    }

    /// Returns the way in which `next` continues the solution in `line`; nil if it does not.
    private func continuation(of line: Line, in next: Line) -> Continuation? {
        let beginsQuotation = next.isQuoted && !line.isQuoted
        guard !line.text.isEmpty, !next.text.isEmpty, !beginsQuotation else { return nil }

        // A line that begins a command, or has a label as in `Ada: link n0 n4`, stands by itself.
        let hasOwnCommandOrLabel =
            next.text.containsBytes("gossip-tui") || next.text.containsBytes(": ")
        guard !hasOwnCommandOrLabel else { return nil }

        let nextHasOption = next.text.containsBytes(SolutionScanner.solutionOption)

        // 1. The line has a command with the option `--solution`. A second such option begins
        // another solution.
        if let command = scanner.commands(in: line.text).last {
            if nextHasOption { return nil }
            return continuation(ofCommand: command, endingLine: line, in: next)
        }

        // 2. The line has a command that ends before its option: `gossip-tui lesson lesson.md`.
        // Without the program's name, `lesson lesson.md` counts only if `next` has the option.
        let beginsCommand =
            line.text.containsBytes("gossip-tui")
            || (line.text.containsBytes("lesson ") && nextHasOption)
        if beginsCommand { return .command }

        // 3. Both lines have bare moves.
        guard !nextHasOption, scanner.beginsWithMove(next.text) else { return nil }
        let hasBareMoves = scanner.bareMoves(inLine: line.text) != nil
        return hasBareMoves ? .moves : nil
    }

    private func continuation(
        ofCommand command: SolutionScanner.Match, endingLine line: Line, in next: Line
    ) -> Continuation? {
        // `… --solution 'link n0 n4,`
        if command.hasOpenQuote { return .command }

        // `… --solution`
        if line.text.hasSuffix(SolutionScanner.solutionOption) { return .command }

        // `… --solution link n0 n4`: no quote has ended the moves.
        return command.isUnquoted && scanner.beginsWithMove(next.text) ? .moves : nil
    }

    /// Returns true if `text` is a further item of a list of moves that begins with `first`, as
    /// `2. link n0 n8` is below `1. link n0 n4`. The number 1 begins another list.
    private func isFurtherItem(_ text: String, below first: String) -> Bool {
        let beginsListOfMoves = scanner.beginsWithMove(first) && first.hasListMarker
        guard beginsListOfMoves, text.hasListMarker else { return false }

        let itemNumber = text.prefix(while: \.isNumber)
        return itemNumber != "1"
    }

    private func endsInFinishedCommand(_ text: String) -> Bool {
        guard let command = scanner.commands(in: text).last else { return false }
        return !command.hasOpenQuote
    }
}
