import Engine
package import JSON
import Text

/// The version number of a release, such as 0.9.0.
package struct ReleaseNumber: Comparable, Hashable, Sendable, CustomStringConvertible {
    /// The major, the minor and the patch number.
    private let parts: [Int]

    /// The version of these programs. If it cannot be parsed, it counts as later than any release.
    package static let current = ReleaseNumber(Release.version) ?? ReleaseNumber(.max, 0)

    /// The start of the word by which a `--do` line names a release, as in `version=0.15.0`.
    static let wordPrefix = "version="

    /// The last release that wrote files which do not tell their release.
    private static var lastWithUnnamedFiles: ReleaseNumber { ReleaseNumber(0, 10) }

    init(_ major: Int, _ minor: Int) { parts = [major, minor, 0] }

    /// Creates the number from text such as `0.9.0` or `0.9`; nil for any other text.
    package init?(_ text: some StringProtocol) {
        let words = String(text).split(separator: ".", omittingEmptySubsequences: false)
        let numbers = words.compactMap { Int(digits: $0) }
        guard numbers.count == words.count, (2...3).contains(numbers.count) else { return nil }

        let lacksPatchNumber = numbers.count == 2
        parts = lacksPatchNumber ? numbers + [0] : numbers
    }

    /// Creates the only release that had `engine`; nil if several releases have it.
    init?(having engine: EngineVersion) {
        // Engines 1, 2 and 3 belong to 0.4.0, 0.5.0 and 0.6.0. All later releases have engine 4.
        guard engine.number <= 3 else { return nil }
        self.init(0, 3 + engine.number)
    }

    /// Creates the number of the release that wrote `file`. If the file does not say, this is the
    /// latest release that could have written it.
    package init(of file: JSONValue) {
        let named = ReleaseNumber(file.text(at: "version"))
        let ofEngine = (try? EngineVersion(of: file)).flatMap(ReleaseNumber.init(having:))
        self = named ?? ofEngine ?? Self.lastWithUnnamedFiles
    }

    package var description: String { parts.map(String.init).joined(separator: ".") }

    package static func < (left: Self, right: Self) -> Bool {
        left.parts.lexicographicallyPrecedes(right.parts)
    }
}
