import ArgumentParser
import Engine

/// A cursor over the words of a command, which reads the pieces that the grammar is made of.
///
/// Its methods throw a `ValidationError` that says what is expected.
struct CommandReader {
    /// A kind of value that may take several words, such as `3 %` or `1 min 30 s`.
    struct Quantity<Value> {
        let expectation: String
        let parse: (String) -> Value?
    }

    private static let maxWordsOfQuantity = 8

    /// The words that have not been read yet.
    private(set) var words: ArraySlice<CommandWord>
    /// True if a node has been read that may be the first word of a longer name.
    private var hasReadName = false
    /// True if nodes have been read in a place that takes several.
    private var hasReadList = false

    init(_ words: ArraySlice<CommandWord>) { self.words = words }

    init(_ text: String) { self.init(CommandWord.split(text, signs: CommandWord.nodeSigns)[...]) }

    // MARK: Words

    var isAtEnd: Bool { words.isEmpty }

    /// Returns true if `word` is among the remaining words.
    func contains(_ word: String) -> Bool { words.contains { $0.text == word } }

    /// Reads the next word; nil at the end.
    mutating func word() -> String? { words.popFirst()?.text }

    /// Reads all remaining words as one text.
    mutating func rest() -> String {
        defer { words = [] }
        return words.text
    }

    /// Skips `word` if it comes next. Returns true if it did.
    mutating func skip(_ word: String) -> Bool {
        guard words.first?.text == word else { return false }
        words.removeFirst()
        return true
    }

    /// Reads the next word with `parse`, which returns nil unless the word meets the `expectation`.
    mutating func next<Value>(_ expectation: String, _ parse: (String) -> Value?) throws -> Value {
        guard let word = words.first, let value = parse(word.text) else {
            throw expected(expectation)
        }
        words.removeFirst()
        return value
    }

    /// Throws if words are left.
    func finish() throws {
        guard let next = words.first?.text else { return }
        let advice = [alternative(toRemoving: next), "remove '\(words.text)' at the end"]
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
        let found = words.first.map { "'\($0.text)'" } ?? "the end"
        return ValidationError("expected \(expectation), found \(found)")
    }

    // MARK: Nodes

    mutating func node(_ expectation: String = "a node") throws -> NodeReference {
        var word = try next(expectation) { ["|", ">", ","].contains($0) ? nil : $0 }
        // A share may be spelled out: `random 20%`, `20 percent`, `20 % of the nodes`.
        if word == "random", words.first?.text.hasSuffix("%") == true {
            word = words.removeFirst().text
        }
        if Double(word) != nil, skip("%") || skip("percent") { word += "%" }
        if word.hasSuffix("%"), skip("of") { _ = (skip("the"), skip("nodes")) }

        let isPlainWord = word.first?.isLetter == true && !NodeRangeText.looksLikeNodes(word[...])
        hasReadName = hasReadName || isPlainWord
        return NodeReference(word)
    }

    /// Reads nodes that are separated by commas.
    mutating func nodes() throws -> [NodeReference] {
        var nodes: [NodeReference] = []
        repeat { nodes.append(try node("nodes (n3, n0-n4, *)")) } while skip(",")
        hasReadList = true
        return nodes
    }

    /// Reads all remaining words as nodes, between which there may be spaces or any of `signs`.
    mutating func remainingNodes(separatedBy signs: String...) -> [NodeReference] {
        defer { words = [] }
        return words.map(\.text).filter { !signs.contains($0) }.map(NodeReference.init)
    }

    /// Reads `A|B`, `A>B`, or `A B`, which means `A|B`.
    mutating func links() throws -> LinkReference {
        let sources = try nodes()
        guard !isAtEnd else { throw expected("'|' (both ways) or '>' (one way)") }
        let isMutual = skip("|") || !skip(">")
        return LinkReference(sources: sources, destinations: try nodes(), isMutual: isMutual)
    }

    // MARK: Messages

    /// True if `message` or `next` comes next, and is not the name of a sender.
    var isBeforeMessage: Bool {
        ["message", "next"].contains(words.first?.text) && words.dropFirst().first?.text != ">"
    }

    /// Reads `message 17` or `next n1>n4`. The first word may be left out.
    mutating func message() throws -> MessageReference {
        if isBeforeMessage { words.removeFirst() }
        if words.dropFirst().first?.text == ">" {
            let source = try node()
            words.removeFirst()
            return .next(from: source, to: try node())
        }
        guard let number = word().flatMap({ Int(digits: $0[...]) }) else {
            throw ValidationError("it must name one message, by its number or as 'next n1>n4'")
        }
        return .number(number)
    }

    // MARK: Quantities

    /// Reads as many words as `quantity` accepts together.
    mutating func read<Value>(_ quantity: Quantity<Value>) throws -> Value {
        guard let (value, rest) = readings(of: quantity).first else {
            throw expected(quantity.expectation)
        }
        self = rest
        return value
    }

    /// Reads a quantity that another command may follow. No command begins with a number, so in
    /// `1 d 4`, `d` is a setting and not a day.
    mutating func read<Value>(beforeCommand quantity: Quantity<Value>) throws -> Value {
        for (value, rest) in readings(of: quantity)
        where rest.words.first?.text.first?.isNumber != true {
            self = rest
            return value
        }
        return try read(quantity)
    }

    /// Reads a quantity and the links after it. The quantity leaves the words that the links need:
    /// in `500 us eu`, `us` is a group and not a unit.
    mutating func quantityAndLinks<Value>(
        _ quantity: Quantity<Value>
    ) throws -> (Value, LinkReference) {
        for case (let value, var rest) in readings(of: quantity) {
            guard let links = try? rest.links(), rest.isAtEnd else { continue }
            self = rest
            return (value, links)
        }
        return (try read(quantity), try links())
    }

    /// Returns each way to read `quantity` with the reader after it, the longest first.
    private func readings<Value>(of quantity: Quantity<Value>) -> [(Value, CommandReader)] {
        stride(from: min(Self.maxWordsOfQuantity, words.count), to: 0, by: -1).compactMap { count in
            quantity.parse(words.prefix(count).text).map {
                ($0, CommandReader(words.dropFirst(count)))
            }
        }
    }
}

extension CommandReader.Quantity<Double> {
    static var share: Self {
        Self(expectation: "a share above 0 and up to 1") {
            OptionText.share($0[...]).flatMap { $0 > 0 ? $0 : nil }
        }
    }
}

extension CommandReader.Quantity<TimeSpan> {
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
            OptionText.span($0[...], in: unit, from: .microseconds(1))
        }
    }
}
