import Files
import Formats
import Text

/// The command line of a run of Maelstrom, from the log beside its history file.
///
/// It tells `gossip-lab judge` the workload and the consistency models, so that the user need not
/// repeat them.
struct RecordedCommand {
    static let logFileName = "jepsen.log"
    /// The number of lines at the start of the log that are searched for "Command line:". A line
    /// about the version may come first.
    private static let searchedLineCount = 5
    private static let maxLineLength = 1 << 16

    private(set) var workload: String?
    private(set) var consistencyModels: String?

    /// Reads the log beside the history at `path`; returns nil if there is none, or if it does not
    /// begin with a command line. The command follows these words, in the same line or the next:
    ///
    ///     … [jepsen test runner] jepsen.core: Command line:
    ///     lein run test -w txn-rw-register --bin ./node --consistency-models read-uncommitted
    init?(besideHistoryAt path: String) {
        let (folder, name) = path.pathParts
        guard name.hasPrefix("history."),
            let command = Self.commandLine(inLogAt: folder + Self.logFileName)
        else { return nil }
        self.init(command)
    }

    private static func commandLine(inLogAt path: String) -> String? {
        // An unreadable log is treated as missing.
        guard LineFile.exists(at: path), var lines = try? LineReader(path: path) else { return nil }

        for _ in 0..<searchedLineCount {
            guard let text = try? lines.next(maxLength: maxLineLength)?.text else { return nil }
            guard let start = text.firstRange(of: "Command line:")?.upperBound else { continue }

            let rest = text[start...]
            let isInNextLine = rest.allSatisfy(\.isWhitespace)
            if isInNextLine, let next = try? lines.next(maxLength: maxLineLength) {
                return next.text
            }
            return String(rest)
        }
        return nil
    }

    /// Parses a command such as `lein run test -w echo --bin ./node`. As in Maelstrom, the last
    /// occurrence of an option wins, and arguments after `--` belong to the nodes.
    init(_ line: String) {
        // If a shell could not split the line, as with an unclosed quote, split it at blanks.
        let wordsIgnoringQuotes = line.split(whereSeparator: \.isWhitespace).map { String($0) }
        var words = ((try? line.shellWords()) ?? wordsIgnoringQuotes)[...]
        while let word = words.popFirst(), word != "--" {
            // The value is joined, as in `--workload=echo`, or it is the next word.
            let parts = word.split(separator: "=", maxSplits: 1).map { String($0) }
            let value = parts.count == 2 ? parts[1] : words.first
            switch parts.first {
            case "-w", "--workload": workload = value
            case "--consistency-models": consistencyModels = value
            default: break
            }
        }
    }
}
