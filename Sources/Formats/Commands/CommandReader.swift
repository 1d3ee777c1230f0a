import ArgumentParser
import Engine

/// A cursor over the words of a command, which reads the pieces that the grammar is made of: nodes,
/// links, messages and values.
///
/// For example, the arguments of `loss 3 % n0>n1` are a value, `3 %`, and links, `n0>n1`. The
/// methods throw a `ValidationError` that says what is expected: `expected a node, found ','`.
///
/// The separators `|`, `>` and `,` are words of their own, so `n0>n1` is three words.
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

    private(set) var remainingWords: ArraySlice<CommandWord>

    // The next two flags only choose the advice for words that are left over.

    /// True if a node has been read that may be the first word of a longer name, as `New` in
    /// `kill New York`.
    private var hasReadName = false
    /// True if nodes have been read in a place that takes several, as `n1` in `kill n1 n2`.
    private var hasReadList = false

    init(_ words: ArraySlice<CommandWord>) { self.remainingWords = words }

    init(_ text: String) {
        self.init(CommandWord.split(text, punctuation: CommandWord.nodeSeparators)[...])
    }

    // MARK: Words

    var isAtEnd: Bool { remainingWords.isEmpty }

    private var nextWord: String? { remainingWords.first?.text }

    func contains(_ word: String) -> Bool { remainingWords.contains { $0.text == word } }

    /// Reads the next word; nil at the end.
    mutating func readWord() -> String? { remainingWords.popFirst()?.text }

    mutating func readRemainingText() -> String {
        defer { remainingWords = [] }
        return remainingWords.text
    }

    /// Returns true if `word` came next, and was skipped.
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
        let word = readRestOfPercentage(after: firstWord)

        // A name begins with a letter, but not with `n` and a digit as `n3` does.
        let beginsWithLetter = word.first?.isLetter ?? false
        if beginsWithLetter, !NodeRangeText.looksLikeNodes(word[...]) { hasReadName = true }
        return NodeReference(word)
    }

    /// Reads the rest of a percentage of the nodes that takes several words: `random 20%`,
    /// `20 percent`, or `20 % of the nodes`. Returns it as one word, `20%`. If `firstWord` begins
    /// no percentage, it is returned unchanged.
    private mutating func readRestOfPercentage(after firstWord: String) -> String {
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

    /// Reads all remaining words as nodes, between which there may be spaces or any of the
    /// `separators`: `n3 n4`, or `n3,n4` if the comma is a separator.
    mutating func readRemainingNodes(separatedBy separators: String...) -> [NodeReference] {
        defer { remainingWords = [] }
        let nodeWords = remainingWords.map(\.text).filter { !separators.contains($0) }
        return nodeWords.map(NodeReference.init)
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

    /// True if `message` or `next` comes next as a keyword. In `next>n4`, it is a node's name.
    var isAtMessageReference: Bool { (nextWord == "message" || nextWord == "next") && !isAtSender }

    /// True if `>` follows the next word, as in `n1>n4`.
    private var isAtSender: Bool { remainingWords.dropFirst().first?.text == ">" }

    /// Reads `message 17` or `next n1>n4`. The keyword may be left out: `17`, `n1>n4`.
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

    /// Reads a value that another command may follow: the longest that leaves no number as the next
    /// word, because no command begins with a number.
    ///
    /// In `kill n3@1 d 4@2`, the time is `1`, and the next command sets `d` to 4. The longer
    /// candidate `1 d`, one day, would leave `4`. If all leave a number, the longest is read.
    mutating func read<Value>(beforeCommand syntax: ValueSyntax<Value>) throws -> Value {
        for candidate in candidates(for: syntax) {
            let isBeforeNumber = candidate.rest.nextWord?.first?.isNumber ?? false
            if isBeforeNumber { continue }

            self = candidate.rest
            return candidate.value
        }
        return try read(syntax)
    }

    /// Reads a value and the links after it. The value leaves the words that the links need.
    ///
    /// In `clog 500 us eu`, the longest value is 500 microseconds, but `eu` alone is no link. So
    /// the value is `500`, and the links are those between the groups `us` and `eu`.
    mutating func readValueAndLinks<Value>(
        _ syntax: ValueSyntax<Value>
    ) throws -> (Value, LinkReference) {
        for candidate in candidates(for: syntax) {
            var rest = candidate.rest
            guard let links = try? rest.readLinks(), rest.isAtEnd else { continue }

            self = rest
            return (candidate.value, links)
        }

        // No candidate fits. Read the longest anyway, so that the usual error is thrown, either
        // here or later by `expectEnd`.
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
