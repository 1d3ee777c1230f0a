package import Files
import Formats
import Maelstrom

/// Creates a shrinker from the log of a recorded run.
extension TestShrinker {
    /// Creates a shrinker for the run in the folder `path`; nil if the run has no failure to
    /// reproduce, its program is unknown, or `shouldContinue` returns false while the log is read.
    package init?(
        likeRunIn path: String, storingIn store: String, isLowPriority: Bool = false,
        while shouldContinue: () -> Bool
    ) throws {
        var lines = try LineReader(path: RunStore.logPath(in: path))
        guard let head = try lines.next()?.json else { throw Self.cutOffLog(in: path) }

        var reader = try TestRecord.Reader(head)
        while let line = try lines.next()?.json {
            guard shouldContinue() else { return nil }
            _ = try reader.read(line)
        }
        if reader.record.isCutOff { throw Self.cutOffLog(in: path) }

        try self.init(reader.record, storingIn: store, isLowPriority: isLowPriority)
    }

    package static func cutOffLog(in path: String, isEmpty: Bool = false) -> InputFailure {
        InputFailure(
            "the log in '\(path)' is \(isEmpty ? "empty" : "cut off"), so the run has no verdict. "
                + "Its disk was full, or the test was killed or still runs: check the free space, "
                + "and run the test again.")
    }
}
