import Files

/// The contents of a file as one word, `inline:NAME:CONTENTS`, for a command that repeats a run
/// without that file. Both parts are percent-encoded.
///
///     inline:links.txt:a%20b%0Ab%20c
struct InlineFile {
    private static let prefix = "inline:"

    let name: String
    let contents: String

    /// The word that stands in place of the path.
    var argument: String {
        "\(Self.prefix)\(name.percentEncoded(keeping: "-/")):"
            + contents.percentEncoded(keeping: "-/:=,")
    }

    /// Returns true if the file at `path` cannot be read again: it is missing, or is a pipe or a
    /// device.
    static func isNeeded(for path: String) -> Bool {
        !LineFile.exists(at: path) || TextFile.mayBlock(path: path)
    }
}

extension InlineFile {
    /// Parses a word such as `inline:links.txt:a%20b`; nil for anything else, such as a path.
    init?(word: String) {
        let parts = word.split(separator: ":", maxSplits: 2)
        guard word.hasPrefix(Self.prefix), parts.count == 3 else { return nil }
        self.init(name: parts[1].percentDecoded, contents: parts[2].percentDecoded)
    }
}
