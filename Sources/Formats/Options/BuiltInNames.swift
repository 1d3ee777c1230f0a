import CCourses
import Engine
import Text

/// The names of the built-in topologies, protocols, presets and courses, for users who ask.
package enum BuiltInNames {
    package static let courses = (0..<course_count()).map {
        unsafe String(cString: course_name($0))
    }

    /// The subcommands that print these names, as the help lists them.
    static let commands: KeyValuePairs<String, HelpEntry> = [
        "list": HelpEntry(
            label: "list [<kind>]", summary: "List topologies, protocols, presets or courses."),
        "help": HelpEntry(
            label: "help [<name>]", summary: "Describe a listed name, or a subcommand."),
    ]

    /// Returns the list that `words` ask for, as `presets` and `list presets` do; nil if they ask
    /// for none.
    static func list(requestedBy words: [String]) -> String? {
        let requests = ["list", "ls", "presets", "protocols", "topologies", "courses"]
        guard let first = words.first, requests.contains(first), BareWord.option(for: first) == nil
        else { return nil }
        return list(words.last ?? first).helpLines().joined(separator: "\n")
    }

    /// Returns the names of all `courses`, `presets`, `protocols` or `topologies`; for any other
    /// word, the last three.
    static func list(_ subject: String = "") -> String {
        if ["courses", "lessons"].contains(subject) {
            return "The courses are \(courses.joined(separator: ", ")).\n"
                + "Play one with 'gossip-tui lesson NAME', where c lists the chapters."
        }
        let lists = [
            ("topologies", Overlay.choices), ("protocols", Setting.protocols.map(\.name)),
            ("presets", NamedScenario.all.map(\.name)),
        ]
        let chosen = lists.filter { $0.0 == subject }
        return (chosen.isEmpty ? lists : chosen).map {
            "The \($0) are \($1.joined(separator: ", "))."
        }.joined(separator: "\n")
    }

    /// Returns a line on the protocol, preset, topology or course called `name`, and the commands
    /// that run it; nil for any other word.
    static func description(of name: String) -> String? {
        let protocols = Setting.protocols.map {
            (name: $0.name, summary: "a protocol (\($0.summary))")
        }
        let summaries = protocols + NamedScenario.all.map { ($0.name, $0.summary) }
        let topology = "a topology, which 'gossip-lab topology \(name)' describes"
        guard BareWord.names.contains(name) else {
            return courses.contains(name) ? "\(name): a course\n\n  gossip-tui lesson \(name)" : nil
        }

        let summary = summaries.first { $0.name == name }?.summary ?? topology
        let uses = ["", "  gossip-tui \(name)", "  gossip-lab run \(name)"]
        return ("\(name): \(summary)".helpLines() + uses).joined(separator: "\n")
    }
}
