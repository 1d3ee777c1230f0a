import ArgumentParser
import Engine

/// Parses the text of a command, which has one of three forms:
///
///     cut n3 n7           a verb with its arguments
///     loss 0.1 rate 5     a series of settings, written like options without their dashes
///     heap                the name of a topology, which is short for `topology heap`
extension Command {
    /// Parses `line`, which has no time such as `@2s`. Throws a `ValidationError` that says what is
    /// expected.
    package init(_ line: String) throws {
        var reader = CommandReader(line)
        let verb = reader.readWord().flatMap(CommandSyntax.named)
        if let verb, !Self.isSetting(line, despite: verb) {
            self = try verb.parseCommand(from: reader, example: verb.example)
            return
        }

        let words = Self.words(of: line)
        let name = words.first ?? ""
        guard Setting(word: name) != nil else { throw Self.unknownCommandError(name) }
        self = .settings(Setting.arguments(for: words))
    }

    private static func unknownCommandError(_ name: String) -> ValidationError {
        let knownNames =
            CommandSyntax.all.map(\.name) + Setting.all.map(\.name) + ClusterTopology.choices
        let advice = name.didYouMeanSuffix(
            among: knownNames,
            or: ": it must begin with a topology such as heap, a fault such as cut or "
                + "kill, the end of one such as heal, broadcast, or a setting such as rate")
        return ValidationError("there is no command '\(name)'\(advice)")
    }

    /// Returns true if `word` is a verb, a setting, or a topology that needs no file, like `heap`.
    package static func canBegin(with word: String) -> Bool {
        CommandSyntax.named(word) != nil || Setting(word: word) != nil
            || ClusterTopology.isFilelessTopology(word)
    }

    /// Returns true if `line` changes settings, although it begins with `verb`. `loss` is both a
    /// verb and a setting: `loss 0.1 n0>n1` is a fault of links, whereas `loss 0.1` and
    /// `loss 0.1 rate 5` are settings.
    private static func isSetting(_ line: String, despite verb: CommandSyntax) -> Bool {
        guard Setting.named(verb.name) != nil else { return false }

        // A setting's value is followed by the end of the line, or by the next setting. The `%` of
        // `loss 10 %` belongs to the value.
        let words = CommandWord.split(line).map(\.text).filter { $0 != "%" }
        let wordsAfterNameAndValue = words.dropFirst(2)
        guard let wordAfterValue = wordsAfterNameAndValue.first else { return true }
        return Setting(word: wordAfterValue) != nil
    }

    /// Returns the words of a line without nodes, such as settings. A number and its unit are one
    /// word, and so is a quotation. The name of a topology is short for `topology` and that name.
    ///
    ///     heap latency 50 ms   →   ["topology", "heap", "latency", "50ms"]
    package static func words(of line: String) -> [String] {
        var words: [String] = []
        for word in CommandWord.split(line).map(\.text.unquoted) {
            if isUnit(word, after: words) {
                words[words.count - 1] += word
            } else {
                words.append(word)
            }
        }

        guard let first = words.first, ClusterTopology.isFilelessTopology(first) else {
            return words
        }
        return ["topology"] + words
    }

    /// Returns true if `word` is the unit of the last of the `earlier` words, as in `50 ms`.
    private static func isUnit(_ word: String, after earlier: [String]) -> Bool {
        guard let number = earlier.last else { return false }

        // `requests` is both a unit and another name of the setting `rate`. Such a word is a unit
        // only after a value of that same setting, as in `rate 5 requests`. In
        // `loss 0.1 requests 5`, it begins the next setting.
        let settingOfNumber = earlier.dropLast().last.flatMap(Setting.init(word:))
        if let setting = Setting(word: word), setting.name != settingOfNumber?.name { return false }

        return word == "%" || isQuantity("\(number) \(word)"[...])
    }

    /// Returns true for a duration, a size, a bandwidth or a rate: `2 min`, `10 kB`, `100 ops/s`.
    private static func isQuantity(_ text: Substring) -> Bool {
        let beginsWithDigit = text.first?.isNumber ?? false
        return OptionText.timeSpan(text) != nil
            || OptionText.bytes(text) != nil
            || OptionText.bitsPerSecond(text) != nil
            || (beginsWithDigit && OptionText.rate(text) != nil)
    }
}
