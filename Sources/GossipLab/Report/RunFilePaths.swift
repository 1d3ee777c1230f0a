import Files
import Formats
import Text

/// The paths of the files that a report has read, for use in a command that it suggests.
///
/// For example, the files `shard-1.ndjson` to `shard-20.ndjson` have the `stem` `shard-`, and the
/// command may name them as `shard-*.ndjson`.
struct RunFilePaths {
    /// Up to this many files are named one by one. For more, a pattern is tried first.
    private static let maxListedFiles = 4

    /// The paths, with `./` before those that would look like an option.
    let all: [String]

    init(_ paths: [String]) {
        all = paths.map(\.asPathArgument)
    }

    /// True if some lines came from a pipe, and so cannot be read again.
    var isPiped: Bool {
        let pipePrefixes = ["/dev/stdin", "/dev/fd/", "/proc/"]
        return all.contains { path in path == "-" || pipePrefixes.contains(where: path.hasPrefix) }
    }

    var shellArguments: String {
        if isPiped { return "-" }
        return pattern ?? all.shellCommand
    }

    /// The start that all paths share, up to its last `/`, `-` or `_`: `out/shard-` for
    /// `out/shard-10.ndjson` and `out/shard-11.ndjson`. A new file with this start probably matches
    /// the pattern with which the user named the others.
    var stem: String {
        let shared = all.reduce(all[0], Self.commonPrefix)
        guard let separator = shared.lastIndex(where: "/-_".contains) else { return "" }
        return String(shared[...separator])
    }

    private static func commonPrefix(_ first: String, _ second: String) -> String {
        let equalPairs = zip(first, second).prefix(while: ==)
        return String(equalPairs.map { character, _ in character })
    }

    /// A pattern for the shell that matches exactly the files, such as `shard-*.ndjson` or else
    /// `shard-*`; nil if there is none, or if the files are few.
    private var pattern: String? {
        guard all.count > Self.maxListedFiles else { return nil }

        let stem = stem
        let pathsWithStem = Self.existingPaths(beginningWith: stem)
        let first = all[0]
        let fileExtension = first.lastIndex(of: ".").map { String(first[$0...]) } ?? ""

        // Try `shard-*.ndjson`, and then `shard-*` for files with different extensions.
        for ending in [fileExtension, ""] {
            let matches = pathsWithStem.filter { $0.hasSuffix(ending) }
            if Set(matches) == Set(all) { return "\(Self.quoted(stem))*\(Self.quoted(ending))" }
        }
        return nil
    }

    private static func existingPaths(beginningWith stem: String) -> [String] {
        let folder = stem.lastIndex(of: "/").map { String(stem[...$0]) } ?? ""
        let names = Folder.entries(of: folder.isEmpty ? "." : folder).map(\.name)
        let visiblePaths = names.filter { !$0.hasPrefix(".") }.map { folder + $0 }
        return visiblePaths.filter { $0.hasPrefix(stem) }
    }

    private static func quoted(_ text: String) -> String { text.isEmpty ? "" : text.shellQuoted }
}
