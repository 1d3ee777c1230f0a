import ArgumentParser
import Engine
import Formats
import Text

/// Dividing a learner's solution into the texts of its moves.
///
/// Solutions are typed by hand, so the punctuation is read leniently: `Kill n2,n5; link n0 n8.`
/// becomes `kill n2,n5` and `link n0 n8`.
extension Puzzle {
    /// Returns the text of each move. A comma, a semicolon or the time `@0` separates two moves,
    /// but a list of nodes stays whole:
    ///
    ///     kill n2,n5; link n0 n8       `kill n2,n5` and `link n0 n8`
    ///     link n0 n8@0 unlink n0 n1    `link n0 n8` and `unlink n0 n1`
    ///
    /// Throws a `ValidationError` for any other time, such as `@2`.
    static func moveTexts(in line: String) throws -> [String] {
        // Split at every comma and semicolon. That also cuts up a list such as `n2,n5`, which
        // `append` joins again.
        let words = CommandWord.split(normalized(line), punctuation: ",;")
        var moves: [String] = []
        for part in words.split(whereSeparator: { $0.text == "," || $0.text == ";" }) {
            // A part may have several commands with times: `link n0 n8@0 unlink n0 n1`.
            for timed in try TimedCommandText.parseSeries(part.text) where !timed.command.isEmpty {
                if let time = timed.time, time.start > .zero || time.end != nil {
                    throw ValidationError(
                        "every move takes effect at the start: leave out the time '\(time.text)'")
                }
                append(timed.command, to: &moves)
            }
        }
        return moves
    }

    /// Returns `line` with ASCII punctuation and single spaces, without any `--`, and without a
    /// final full stop: `--batch-interval  50ms.` becomes `batch-interval 50ms`.
    private static func normalized(_ line: String) -> String {
        var text = line.withASCIIPunctuation.replacing("--", with: "")
            .split(whereSeparator: \.isWhitespace).joined(separator: " ")
        if text.last == "." { text.removeLast() }
        return text
    }

    /// Adds `text` as a new move, or to the last move if it continues a list, as `n2` does in
    /// `kill n1,n2`.
    private static func append(_ text: String, to moves: inout [String]) {
        let firstWord = CommandWord.split(text).first?.text ?? ""
        let rest = text.dropFirst(firstWord.count)
        // Phones write the first letter as a capital.
        let verb = firstWord.lowercased()

        // A single word continues the list that the last move's argument has begun, unless the word
        // can begin a command of its own, as in `kill n1, heal`.
        let lastMoveHasArgument = moves.last?.contains(" ") ?? false
        let continuesList = rest.isEmpty && lastMoveHasArgument && !Command.canBegin(with: verb)
        if continuesList {
            moves[moves.count - 1] += "," + firstWord
        } else {
            moves.append(verb + rest)
        }
    }
}
