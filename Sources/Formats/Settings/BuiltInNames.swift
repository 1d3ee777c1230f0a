import CCourses
import Engine

/// The names of the built-in topologies, protocols, presets and courses, for the command `list`,
/// the help, and errors about an unknown name.
///
/// A *course* is a series of lessons.
package enum BuiltInNames {
    enum Kind: String, CaseIterable {
        case topologies, protocols, presets, courses

        /// Creates the kind that `word` means, in the singular or the plural; nil if there is none.
        init?(word: String) {
            switch word.lowercased() {
            case "topology", "topologies": self = .topologies
            case "protocol", "protocols": self = .protocols
            case "preset", "presets": self = .presets
            case "course", "courses", "lesson", "lessons": self = .courses
            default: return nil
            }
        }

        var names: [String] {
            switch self {
            case .topologies: ClusterTopology.choices
            case .protocols: Setting.builtInProtocols.map(\.name)
            case .presets: NamedScenario.all.map(\.name)
            case .courses: BuiltInNames.courseNames
            }
        }

        /// The names as a sentence, which begins like "The presets are …". For courses, a second
        /// sentence names the command that plays a course, in which the key `c` lists the chapters.
        var namesSentence: String {
            let sentence = "The \(rawValue) are \(names.joined(separator: ", "))."
            guard self == .courses else { return sentence }
            return sentence
                + "\nPlay one with 'gossip-tui lesson NAME', where c lists the chapters."
        }
    }

    /// The courses, whose Markdown text is compiled into the program by the module `CCourses`.
    package static let courseNames = (0..<course_count()).map {
        unsafe String(cString: course_name($0))
    }

    /// Returns the first sentence below the title of a course; nil if there is no course called
    /// `name`. The text of a course begins like this:
    ///
    ///     # Epidemics
    ///
    ///     A value spreads like an infection: …
    static func summary(ofCourse name: String) -> String? {
        guard let index = courseNames.firstIndex(of: name) else { return nil }
        let text = unsafe String(cString: course_text(Int32(index)))

        let lines = text.split(separator: "\n", omittingEmptySubsequences: false)
        let linesBelowTitle = lines.dropFirst(2)
        let firstParagraph = linesBelowTitle.prefix { !$0.isEmpty }.joined(separator: " ")
        return firstParagraph.prefix { $0 != "." } + "."
    }

    static var allNames: [String] { Kind.allCases.flatMap(\.names) }

    static var allLists: String { Kind.allCases.map(\.namesSentence).joined(separator: "\n") }

    /// Like `allLists`, but only for the kinds of names that can choose a scenario.
    static var scenarioLists: String {
        [Kind.topologies, .protocols, .presets].map(\.namesSentence).joined(separator: "\n")
    }
}
