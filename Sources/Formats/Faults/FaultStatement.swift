import ArgumentParser
import Engine

/// A `--fault` option with its nodes resolved.
struct FaultStatement: Hashable {
    /// The effect of a statement.
    enum Meaning: Hashable {
        /// Begins a fault, which may have an end of its own.
        case fault(ScheduledFault)
        /// Ends earlier faults at this time since the start of the run.
        case end(FaultEnd, at: TimeSpan)
    }

    /// The statement as the user wrote it.
    let text: String
    /// The effect on the run.
    let meaning: Meaning

    /// The statement as a command-line option, for error messages.
    var optionText: String { "--fault '\(text)'" }
}

extension FaultStatement {
    /// Creates the statement that describes `fault`, including its end.
    init(_ fault: ScheduledFault) { self.init(text: "\(fault)", meaning: .fault(fault)) }

    /// Parses `text`, and looks up its `nodes`. Throws a `ValidationError`.
    init(_ text: String, nodes: NodeResolver) throws {
        let (command, time) = try Self.parse(text)
        switch try command.resolvedChange(nodes) {
        case .begin(let fault):
            var scheduled = ScheduledFault(fault, from: time.start, to: time.end)
            scheduled.share = try command.share(nodes)
            self.init(text: text, meaning: .fault(scheduled))
        case .end(let end): self.init(text: text, meaning: .end(end, at: time.start))
        }
    }

    /// Returns the command and the time in `text`, for which the cluster need not be known.
    ///
    /// Throws a `ValidationError` unless `text` begins or ends a fault at a given time.
    static func parse(_ text: String) throws -> (command: FaultCommand, time: TimedCommandText.Time)
    {
        let timed = try TimedCommandText(text)
        var reader = CommandReader(timed.command)
        let verb = try verb(called: reader.readWord())
        let example = "--fault '\(verb.example) at \(timed.time?.start ?? .seconds(2))'"
        guard let time = timed.time else {
            throw ValidationError("expected 'at' or '@' and a time; an example is \(example)")
        }
        guard case .fault(let command) = try verb.parseCommand(from: reader, example: example)
        else {
            throw ValidationError("'\(timed.command)' is not a fault: give it to '--do'")
        }
        guard time.end == nil || !command.endsFaults else {
            throw ValidationError(
                "'\(verb.name)' has no duration: write '\(timed.command) at \(time.start)'")
        }
        return (command, time)
    }

    private static func verb(called name: String?) throws -> CommandSyntax {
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

/// A statement that ends open-ended faults: those with one target, or all that its verb can undo.
enum FaultEnd: Hashable {
    /// Undoes cuts, losses, duplication and clogs of exactly these links; nil for all links,
    /// partitions included.
    case heal(LinkGroup?)
    /// Undoes the kills that have exactly this target; nil for all kills.
    case restart(NodeTarget?)
    /// Undoes the pauses that have exactly this target; nil for all pauses.
    case resume(NodeTarget?)

    /// Creates the end that undoes `fault` and as little else as possible.
    init(of fault: Fault) {
        switch fault {
        case .partition: self = .heal(nil)
        case .cut(let links), .loss(let links, _), .duplication(let links, _), .clog(let links, _):
            self = .heal(links)
        case .kill(let target): self = .restart(target)
        case .pause(let target): self = .resume(target)
        }
    }

    /// Returns true if this end undoes `fault`.
    func undoes(_ fault: Fault) -> Bool {
        switch (self, FaultEnd(of: fault)) {
        case (.heal(let links?), .heal(let others?)): links.isSame(as: others)
        case (.heal(let links), .heal): links == nil
        case (.restart(let target), .restart(let other)): target == nil || target == other
        case (.resume(let target), .resume(let other)): target == nil || target == other
        default: false
        }
    }

    /// The same verb without a target, which undoes as many faults as it can.
    var withoutTarget: FaultEnd {
        switch self {
        case .heal: .heal(nil)
        case .restart: .restart(nil)
        case .resume: .resume(nil)
        }
    }

    /// The verbs of the faults that `everywhere` undoes.
    var faultVerbs: String {
        switch self {
        case .heal: "cut, partition, loss, duplicate or clog"
        case .restart: "kill"
        case .resume: "pause"
        }
    }
}

extension FaultEnd: CustomStringConvertible {
    /// The end as users write it, without its time: `heal n3|*`, `restart`.
    var description: String {
        switch self {
        case .heal(let links): "heal" + (links.map { " \($0)" } ?? "")
        case .restart(let target): "restart" + (target.map { " \($0)" } ?? "")
        case .resume(let target): "resume" + (target.map { " \($0)" } ?? "")
        }
    }
}
