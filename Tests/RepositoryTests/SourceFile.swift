import Foundation
import Synchronization

/// A text file of the repository, with its path from the root.
final class SourceFile: Sendable {
    let path: String
    let text: String
    /// The results of searches in the text, which many tests ask for.
    private let found = Mutex<[String: [String]]>([:])

    /// The files that `all` has returned, by its arguments.
    private static let listings = Mutex<[[String]: [SourceFile]]>([:])

    init(path: String, text: String) { (self.path, self.text) = (path, text) }

    /// The repository's root, two folders above this file's.
    static let root = URL(filePath: #filePath, directoryHint: .notDirectory)
        .deletingLastPathComponent().deletingLastPathComponent().deletingLastPathComponent()

    /// Returns the file at `path` from the root.
    static func read(_ path: String) throws -> SourceFile {
        let url = root.appending(path: path)
        return SourceFile(path: path, text: try String(contentsOf: url, encoding: .utf8))
    }

    /// Returns the files below `folder` whose name ends in `suffix`, in a fixed order.
    static func all(in folder: String, suffix: String = ".swift") throws -> [SourceFile] {
        try listings.withLock { listings in
            if let files = listings[[folder, suffix]] { return files }
            let paths = try FileManager.default.subpathsOfDirectory(
                atPath: root.appending(path: folder).path(percentEncoded: false))
            let files = try paths.filter { $0.hasSuffix(suffix) }.sorted().map {
                try read("\(folder)/\($0)")
            }
            listings[[folder, suffix]] = files
            return files
        }
    }

    /// The path's parts: `Sources`, `Engine`, `Time`, `Instant.swift`.
    var parts: [String] { path.split(separator: "/").map(String.init) }

    /// The path's parts from the folder of the target on.
    private var partsInTarget: ArraySlice<String> {
        let isNested =
            ["Tester", "Support"].contains(parts[1])
            || ["Charts", "GraphLayout", "Homework"].contains(parts.dropFirst(2).first)
        return parts.dropFirst(isNested ? 2 : 1)
    }

    /// The name of the file's target.
    var target: String { partsInTarget.first ?? "" }

    /// The file's folder within its target; nil if it has none.
    var folder: String? { partsInTarget.dropFirst().dropLast().first }

    var lines: [String] { remembered { text.components(separatedBy: "\n") } }

    var lineCount: Int { lines.count - 1 }

    /// The lines without their comments.
    private var codeLines: [String] {
        remembered {
            lines.map { String(Self.withoutComment($0[...])) }
        }
    }

    /// The text without its comments, line for line.
    var code: String { remembered { [codeLines.joined(separator: "\n")] }[0] }

    /// The modules that the file imports, in any form of `import`.
    var imports: [String] {
        names(
            matching:
                /[ \t]*(?:@\w+ |public |package |internal |private )*import (?:struct |enum |func )?(\w+)/
        )
    }

    /// The types that the file declares outside any other.
    var declaredTypes: [String] {
        names(matching: /(?:@?\w+ )*(?:struct|enum|class|actor|protocol|typealias) (\w+)/)
    }

    /// The types that the file extends.
    var extendedTypes: [String] { names(matching: /(?:@?\w+ )*extension (\w+)/) }

    /// All different words of the code, without those in plain strings.
    var words: Set<String> {
        Set(
            remembered {
                let unquoted = code.replacing(/#"[^\n]*"#|"[^"\\\n]*"/, with: "\"\"")
                return Array(Set(unquoted.matches(of: /\w+/).map { String($0.0) }))
            })
    }

    /// Returns the captures of `pattern` at the starts of lines.
    private func names(
        matching pattern: @autoclosure () -> Regex<(Substring, Substring)>, key: String = #function
    )
        -> [String]
    {
        remembered(key) {
            // Compiling a pattern takes longer than looking its results up.
            let regex = pattern()
            return codeLines.compactMap { $0.prefixMatch(of: regex).map { String($0.1) } }
        }
    }

    private func remembered(_ key: String = #function, _ search: () -> [String]) -> [String] {
        if let result = found.withLock({ $0[key] }) { return result }
        let result = search()
        found.withLock { $0[key] = result }
        return result
    }

    /// Returns the line up to a comment. Two slashes in a string do not start one.
    private static func withoutComment(_ line: Substring) -> Substring {
        var isInString = false
        var previous: Character = " "
        for index in line.indices {
            let character = line[index]
            if character == "\"" && previous != "\\" { isInString.toggle() }
            if character == "/" && previous == "/" && !isInString {
                return line[..<line.index(before: index)]
            }
            previous = previous == "\\" && character == "\\" ? " " : character
        }
        return line
    }
}
