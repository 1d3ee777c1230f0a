import ArgumentParser
import Engine

/// A line is a verb with its arguments, or a series of settings.
extension Command {
    /// Parses `line`, which has no time. Throws a `ValidationError` that says what is expected.
    package init(_ line: String) throws {
        var reader = CommandReader(line)
        if let verb = reader.readWord().flatMap(CommandSyntax.named),
            !Self.isSetting(line, despite: verb)
        {
            self = try verb.parseCommand(from: reader, example: verb.example)
            return
        }
        let words = Self.words(of: line)
        let name = words.first ?? ""
        guard Setting(word: name) != nil else {
            let names = CommandSyntax.all.map(\.name) + Setting.all.map(\.name) + Overlay.choices
            throw ValidationError(
                "there is no command '\(name)'"
                    + name.didYouMeanSuffix(
                        among: names,
                        or: ": it must begin with a topology such as heap, a fault such as cut or "
                            + "kill, the end of one such as heal, broadcast, or a setting such as "
                            + "rate"))
        }
        self = .settings(Setting.arguments(for: words))
    }

    /// Returns true if `word` is a verb, a setting or the name of a topology.
    package static func canBegin(with word: String) -> Bool {
        CommandSyntax.named(word) != nil || Setting(word: word) != nil
            || Overlay.isFilelessTopology(word)
    }

    /// Returns true if a verb is the name of a setting in `line`. `loss 0.1 n0>n1` is a fault of
    /// links, whereas `loss 0.1` and `loss 0.1 rate 5` are settings.
    private static func isSetting(_ line: String, despite verb: CommandSyntax) -> Bool {
        guard Setting.named(verb.name) != nil else { return false }
        let words = CommandWord.split(line).map(\.text).filter { $0 != "%" }
        return words.count < 3 || Setting(word: words[2]) != nil
    }

    /// Returns the words of a line without nodes, such as settings. A number and its unit are one
    /// word, and so is a quotation. The name of a topology is short for `topology` and that name.
    package static func words(of line: String) -> [String] {
        var words: [String] = []
        for word in CommandWord.split(line).map(\.text.unquoted) {
            // 'requests' is a unit in 'rate 5 requests', and a setting in 'loss 0.1 requests 5'.
            let owner = words.dropLast().last.flatMap(Setting.init(word:))
            let isSetting = Setting(word: word).map { $0.name != owner?.name } ?? false
            if let last = words.last, !isSetting, word == "%" || isQuantity("\(last) \(word)"[...])
            {
                words[words.count - 1] += word
            } else {
                words.append(word)
            }
        }
        return words.first.map(Overlay.isFilelessTopology) == true ? ["topology"] + words : words
    }

    private static func isQuantity(_ text: Substring) -> Bool {
        OptionText.timeSpan(text) != nil || OptionText.bytes(text) != nil
            || OptionText.bitsPerSecond(text) != nil
            || text.first?.isNumber == true && OptionText.rate(text) != nil
    }
}
