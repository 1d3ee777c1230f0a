import Text

/// The line that the user types after `:`, with a small editor: the keys of a shell, a history,
/// and completion with Tab. `TypedCommand` parses the finished line.
struct CommandLine: Hashable {
    /// The longest text that can be pasted, in characters; commands are much shorter.
    private static let maxPasteLength = 2_000

    private(set) var text = ""
    /// The number of characters before the cursor, 0...text.count.
    private(set) var cursor = 0
    /// Earlier lines, oldest first.
    let history: [String]
    /// The index in `history` of the line being shown; `history.count` for the new line.
    private var historyIndex: Int
    /// The unfinished line, kept while the user browses the history.
    private var draft = ""
    /// The number of times that Tab was pressed on this line.
    private(set) var tabCount = 0
    /// True if the whole text is selected, as it is after the line was refused. Typing then
    /// replaces the text, whereas an editing key only ends the selection.
    private(set) var isSelected: Bool
    /// The settings of a protocol file with their present values, such as `fanout=3`. The command
    /// `set` changes them.
    let assignments: [String]

    init(
        _ text: String = "", isSelected: Bool = false, history: [String] = [],
        assignments: [String] = []
    ) {
        self.isSelected = isSelected
        self.history = history
        self.assignments = assignments
        historyIndex = history.count
        replaceAll(with: text)
    }

    // MARK: Keys

    /// A terminal sends Tab as Ctrl-I.
    private static let tab = Key.control("i")

    /// Returns the action of `key` while the line is open; nil if the key is ignored.
    func action(for key: Key) -> Action? {
        switch key {
        case .escape: .close
        case .backspace where text.isEmpty: .close
        case .enter: .input(.runLine)
        case .control("c"): .quit
        case .mouse: nil
        default: .input(.edit(key))
        }
    }

    /// Applies an editing key. Other keys are ignored.
    mutating func edit(with key: Key) {
        if isSelected {
            isSelected = false
            if replacesSelectedText(key) { replaceAll(with: "") }
        }

        switch key {
        // Typing. A second blank is ignored, because completion may have added the first.
        case " " where textBeforeCursor.hasSuffix(" "): break
        case .character(let character) where Self.accepts(character): insert(String(character))
        case .paste(let pasted): insert(Self.line(from: pasted))
        case Self.tab: complete()

        // Deleting a character, a word, the rest of the line, or the whole line.
        case .backspace: replace(last: min(1, cursor), with: "")
        case .delete: text = textBeforeCursor + text.dropFirst(cursor + 1)
        case .control("w"): replace(last: distanceToWordStart, with: "")
        case .alt("d"): text = textBeforeCursor + textAfterCursor.dropFirst(distanceToWordEnd)
        case .control("k"): text = textBeforeCursor
        case .control("u"): replaceAll(with: "")

        // Moving the cursor.
        case .left: cursor = max(0, cursor - 1)
        case .right: cursor = min(text.count, cursor + 1)
        case .alt("b"): cursor -= distanceToWordStart
        case .alt("f"): cursor += distanceToWordEnd
        case .control("a"): cursor = 0
        case .control("e"): cursor = text.count

        // Browsing the history.
        case .up, .control("p"): recall(historyIndex - 1)
        case .down, .control("n"): recall(historyIndex + 1)
        default: break
        }
    }

    /// Returns true if `key` discards the selected text, rather than edit it.
    private func replacesSelectedText(_ key: Key) -> Bool {
        if case .character = key { return true }
        if case .paste = key { return true }

        // The error for an unknown command may tell the user to press Tab for a list of commands.
        // That needs an empty line, so Tab discards an unknown command that it cannot complete.
        guard key == Self.tab, candidates.isEmpty else { return false }
        let firstWord = text.prefix { $0 != " " }
        return TypedCommand.named(firstWord) == nil
    }

    /// Returns true for printable ASCII, and for other letters that are one cell wide, which names
    /// of nodes may have.
    private static func accepts(_ character: Character) -> Bool {
        let deleteCharacter: Character = "\u{7f}"
        if character.isASCII { return character >= " " && character != deleteCharacter }
        return character.isLetter && String(character).displayWidth == 1
    }

    /// Returns pasted text as a single line of accepted characters.
    private static func line(from text: String) -> String {
        text.prefix(maxPasteLength)
            .filter { $0.isWhitespace || accepts($0) }
            .split(whereSeparator: \.isWhitespace).joined(separator: " ")
    }

    // MARK: The text around the cursor

    private var textBeforeCursor: String { String(text.prefix(cursor)) }
    private var textAfterCursor: String { String(text.dropFirst(cursor)) }
    /// The text between the last blank before the cursor, and the cursor.
    private var wordBeforeCursor: String {
        String(textBeforeCursor.reversed().prefix { $0 != " " }.reversed())
    }

    // The number of characters from the cursor back to the start of a word, and on to the end of a
    // word.
    private var distanceToWordStart: Int { Self.countThroughWord(in: textBeforeCursor.reversed()) }
    private var distanceToWordEnd: Int { Self.countThroughWord(in: textAfterCursor) }

    /// Returns the number of characters in any leading blanks and in the word after them.
    private static func countThroughWord(in characters: some Collection<Character>) -> Int {
        let rest = characters.drop { $0 == " " }.drop { $0 != " " }
        return characters.count - rest.count
    }

    // MARK: Changing the text

    /// Extends the word at the cursor as far as all candidates agree.
    private mutating func complete() {
        tabCount += 1
        let candidates = candidates
        guard let first = candidates.first else { return }

        let commonPrefix = candidates.dropFirst().reduce(first) { prefix, candidate in
            let sharedCount = zip(prefix, candidate).prefix { $0 == $1 }.count
            return String(prefix.prefix(sharedCount))
        }
        // A finished word gets a blank, unless a value must follow its `=`.
        let isFinished = candidates.count == 1 && !commonPrefix.hasSuffix("=")
        replace(last: wordBeforeCursor.count, with: isFinished ? commonPrefix + " " : commonPrefix)
    }

    private mutating func insert(_ new: String) { replace(last: 0, with: new) }

    /// Replaces the `count` characters before the cursor.
    private mutating func replace(last count: Int, with new: String) {
        let start = textBeforeCursor.dropLast(count) + new
        text = start + textAfterCursor
        cursor = start.count
    }

    /// Replaces the whole text, and puts the cursor at its end.
    private mutating func replaceAll(with line: String) {
        text = line
        cursor = line.count
    }

    /// Shows the line of the history at `index`, or the draft after the last line.
    private mutating func recall(_ index: Int) {
        guard index != historyIndex, (0...history.count).contains(index) else { return }
        if historyIndex == history.count { draft = text }
        historyIndex = index
        replaceAll(with: index == history.count ? draft : history[index])
    }

    // MARK: Suggestions

    // The footer shows these while the user types. Most come from `TypedCommand`, but those of the
    // command `set` come from `assignments`.

    var candidates: [String] {
        if offersCommonWords { return TypedCommand.commonWords }
        if isTypingAssignment { return settingNames(completing: wordBeforeCursor) }
        return TypedCommand.candidates(after: textBeforeCursor)
    }

    /// An example of the value expected at the cursor, such as `50ms`; nil if there are candidates
    /// or nothing is expected.
    var example: String? {
        if isTypingAssignment { return presentValue(after: wordBeforeCursor) }
        return TypedCommand.example(after: textBeforeCursor)
    }

    // MARK: Short lists that Tab expands

    /// True if only the most common commands are offered. That is so on an empty line, where the
    /// first Tab explains those commands, and the second Tab lists all commands.
    var offersCommonWords: Bool { text.isEmpty && tabCount < 2 }

    /// True if the footer offers only the usual rival for the command `race`. Tab then lists the
    /// other rivals.
    var offersUsualRival: Bool { text == "race " && tabCount == 0 }

    // MARK: The command `set`

    private var isTypingAssignment: Bool {
        !assignments.isEmpty && textBeforeCursor.hasPrefix("set ")
    }

    /// Returns the names that extend `word`, each with its equals sign: `fanout=` for `fan`.
    private func settingNames(completing word: String) -> [String] {
        let names = assignments.map { assignment in "\(assignment.prefix { $0 != "=" })=" }
        return names.filter { $0.hasPrefix(word) && $0 != word }
    }

    /// Returns `now 3` for the word `fanout=`; nil unless `word` is a name with its equals sign.
    private func presentValue(after word: String) -> String? {
        guard word.hasSuffix("="), let assignment = assignments.first(where: { $0.hasPrefix(word) })
        else { return nil }
        return "now \(assignment.dropFirst(word.count))"
    }
}
