/// The suggestions that the footer shows while the user types a command: the `candidates` that Tab
/// completes, or an `example` of a value.
///
/// Most come from `TypedCommand`, the table of commands. The exception is the command `set`, which
/// changes the settings of a protocol written in Python. Its suggestions come from `assignments`,
/// the present settings, such as `fanout=3`.
extension CommandLine {
    /// The possible completions of the word at the cursor.
    var candidates: [String] {
        if offersCommonWords { return TypedCommand.commonWords }
        if isTypingAssignment { return settingNames(completing: wordBeforeCursor) }
        return TypedCommand.candidates(after: textBeforeCursor)
    }

    /// An example of the value expected at the cursor, such as `50ms`; nil if there are candidates
    /// or nothing is expected.
    var example: String? {
        if isTypingAssignment { return presentValue(after: wordBeforeCursor) }
        return TypedCommand.example(after: textBeforeCursor)
    }

    // MARK: Short lists that Tab expands

    /// True if only the most common commands are offered. That is so on an empty line, where the
    /// first Tab explains those commands, and the second Tab lists all commands.
    var offersCommonWords: Bool { text.isEmpty && tabCount < 2 }

    /// True if the footer offers only the usual rival for the command `race`, which compares the
    /// cluster with another cluster. Tab then lists the other rivals.
    var offersUsualRival: Bool { text == "race " && tabCount == 0 }

    // MARK: The command `set`

    private var isTypingAssignment: Bool {
        !assignments.isEmpty && textBeforeCursor.hasPrefix("set ")
    }

    /// Returns the names that extend `word`, each with its equals sign: `fanout=` for `fan`.
    private func settingNames(completing word: String) -> [String] {
        let names = assignments.map { assignment in "\(assignment.prefix { $0 != "=" })=" }
        return names.filter { $0.hasPrefix(word) && $0 != word }
    }

    /// Returns `now 3` for the word `fanout=`; nil unless `word` is a name with its equals sign.
    private func presentValue(after word: String) -> String? {
        guard word.hasSuffix("="), let assignment = assignments.first(where: { $0.hasPrefix(word) })
        else { return nil }
        return "now \(assignment.dropFirst(word.count))"
    }
}
