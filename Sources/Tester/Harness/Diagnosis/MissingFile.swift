/// A file that the system or a runtime could not find, according to a line of standard error.
struct MissingFile {
    /// The phrases of runtimes that make a path absolute before they print it.
    private static let resolvingPhrases = [
        "can't open file", "Cannot find module", "could not find `Cargo.toml`",
    ]
    private static let otherPhrases = [
        "No such file or directory", "no such file or directory", "o such file",
        "Could not find or load main class", "Unable to access jarfile", "go.mod file not found",
    ]

    /// The word that most likely is the path; empty if the line has none.
    private var path: Substring = ""
    private var isResolved = false

    /// Reads a line; nil unless it is about a missing file.
    init?(_ line: Substring) {
        if line.contains(" ./") && line.hasSuffix("not found") { return }
        guard
            let phrase = (Self.resolvingPhrases + Self.otherPhrases).first(where: {
                line.contains($0)
            }),
            let range = line.firstRange(of: phrase)
        else { return nil }

        // Python, Ruby and Node print the path after the phrase; Go, Java and shells before it.
        let words = { (text: Substring) in text.split { " '\"`:,()".contains($0) } }
        let later = words(line[range.upperBound...]).first { $0.contains("/") || $0.contains(".") }
        path = later ?? words(line[..<range.lowerBound]).last ?? ""
        isResolved = Self.resolvingPhrases.contains(phrase)
    }

    /// Returns false if the program, or one of its `arguments`, has asked for an absolute path.
    func mayBeRelative(among arguments: [String]) -> Bool {
        guard path.hasPrefix("/") else { return true }
        // On macOS, the working folder is a link to a longer path.
        return isResolved && path.contains(LocalMachine.workingFolder)
            && !arguments.contains(String(path))
    }
}
