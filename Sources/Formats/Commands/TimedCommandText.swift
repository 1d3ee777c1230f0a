import ArgumentParser
package import Engine

/// The text of a command, and the time that follows it:
///
///     COMMAND@TIME | COMMAND at TIME    [for DURATION | until TIME]
///
/// For example, `kill n3 at 2s for 4s` has the command `kill n3`, which starts at 2 s and ends at
/// 6 s. The command itself is not parsed here.
package struct TimedCommandText: Hashable, Sendable {
    /// The times of a command, since the start of the run.
    package struct Time: Hashable, Sendable {
        package let start: TimeSpan
        /// The time given by `for` or `until`, which is after `start`; nil if there is none.
        package let end: TimeSpan?
        /// The words as they were written: `@2`, `at 2s for 4s`.
        package let text: String
    }

    package let command: String
    package let time: Time?

    /// The characters that are words of their own, even without spaces around them.
    private static let punctuation = "@,"

    /// Splits a single command from its time: `kill n3@2`. The last `at` begins the time, or else
    /// the last `@`, so that names may contain either: `kill db@eu at 2s` kills `db@eu`.
    ///
    /// Throws a `ValidationError` if the time is malformed.
    package init(_ text: String) throws {
        let words = CommandWord.split(text, punctuation: Self.punctuation)[...]
        let lastAtKeyword = words.indices.last(where: words.isTimeKeyword)
        guard let timeIndex = lastAtKeyword ?? words.lastIndex(where: { $0.text == "@" }) else {
            command = words.text
            time = nil
            return
        }

        var reader = CommandReader(words[timeIndex...])
        command = words[..<timeIndex].text
        time = try Time(reading: &reader)
        try reader.expectEnd()
    }

    private init(command: String, time: Time?) {
        self.command = command
        self.time = time
    }

    /// Splits a series of commands such as `pause n1@2 kill n3 at 5s`. Each ends with its time,
    /// after which a comma may follow; only the last can lack a time.
    ///
    /// Throws a `ValidationError` if a time is malformed.
    package static func parseSeries(_ text: String) throws -> [TimedCommandText] {
        var words = CommandWord.split(text, punctuation: punctuation)[...]
        var series: [TimedCommandText] = []
        while let timeIndex = words.indices.first(where: words.beginsTime) {
            let command = words[..<timeIndex].text
            var reader = CommandReader(words[timeIndex...])
            do {
                series.append(TimedCommandText(command: command, time: try Time(reading: &reader)))
            } catch {
                throw ValidationError("after '\(command)', \(error)")
            }

            _ = reader.skip(",")
            words = reader.remainingWords
        }

        if !words.isEmpty { series.append(TimedCommandText(command: words.text, time: nil)) }
        return series
    }
}

extension TimedCommandText.Time {
    /// Reads `@2`, `at 2s for 4s` or `at 2s until 6s`. The first word must be the `@` or the `at`.
    fileprivate init(reading reader: inout CommandReader) throws {
        let words = reader.remainingWords
        _ = reader.readWord()  // The `@` or the `at`.

        // In a series, another command may follow the time, and must not be taken for its unit.
        start = try reader.read(beforeCommand: .time)

        if reader.skip("for") {
            let duration = try reader.read(.duration(in: .seconds))
            end = start + duration
        } else if reader.skip("until") {
            end = try reader.read(.time)
        } else if reader.remainingWords.first?.text == "to" {
            throw ValidationError("write 'until' in place of 'to'")
        } else {
            end = nil
        }
        text = words.dropLast(reader.remainingWords.count).text

        if let end, end <= start {
            throw ValidationError("it begins at \(start) and must end later, not at \(end)")
        }
    }
}

extension ArraySlice<CommandWord> {
    /// Returns true if the word at `index` is `@` or the keyword `at`.
    fileprivate func beginsTime(_ index: Int) -> Bool {
        self[index].text == "@" || isTimeKeyword(index)
    }

    /// Returns true if the word at `index` is `at` between spaces. Next to `,` or `@`, as in
    /// `kill n1,at@2`, it is a name.
    fileprivate func isTimeKeyword(_ index: Int) -> Bool {
        guard self[index].text == "at", index + 1 < endIndex else { return false }
        return self[index].isAfterSpace && self[index + 1].isAfterSpace
    }
}
