/// A file that the system or a runtime could not find, according to a line of standard error:
///
///     FileNotFoundError: [Errno 2] No such file or directory: 'logs/node'
///
/// Nodes run in `LocalMachine.workingFolder`, which is `/tmp`, so a relative path often misses its
/// file. If a node ends during its start, its report points out a path that may be relative.
struct MissingFile {
    /// The phrases of runtimes that make a path absolute before they print it, as in
    /// `python3: can't open file '/tmp/node.py': [Errno 2] No such file or directory`.
    private static let resolvingPhrases = [
        "can't open file", "Cannot find module", "could not find `Cargo.toml`",
    ]
    /// The phrases of other messages, such as `open node.log: no such file or directory`. The
    /// phrase `o such file` matches the short forms `No such file` and `no such file`.
    private static let otherPhrases = [
        "No such file or directory", "no such file or directory", "o such file",
        "Could not find or load main class", "Unable to access jarfile", "go.mod file not found",
    ]

    private static let wordSeparators = " '\"`:,()"

    /// The word that most likely is the path; empty if it is not known.
    private let path: Substring
    private let isResolved: Bool

    /// Reads a line; nil unless it is about a missing file.
    init?(_ line: Substring) {
        // A shell that cannot find a program by its relative path:
        // `./start.sh: 2: ./node: not found`
        if line.contains(" ./") && line.hasSuffix("not found") {
            path = ""
            isResolved = false
            return
        }

        let phrases = Self.resolvingPhrases + Self.otherPhrases
        guard let phrase = phrases.first(where: { line.contains($0) }),
            let phraseRange = line.firstRange(of: phrase)
        else { return nil }

        // Python, Ruby and Node print the path after the phrase; Go, Java and shells before it.
        let wordsBefore = Self.words(in: line[..<phraseRange.lowerBound])
        let wordsAfter = Self.words(in: line[phraseRange.upperBound...])
        let pathAfter = wordsAfter.first { $0.contains("/") || $0.contains(".") }
        path = pathAfter ?? wordsBefore.last ?? ""
        isResolved = Self.resolvingPhrases.contains(phrase)
    }

    private static func words(in text: Substring) -> [Substring] {
        text.split { wordSeparators.contains($0) }
    }

    /// Returns true if the path may have been written as a relative path. `arguments` are those of
    /// the program.
    ///
    /// A path that is printed as absolute may still have been relative: `python3 node.py` prints
    /// `/tmp/node.py` if it runs in `/tmp`. That is ruled out for `python3 /tmp/node.py`, where an
    /// argument is the absolute path.
    func mayBeRelative(among arguments: [String]) -> Bool {
        let isPrintedAsAbsolute = path.hasPrefix("/")
        guard isPrintedAsAbsolute else { return true }

        // On macOS, `/tmp` is a link to `/private/tmp`, so the folder need not be a prefix.
        let isInWorkingFolder = path.contains(LocalMachine.workingFolder)
        let isArgument = arguments.contains(String(path))
        return isResolved && isInWorkingFolder && !isArgument
    }
}
