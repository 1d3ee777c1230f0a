import Files

/// A file of latencies as one word, `inline:NAME:CONTENTS`, for a command that repeats a run
/// without that file. Both parts are percent-encoded. This is `dc.map` with the lines `eu us 80`
/// and `eu eu 5`:
///
///     inline:dc.map:eu%20us%2080%0Aeu%20eu%205
struct InlineFile {
    private static let prefix = "inline:"

    let name: String
    let contents: String

    /// The word that a command line has in place of the file's path.
    var argument: String {
        "\(Self.prefix)\(name.percentEncoded(keeping: "-/")):"
            + contents.percentEncoded(keeping: "-/:=,")
    }

    /// Returns true if a command must contain the file at `path`, because the file cannot be read
    /// again: it is missing, or is a pipe or a device (`mayBlock`).
    static func isNeeded(for path: String) -> Bool {
        !LineFile.exists(at: path) || TextFile.mayBlock(path: path)
    }
}

extension InlineFile {
    /// Parses a word such as `inline:dc.map:eu%20us%2080`; nil for anything else, such as a path.
    init?(word: String) {
        let parts = word.split(separator: ":", maxSplits: 2)
        guard word.hasPrefix(Self.prefix), parts.count == 3 else { return nil }
        self.init(name: parts[1].percentDecoded, contents: parts[2].percentDecoded)
    }
}
