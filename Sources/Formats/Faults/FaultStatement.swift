import ArgumentParser
import Engine

/// One `--fault` option, with its nodes looked up in the cluster. It either begins a fault, as
/// `cut n3|* at 2s for 4s` does, or ends earlier faults, as `heal at 6s` does.
///
/// `FaultSchedule` combines several statements.
struct FaultStatement: Hashable {
    enum Meaning: Hashable {
        /// Begins a fault, which may have an end of its own.
        case fault(ScheduledFault)
        /// Ends earlier faults at this time since the start of the run.
        case end(FaultEnd, at: TimeSpan)
    }

    /// The statement as the user wrote it.
    let text: String
    let meaning: Meaning

    var optionText: String { "--fault '\(text)'" }
}

extension FaultStatement {
    /// Creates the statement that describes `fault`, including its end.
    init(_ fault: ScheduledFault) { self.init(text: "\(fault)", meaning: .fault(fault)) }

    /// Parses text such as `kill n3 at 2s`. Throws a `ValidationError`.
    init(_ text: String, nodes: NodeResolver) throws {
        let (command, time) = try Self.parse(text)
        switch try command.resolvedChange(nodes) {
        case .begin(let fault):
            var scheduled = ScheduledFault(fault, from: time.start, to: time.end)
            scheduled.share = try command.faultShare(nodes)
            self.init(text: text, meaning: .fault(scheduled))
        case .end(let end): self.init(text: text, meaning: .end(end, at: time.start))
        }
    }

    /// Returns the command and the time in `text`, for which the cluster need not be known.
    ///
    ///     loss 0.3 n0>n1 at 2s until 9s
    ///
    /// Throws a `ValidationError` unless `text` begins or ends a fault at a given time.
    static func parse(_ text: String) throws -> (command: FaultCommand, time: TimedCommandText.Time)
    {
        let timed = try TimedCommandText(text)
        var reader = CommandReader(timed.command)
        let verb = try faultVerb(called: reader.readWord())

        // Errors show an example of the same verb, with the user's time if there is one.
        let example = "--fault '\(verb.example) at \(timed.time?.start ?? .seconds(2))'"
        guard let time = timed.time else {
            throw ValidationError("expected 'at' or '@' and a time; an example is \(example)")
        }

        // A verb such as `duplicate` also begins other commands: `duplicate message 17`.
        guard case .fault(let command) = try verb.parseCommand(from: reader, example: example)
        else {
            throw ValidationError("'\(timed.command)' is not a fault: give it to '--do'")
        }

        let hasDuration = time.end != nil
        if hasDuration && command.endsFaults {
            throw ValidationError(
                "'\(verb.name)' has no duration: write '\(timed.command) at \(time.start)'")
        }
        return (command, time)
    }

    /// Returns the syntax of the fault that begins with `name`, such as `cut`. Throws a
    /// `ValidationError` that lists the verbs if there is none.
    private static func faultVerb(called name: String?) throws -> CommandSyntax {
        let verbs = CommandSyntax.all.filter { $0.faultArguments != nil }
        if let verb = verbs.first(where: { $0.name == name }) { return verb }

        let names = verbs.map(\.name)
        let rule = "it must begin with one of \(names.joined(separator: ", "))"
        guard let name else { throw ValidationError("it is empty: \(rule)") }

        let isOtherCommand = CommandSyntax.named(name) != nil || (try? Command(name)) != nil
        let advice =
            isOtherCommand
            ? "; '--do' takes the other commands" : name.didYouMeanSuffix(among: names)
        throw ValidationError("there is no fault '\(name)': \(rule)\(advice)")
    }
}
