import ArgumentParser
package import Engine

/// The text of a command, and the time that follows it:
///
///     COMMAND@TIME | COMMAND at TIME    [for DURATION | until TIME]
package struct TimedCommandText: Hashable, Sendable {
    /// The times of a command, since the start of the run.
    package struct Time: Hashable, Sendable {
        package let start: TimeSpan
        /// The time given by `for` or `until`, which is after `start`; nil if there is none.
        package let end: TimeSpan?
        /// The words as they were written: `@2`, `at 2s for 4s`.
        package let text: String
    }

    /// The command without its time.
    package let command: String
    /// The time; nil if the text has none.
    package let time: Time?

    private static let signs = "@,"

    /// Splits a single command from its time. The last `at` begins the time, or else the last `@`,
    /// so that names may contain either.
    ///
    /// Throws a `ValidationError` if the time is malformed.
    package init(_ text: String) throws {
        let words = CommandWord.split(text, punctuation: Self.signs)[...]
        let mark = words.indices.last(where: words.hasAt) ?? words.lastIndex { $0.text == "@" }
        var reader = CommandReader(words[(mark ?? words.endIndex)...])
        command = words[..<(mark ?? words.endIndex)].text
        time = mark == nil ? nil : try Time(reading: &reader)
        try reader.expectEnd()
    }

    private init(command: String, time: Time?) { (self.command, self.time) = (command, time) }

    /// Splits a series of commands such as `heap@2 kill n3 at 5s`. Each ends with its time, after
    /// which a comma may follow; only the last can lack a time.
    ///
    /// Throws a `ValidationError` if a time is malformed.
    package static func parseSeries(_ text: String) throws -> [TimedCommandText] {
        var words = CommandWord.split(text, punctuation: signs)[...]
        var series: [TimedCommandText] = []
        while let mark = words.indices.first(where: { words[$0].text == "@" || words.hasAt($0) }) {
            let command = words[..<mark].text
            var reader = CommandReader(words[mark...])
            do {
                series.append(TimedCommandText(command: command, time: try Time(reading: &reader)))
            } catch {
                throw ValidationError("after '\(command)', \(error)")
            }
            _ = reader.skip(",")
            words = reader.remainingWords
        }
        return series + (words.isEmpty ? [] : [TimedCommandText(command: words.text, time: nil)])
    }
}

extension TimedCommandText.Time {
    /// Reads a time, from its `@` or `at` on.
    fileprivate init(reading reader: inout CommandReader) throws {
        let words = reader.remainingWords
        _ = reader.readWord()
        start = try reader.read(beforeCommand: .time)
        if reader.remainingWords.first?.text == "to" {
            throw ValidationError("write 'until' in place of 'to'")
        }
        if reader.skip("for") {
            end = start + (try reader.read(.duration(in: .seconds)))
        } else {
            end = reader.skip("until") ? try reader.read(.time) : nil
        }
        text = words.dropLast(reader.remainingWords.count).text
        if let end, end <= start {
            throw ValidationError("it begins at \(start) and must end later, not at \(end)")
        }
    }
}

extension ArraySlice<CommandWord> {
    /// Returns true if the word at `index` is `at` between spaces. Next to a sign, it is a name.
    fileprivate func hasAt(_ index: Int) -> Bool {
        self[index].text == "at" && self[index].isAfterSpace && index + 1 < endIndex
            && self[index + 1].isAfterSpace
    }
}
