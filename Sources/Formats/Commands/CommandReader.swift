import ArgumentParser
import Engine

/// A cursor over the words of a command, which reads the pieces that the grammar is made of: nodes,
/// links, messages and values.
///
/// For example, the arguments of `loss 3 % n0>n1` are a value, `3 %`, and links, `n0>n1`. The
/// methods throw a `ValidationError` that says what is expected: `expected a node, found ','`.
struct CommandReader {
    /// A kind of value that may take several words, such as `3 %` or `1 min 30 s`.
    struct ValueSyntax<Value> {
        /// The words after "expected" in an error.
        let expectation: String
        /// Returns nil if the text is not such a value.
        let parse: (String) -> Value?
    }

    /// One way to read a value from the next words.
    private struct Candidate<Value> {
        let value: Value
        /// A reader of the words after the value.
        let rest: CommandReader
    }

    private static let maxWordsPerValue = 8

    /// The words that have not been read yet.
    private(set) var remainingWords: ArraySlice<CommandWord>

    // The next two flags only choose the advice for words that are left over.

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

    private var nextWord: String? { remainingWords.first?.text }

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
        guard nextWord == word else { return false }
        remainingWords.removeFirst()
        return true
    }

    /// Reads the next word with `parse`, which returns nil unless the word meets the `expectation`.
    mutating func readValue<Value>(_ expectation: String, _ parse: (String) -> Value?) throws
        -> Value
    {
        guard let nextWord, let value = parse(nextWord) else { throw expected(expectation) }
        remainingWords.removeFirst()
        return value
    }

    /// Throws if words are left. For `kill n1 n2`, the error is `put commas between the nodes, or
    /// remove 'n2' at the end`.
    func expectEnd() throws {
        guard let nextWord else { return }

        let removal = "remove '\(remainingWords.text)' at the end"
        guard let alternative = alternative(toRemoving: nextWord) else {
            throw ValidationError(removal)
        }
        throw ValidationError("\(alternative), or \(removal)")
    }

    /// Returns a way to keep a `word` that is left over; nil if none is known.
    private func alternative(toRemoving word: String) -> String? {
        if hasReadList, NodeRangeText.looksLikeNodes(word[...]) {
            return "put commas between the nodes"
        }
        return hasReadName ? "put a name with spaces in double quotes" : nil
    }

    private func expected(_ expectation: String) -> ValidationError {
        let found = nextWord.map { "'\($0)'" } ?? "the end"
        return ValidationError("expected \(expectation), found \(found)")
    }

    // MARK: Nodes

    /// Reads a word that stands for nodes, such as `n3`, `n0-n4`, `"New York"` or `20%`.
    mutating func readNode(_ expectation: String = "a node") throws -> NodeReference {
        let separators = ["|", ">", ","]
        let firstWord = try readValue(expectation) { separators.contains($0) ? nil : $0 }
        let word = readRestOfShare(after: firstWord)

        let beginsWithLetter = word.first?.isLetter ?? false
        if beginsWithLetter, !NodeRangeText.looksLikeNodes(word[...]) { hasReadName = true }
        return NodeReference(word)
    }

    /// Reads the other words of a share that is spelled out: `random 20%`, `20 percent`, or
    /// `20 % of the nodes`. Returns the share as one word, `20%`, or else `firstWord` unchanged.
    private mutating func readRestOfShare(after firstWord: String) -> String {
        var word = firstWord
        if word == "random", let nextWord, nextWord.hasSuffix("%") {
            word = nextWord
            remainingWords.removeFirst()
        }
        if Double(word) != nil, skip("%") || skip("percent") { word += "%" }
        if word.hasSuffix("%"), skip("of") {
            _ = skip("the")
            _ = skip("nodes")
        }
        return word
    }

    /// Reads nodes that are separated by commas: `n1,n3-n5`.
    mutating func readNodes() throws -> [NodeReference] {
        var nodes: [NodeReference] = []
        repeat {
            nodes.append(try readNode("nodes (n3, n0-n4, *)"))
        } while skip(",")

        hasReadList = true
        return nodes
    }

    /// Reads all remaining words as nodes, between which there may be spaces or any of `signs`:
    /// `n3 n4`, or `n3,n4` if the comma is a sign.
    mutating func readRemainingNodes(separatedBy signs: String...) -> [NodeReference] {
        defer { remainingWords = [] }
        return remainingWords.map(\.text).filter { !signs.contains($0) }.map(NodeReference.init)
    }

    /// Reads links in both directions, `n1,n2|n3` or `n1 n3`, or in one direction, `n1>n3`.
    mutating func readLinks() throws -> LinkReference {
        let sources = try readNodes()
        guard !isAtEnd else { throw expected("'|' (both ways) or '>' (one way)") }

        let isOneWay = skip(">")
        if !isOneWay { _ = skip("|") }
        let destinations = try readNodes()
        return LinkReference(sources: sources, destinations: destinations, isMutual: !isOneWay)
    }

    // MARK: Messages

    /// True if `message` or `next` comes next, and is not the name of a sender.
    var isAtMessageReference: Bool { (nextWord == "message" || nextWord == "next") && !isAtSender }

    /// True if `>` follows the next word, as in `n1>n4`.
    private var isAtSender: Bool { remainingWords.dropFirst().first?.text == ">" }

    /// Reads `message 17` or `next n1>n4`. The first word may be left out.
    mutating func readMessageReference() throws -> MessageReference {
        if isAtMessageReference { remainingWords.removeFirst() }

        if isAtSender {
            let source = try readNode()
            remainingWords.removeFirst()  // The `>`.
            return .next(from: source, to: try readNode())
        }

        guard let word = readWord(), let number = Int(digits: word[...]) else {
            throw ValidationError("it must name one message, by its number or as 'next n1>n4'")
        }
        return .number(number)
    }

    // MARK: Values

    /// Reads as many words as `syntax` accepts together: `1 min 30 s`.
    mutating func read<Value>(_ syntax: ValueSyntax<Value>) throws -> Value {
        guard let longest = candidates(for: syntax).first else {
            throw expected(syntax.expectation)
        }
        self = longest.rest
        return longest.value
    }

    /// Reads a value that another command may follow. No command begins with a number, so
    /// `1 d 4` is the value `1` and the command `d 4`, and not one day followed by `4`.
    mutating func read<Value>(beforeCommand syntax: ValueSyntax<Value>) throws -> Value {
        for candidate in candidates(for: syntax) {
            let isBeforeNumber = candidate.rest.nextWord?.first?.isNumber ?? false
            if isBeforeNumber { continue }

            self = candidate.rest
            return candidate.value
        }
        return try read(syntax)
    }

    /// Reads a value and the links after it. The value leaves the words that the links need: in
    /// `500 us eu`, `us` is a group and not a unit.
    mutating func readValueAndLinks<Value>(
        _ syntax: ValueSyntax<Value>
    ) throws -> (Value, LinkReference) {
        for candidate in candidates(for: syntax) {
            var rest = candidate.rest
            guard let links = try? rest.readLinks(), rest.isAtEnd else { continue }

            self = rest
            return (candidate.value, links)
        }

        // No candidate fits. Reading the longest leads to the error, here or in `expectEnd`.
        return (try read(syntax), try readLinks())
    }

    /// Returns each way to read a value from the next words, the longest first.
    private func candidates<Value>(for syntax: ValueSyntax<Value>) -> [Candidate<Value>] {
        let maxWordCount = min(Self.maxWordsPerValue, remainingWords.count)
        var candidates: [Candidate<Value>] = []
        for wordCount in stride(from: maxWordCount, to: 0, by: -1) {
            guard let value = syntax.parse(remainingWords.prefix(wordCount).text) else { continue }
            let rest = CommandReader(remainingWords.dropFirst(wordCount))
            candidates.append(Candidate(value: value, rest: rest))
        }
        return candidates
    }
}

extension CommandReader.ValueSyntax<Double> {
    /// A share above 0, such as `0.3` or `3 %`.
    static var share: Self {
        Self(expectation: "a share above 0 and up to 1") { text in
            guard let share = OptionText.share(text[...]), share > 0 else { return nil }
            return share
        }
    }
}

extension CommandReader.ValueSyntax<TimeSpan> {
    /// The time since the start of the run, in any form that `Instant(text:)` reads: `2s`.
    static var time: Self {
        Self(expectation: "a time, such as 2s or 500ms, up to \(OptionText.longestSpan)") {
            try? Instant(text: $0).sinceStart
        }
    }

    /// A duration above 0, such as `500ms`. A bare number is in `unit`.
    static func duration(in unit: OptionText.Unit) -> Self {
        let expectation =
            "a duration above 0s, such as 4s or 500ms, up to \(OptionText.longestSpan)"
        return Self(expectation: expectation) {
            OptionText.timeSpan($0[...], in: unit, from: .microseconds(1))
        }
    }
}
