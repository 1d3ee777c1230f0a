import Engine
import Formats

/// The notice for a refused command, with a similar line that works.
///
/// A `CommandGuesser` guesses freely at what was meant, such as `partition n3,n4` for
/// `isolate 3 4`. That is safe because each guess is tried on the present cluster before the user
/// sees it. If no guess works, the notice may offer an example of the command instead.
struct CommandCorrection {
    private let context: ActionContext
    private let line: String
    /// The first word exactly as it was typed, for the text of the notice.
    private let typedWord: String
    private let guesser: CommandGuesser

    init(of line: String, in context: ActionContext) {
        self.context = context
        self.line = line
        typedWord = Command.words(of: line).first ?? ""
        guesser = CommandGuesser(line)
    }

    /// Returns the notice for the `error` of the typed line, with the first guess or example that
    /// works.
    ///
    /// `accepts` tries a line without changing the dashboard. It has four outcomes:
    ///
    ///     true                 the line would do something
    ///     false                the line is not worth suggesting
    ///     throws NoChange      the line is valid, but the cluster already has what it asks for
    ///     throws other errors  the line is wrong
    ///
    /// `confirms` returns true for a line that only confirms a present setting. Such a line may be
    /// what the user meant, but as an example it would show nothing.
    func refusal(
        after error: any Error, trying accepts: (String) throws -> Bool,
        confirms: (String) -> Bool = { _ in false }
    ) -> ActionResult {
        let errorText = Self.dashboardText(of: error)
        if error is TypedCommand.NoChange { return .notice(errorText) }

        if let result = noticeForGuess(trying: accepts) { return result }

        let example = guesser.examples.first { (try? accepts($0)) == true && !confirms($0) }
        guard let example else { return .notice(errorText) }
        return ActionResult(
            notice: unknownWordReason ?? removingEnding(from: errorText),
            advice: "an example is \(context.typedCommand(example))")
    }

    /// Returns the notice for the first guess that works or is already in effect; nil for none.
    private func noticeForGuess(trying accepts: (String) throws -> Bool) -> ActionResult? {
        for guess in guesser.guesses {
            do {
                guard try accepts(guess) else { continue }
                // Leave out the original error, whose advice may contradict the guess.
                let reason = unknownWordReason ?? "'\(line)' does not work"
                return ActionResult(notice: reason, advice: "try \(context.typedCommand(guess))")
            } catch let noChange as TypedCommand.NoChange {
                return .notice("\(noChange)")
            } catch {
                continue
            }
        }
        return nil
    }

    // MARK: The text of the notice

    /// Returns the text of `error` on one line, with `latency` in place of `--latency`: the
    /// dashboard's command line does not need the dashes before options.
    private static func dashboardText(of error: any Error) -> String {
        let oneLine = "\(error)".replacing("\n", with: " ")
        return oneLine.replacing(/(?<before>^|[ '])--(?=[a-z])/) { $0.output.before }
    }

    /// The reason for the refusal if the first word is no command; otherwise nil.
    private var unknownWordReason: String? {
        TypedCommand.named(typedWord) == nil ? "there is no command '\(typedWord)'" : nil
    }

    /// Returns `errorText` without its ending, so that an example that works can follow.
    private func removingEnding(from errorText: String) -> String {
        var endings = [".", "?"]
        // An error may already end with its command's standard example: "; an example is …".
        if let syntax = CommandSyntax.named(typedWord) {
            endings.insert(CommandSyntax.errorSuffix(showing: syntax.example), at: 0)
        }

        guard let ending = endings.first(where: errorText.hasSuffix) else { return errorText }
        return String(errorText.dropLast(ending.count))
    }
}
