import Engine
import Formats

/// Examples of a command, for a refused line whose meaning could not be guessed. Like the guesses,
/// they need not be valid: `CommandCorrection` tries them in order, and shows the first that works.
///
/// `verb` is the first word of the refused line, and `arguments` are the words after it.
/// `likelyCommandNames` are the commands that `verb` may stand for, the most likely first.
extension CommandGuesser {
    /// Lines that show how the command is used, without regard to the typed arguments.
    var examples: [String] {
        // If the command is only a guess and the user gave arguments, an example might do the
        // opposite of what those arguments ask for.
        let isCommandGuessed = TypedCommand.named(verb) == nil
        if isCommandGuessed && !arguments.isEmpty { return [] }

        // `race` gets no example. Its error for an unknown rival already says what to type.
        guard let name = likelyCommandNames.first, name != "race",
            let command = TypedCommand.named(name)
        else { return [] }

        // Leave out names of protocol files, because trying such a line would read the file.
        let sampleArguments = Self.exampleArguments(for: command, named: name).filter {
            !BareWord.isProtocolFile($0)
        }
        return sampleArguments.map { "\(name) \($0)" } + [name]
    }

    /// Returns the arguments to try in an example of `command`, in order of preference.
    private static func exampleArguments(for command: TypedCommand, named name: String) -> [String]
    {
        var candidates: [String] = []
        // `example` may list alternatives, separated by commas.
        if let firstExample = command.example?.split(separator: ", ").first {
            candidates.append(String(firstExample))
        }
        candidates += command.choices

        // For a setting, try the values that the settings menu offers, the larger half first.
        let menuValues = Setting.named(name)?.menuSteps ?? []
        candidates += menuValues.dropFirst(menuValues.count / 2)
        candidates += menuValues

        // The command may take one node, or two.
        candidates += ["n1", "n0 n1"]
        return candidates
    }
}
