import Files
import Formats
import Text

/// The command line of a Maelstrom run, from the log beside its history.
struct RecordedCommand {
    /// The name of the log.
    static let logFileName = "jepsen.log"

    /// The name after `-w`; nil if there is none.
    private(set) var workload: String?
    /// The names after `--consistency-models`; nil if there are none.
    private(set) var consistencyModels: String?

    /// Reads the log beside the history at `path`; returns nil if there is none, or if it does not
    /// begin with a command line.
    init?(besideHistoryAt path: String) {
        let (folder, name) = path.pathParts
        guard name.hasPrefix("history.") else { return nil }
        let log = folder + Self.logFileName
        // An unreadable log is treated as missing.
        guard LineFile.exists(at: log), var lines = try? LineReader(path: log) else { return nil }
        // A line about the version may come first.
        for _ in 0..<5 {
            guard let line = try? lines.next(maxLength: 1 << 16) else { return nil }
            let text = line.text
            guard let start = text.firstRange(of: "Command line:")?.upperBound else { continue }
            let rest = text[start...]
            let next = rest.allSatisfy(\.isWhitespace) ? try? lines.next(maxLength: 1 << 16) : nil
            self.init(next?.text ?? String(rest))
            return
        }
        return nil
    }

    /// Parses a command such as `lein run test -w echo --bin ./node`. As in Maelstrom, the last
    /// occurrence of an option wins, and arguments after `--` belong to the nodes.
    init(_ line: String) {
        let plain = line.split(whereSeparator: \.isWhitespace).map { String($0) }
        var words = ((try? line.shellWords()) ?? plain)[...]
        while let word = words.popFirst(), word != "--" {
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
