import ArgumentParser
import Engine

/// A cursor over the words of a command, which reads the pieces that the grammar is made of.
///
/// Its methods throw a `ValidationError` that says what is expected.
struct CommandReader {
    /// A kind of value that may take several words, such as `3 %` or `1 min 30 s`.
    struct ValueSyntax<Value> {
        let expectation: String
        let parse: (String) -> Value?
    }

    private static let maxWordsOfQuantity = 8

    /// The words that have not been read yet.
    private(set) var remainingWords: ArraySlice<CommandWord>
    /// True if a node has been read that may be the first word of a longer name.
    private var hasReadName = false
    /// True if nodes have been read in a place that takes several.
    private var hasReadList = false

    init(_ words: ArraySlice<CommandWord>) { self.remainingWords = words }

    init(_ text: String) {
        self.init(CommandWord.split(text, punctuation: CommandWord.nodeSeparators)[...])
    }

    // MARK: Words

    var isAtEnd: Bool { remainingWords.isEmpty }

    /// Returns true if `word` is among the remaining words.
    func contains(_ word: String) -> Bool { remainingWords.contains { $0.text == word } }

    /// Reads the next word; nil at the end.
    mutating func readWord() -> String? { remainingWords.popFirst()?.text }

    /// Reads all remaining words as one text.
    mutating func readRemainingText() -> String {
        defer { remainingWords = [] }
        return remainingWords.text
    }

    /// Skips `word` if it comes next. Returns true if it did.
    mutating func skip(_ word: String) -> Bool {
        guard remainingWords.first?.text == word else { return false }
        remainingWords.removeFirst()
        return true
    }

    /// Reads the next word with `parse`, which returns nil unless the word meets the `expectation`.
    mutating func readValue<Value>(_ expectation: String, _ parse: (String) -> Value?) throws
        -> Value
    {
        guard let word = remainingWords.first, let value = parse(word.text) else {
            throw expected(expectation)
        }
        remainingWords.removeFirst()
        return value
    }

    /// Throws if words are left.
    func expectEnd() throws {
        guard let next = remainingWords.first?.text else { return }
        let advice = [alternative(toRemoving: next), "remove '\(remainingWords.text)' at the end"]
        throw ValidationError(advice.compactMap(\.self).joined(separator: ", or "))
    }

    /// Returns a way to keep a `word` that is left over; nil if none is known.
    private func alternative(toRemoving word: String) -> String? {
        if hasReadList, NodeRangeText.looksLikeNodes(word[...]) {
            return "put commas between the nodes"
        }
        return hasReadName ? "put a name with spaces in double quotes" : nil
    }

    private func expected(_ expectation: String) -> ValidationError {
        let found = remainingWords.first.map { "'\($0.text)'" } ?? "the end"
        return ValidationError("expected \(expectation), found \(found)")
    }

    // MARK: Nodes

    mutating func readNode(_ expectation: String = "a node") throws -> NodeReference {
        var word = try readValue(expectation) { ["|", ">", ","].contains($0) ? nil : $0 }
        // A share may be spelled out: `random 20%`, `20 percent`, `20 % of the nodes`.
        if word == "random", remainingWords.first?.text.hasSuffix("%") == true {
            word = remainingWords.removeFirst().text
        }
        if Double(word) != nil, skip("%") || skip("percent") { word += "%" }
        if word.hasSuffix("%"), skip("of") { _ = (skip("the"), skip("nodes")) }

        let isPlainWord = word.first?.isLetter == true && !NodeRangeText.looksLikeNodes(word[...])
        hasReadName = hasReadName || isPlainWord
        return NodeReference(word)
    }

    /// Reads nodes that are separated by commas.
    mutating func readNodes() throws -> [NodeReference] {
        var nodes: [NodeReference] = []
        repeat { nodes.append(try readNode("nodes (n3, n0-n4, *)")) } while skip(",")
        hasReadList = true
        return nodes
    }

    /// Reads all remaining words as nodes, between which there may be spaces or any of `signs`.
    mutating func readRemainingNodes(separatedBy signs: String...) -> [NodeReference] {
        defer { remainingWords = [] }
        return remainingWords.map(\.text).filter { !signs.contains($0) }.map(NodeReference.init)
    }

    /// Reads `A|B`, `A>B`, or `A B`, which means `A|B`.
    mutating func readLinks() throws -> LinkReference {
        let sources = try readNodes()
        guard !isAtEnd else { throw expected("'|' (both ways) or '>' (one way)") }
        let isMutual = skip("|") || !skip(">")
        return LinkReference(sources: sources, destinations: try readNodes(), isMutual: isMutual)
    }

    // MARK: Messages

    /// True if `message` or `next` comes next, and is not the name of a sender.
    var isAtMessageReference: Bool {
        ["message", "next"].contains(remainingWords.first?.text)
            && remainingWords.dropFirst().first?.text != ">"
    }

    /// Reads `message 17` or `next n1>n4`. The first word may be left out.
    mutating func readMessageReference() throws -> MessageReference {
        if isAtMessageReference { remainingWords.removeFirst() }
        if remainingWords.dropFirst().first?.text == ">" {
            let source = try readNode()
            remainingWords.removeFirst()
            return .next(from: source, to: try readNode())
        }
        guard let number = readWord().flatMap({ Int(digits: $0[...]) }) else {
            throw ValidationError("it must name one message, by its number or as 'next n1>n4'")
        }
        return .number(number)
    }

    // MARK: Quantities

    /// Reads as many words as `quantity` accepts together.
    mutating func read<Value>(_ quantity: ValueSyntax<Value>) throws -> Value {
        guard let (value, rest) = readings(of: quantity).first else {
            throw expected(quantity.expectation)
        }
        self = rest
        return value
    }

    /// Reads a quantity that another command may follow. No command begins with a number, so in
    /// `1 d 4`, `d` is a setting and not a day.
    mutating func read<Value>(beforeCommand quantity: ValueSyntax<Value>) throws -> Value {
        for (value, rest) in readings(of: quantity)
        where rest.remainingWords.first?.text.first?.isNumber != true {
            self = rest
            return value
        }
        return try read(quantity)
    }

    /// Reads a quantity and the links after it. The quantity leaves the words that the links need:
    /// in `500 us eu`, `us` is a group and not a unit.
    mutating func readValueAndLinks<Value>(
        _ quantity: ValueSyntax<Value>
    ) throws -> (Value, LinkReference) {
        for case (let value, var rest) in readings(of: quantity) {
            guard let links = try? rest.readLinks(), rest.isAtEnd else { continue }
            self = rest
            return (value, links)
        }
        return (try read(quantity), try readLinks())
    }

    /// Returns each way to read `quantity` with the reader after it, the longest first.
    private func readings<Value>(of quantity: ValueSyntax<Value>) -> [(Value, CommandReader)] {
        stride(from: min(Self.maxWordsOfQuantity, remainingWords.count), to: 0, by: -1).compactMap {
            count in
            quantity.parse(remainingWords.prefix(count).text).map {
                ($0, CommandReader(remainingWords.dropFirst(count)))
            }
        }
    }
}

extension CommandReader.ValueSyntax<Double> {
    static var share: Self {
        Self(expectation: "a share above 0 and up to 1") {
            OptionText.share($0[...]).flatMap { $0 > 0 ? $0 : nil }
        }
    }
}

extension CommandReader.ValueSyntax<TimeSpan> {
    /// The time since the start of the run, in any form that `Instant(text:)` reads.
    static var time: Self {
        Self(expectation: "a time, such as 2s or 500ms, up to \(OptionText.longestSpan)") {
            try? Instant(text: $0).sinceStart
        }
    }

    /// A duration whose bare number is in `unit`.
    static func duration(in unit: OptionText.Unit) -> Self {
        let expectation =
            "a duration above 0s, such as 4s or 500ms, up to \(OptionText.longestSpan)"
        return Self(expectation: expectation) {
            OptionText.timeSpan($0[...], in: unit, from: .microseconds(1))
        }
    }
}
