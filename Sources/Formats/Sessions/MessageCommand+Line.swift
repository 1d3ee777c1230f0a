import ArgumentParser
package import Engine
import Text

/// Commands for single messages as text: `drop message 17`, `delay next n1>n4 500ms`.
extension MessageCommand {
    /// The delay of a command that names none.
    package static let defaultDelay = TimeSpan.milliseconds(500)

    package var line: String {
        let object =
            switch target {
            case .number(let number): "message \(number)"
            case .next(let source, let destination): "next \(source)>\(destination)"
            }
        return switch effect {
        case .drop: "drop \(object)"
        case .duplicate: "duplicate \(object)"
        case .delay(let span): "delay \(object) \(span)"
        }
    }

    /// Creates a command from its words; nil if they are another kind of command. `message` and
    /// `next` may be left out, except after `duplicate`, which is also a fault of links.
    ///
    /// Throws a `ValidationError` that says what is expected.
    package init?(words: [String], nodeCount: Int) throws {
        guard let verb = words.first, ["drop", "duplicate", "delay"].contains(verb) else {
            return nil
        }
        var rest = words.dropFirst()
        if rest.first == "message" || rest.first == "next" {
            rest.removeFirst()
        } else if verb == "duplicate" {
            return nil
        }
        let ending = verb == "delay" ? " 500ms" : ""
        let usage = ValidationError(
            "'\(words.joined(separator: " "))' must name one message, as in "
                + "'\(verb) message 17\(ending)' or '\(verb) next n1>n4\(ending)'")
        guard let name = rest.popFirst(), rest.count <= (verb == "delay" ? 1 : 0),
            let target = try Target(name, nodeCount: nodeCount)
        else { throw usage }
        switch verb {
        case "drop": self.init(.drop, target)
        case "duplicate": self.init(.duplicate, target)
        default: self.init(.delay(try rest.first.map(Self.delay) ?? Self.defaultDelay), target)
        }
    }

    /// Returns the delay that `text` describes, or throws a `ValidationError`.
    package static func delay(_ text: String) throws -> TimeSpan {
        guard text.last?.isLetter == true, let span = OptionText.span(text[...]), span > .zero,
            span <= .seconds(3_600)
        else {
            throw ValidationError(
                "'\(text)' is not a delay: give a time of up to an hour with its unit, such as 500ms"
            )
        }
        return span
    }
}

extension MessageCommand.Target {
    fileprivate init?(_ text: String, nodeCount: Int) throws {
        let ends = text.split(separator: ">", omittingEmptySubsequences: false)
        if ends.count == 2 {
            self = .next(
                from: try NodeID(name: String(ends[0]), nodeCount: nodeCount),
                to: try NodeID(name: String(ends[1]), nodeCount: nodeCount))
        } else if let number = Int(digits: text[...]) {
            self = .number(number)
        } else {
            return nil
        }
    }
}

extension Session {
    /// The time for which an endless session is searched for a message that a command names.
    private static let searchTime = TimeSpan.seconds(60)

    /// Throws a `ValidationError` if a command names the number of a message that has already
    /// arrived, or is never sent. Only a run can tell, so this runs up to the last such message.
    func checkMessageCommands() throws {
        let commands = entries.map(\.liveCommand)
        guard let highest = commands.compactMap(\.messageNumber).max() else { return }
        var run = WatchedRun(scenario)
        for entry in entries {
            run.run(until: entry.moment.instant)
            try run.check(entry.liveCommand)
            run.apply(entry.liveCommand)
        }
        let limit = scenario.workload.timeLimit.map { Instant.zero + $0 + scenario.recovery }
        let last = end?.instant ?? limit ?? run.now + Self.searchTime
        while run.messageCount <= highest, run.now < last, run.phase != .finished {
            run.run(until: min(last, run.now + .milliseconds(100)))
        }
        try run.checkHasSent(messagesOf: commands)
    }
}

extension WatchedRun {
    /// Throws a `ValidationError` if `command` names a message that is no longer in flight.
    package func check(_ command: LiveCommand) throws {
        guard let number = command.messageNumber, number < messageCount,
            !isInFlight(message: number)
        else { return }
        let time = now.sinceStart.inSeconds.plain
        guard let record = message(number: number), let end = record.endedAt else {
            throw ValidationError(
                "message \(number) is no longer in flight at \(time) s: give an earlier time")
        }
        let fate = record.fate == .delivered ? "has already arrived" : "is already lost"
        throw ValidationError(
            "message \(number) \(fate) at \(time) s: give a time before "
                + "\(end.sinceStart.inSeconds.plain) s")
    }

    /// Throws a `ValidationError` if one of `commands` names a message that has not been sent.
    package func checkHasSent(messagesOf commands: [LiveCommand]) throws {
        guard let highest = commands.compactMap(\.messageNumber).max(), messageCount <= highest
        else { return }
        throw ValidationError(
            "there is no message \(highest): by \(now.sinceStart.inSeconds.plain) s, the nodes "
                + "have sent \(messageCount.of("message")), numbered from 0")
    }
}

extension LiveCommand {
    fileprivate var messageNumber: Int? {
        if case .message(let command) = self { command.number } else { nil }
    }
}
