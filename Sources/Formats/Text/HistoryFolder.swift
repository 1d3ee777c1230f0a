import Files
import Text

/// A folder of results with the clients' history, such as Maelstrom and Jepsen write.
///
/// The folder of a run of `gossip-lab test` also has a log of all events. Only `gossip-lab judge`
/// can do without that log.
package enum HistoryFolder {
    /// The names of the history, which people may have compressed.
    private static let historyNames = [
        "history.edn", "history.edn.gz", "history.txt", "history.json",
    ]

    /// Returns the path of the history in the folder at `path`; nil if there is none.
    package static func historyPath(in path: String) -> String? {
        historyNames.map { "\(path)/\($0)" }.first { LineFile.exists(at: $0) }
    }

    /// Returns the error for a command that needs a log, if the folder at `path` has only a
    /// history; nil for any other path.
    package static func missingLogError(at path: String) -> String? {
        let hasLog = ["", ".gz", ".xz", ".zst"].contains { suffix in
            LineFile.exists(at: "\(path)/log.ndjson\(suffix)")
        }
        guard !hasLog, historyPath(in: path) != nil else { return nil }
        return "'\(path)' has only the clients' history, and no log of 'gossip-lab test'. "
            + "'\(Launcher.lab.command(["judge", path.asPathArgument]))' gives the verdict, and "
            + "'\(Launcher.dashboard.command(["test"]))' shows the node in a new run."
    }
}
