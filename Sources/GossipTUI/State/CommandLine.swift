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
    /// The index of the line in the history; the history's length for a new line.
    private var historyIndex: Int
    /// The unfinished line, kept while the user browses the history.
    private var draft = ""
    /// The number of times that Tab was pressed on this line.
    private(set) var tabCount = 0
    /// True if the text is a line with a mistake, which typing replaces and other keys edit.
    private(set) var isSelected: Bool
    /// The settings of the protocol file with their values, such as `fanout=3`.
    private let assignments: [String]

    init(
        _ text: String = "", isSelected: Bool = false, history: [String] = [],
        assignments: [String] = []
    ) {
        self.isSelected = isSelected
        self.history = history
        self.assignments = assignments
        historyIndex = history.count
        set(text)
    }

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
            if replacesSelectedText(key) { set("") }
        }

        switch key {
        // Completion may have added a blank already.
        case " " where left.hasSuffix(" "): break
        case .character(let character) where Self.accepts(character):
            replace(last: 0, with: String(character))
        case .paste(let new): replace(last: 0, with: Self.line(from: new))
        case .backspace: replace(last: min(1, cursor), with: "")
        case .delete: text = left + text.dropFirst(cursor + 1)
        case .control("k"): text = left
        case .control("w"): replace(last: Self.countOfWord(in: left.reversed()), with: "")
        case .alt("d"): text = left + right.dropFirst(Self.countOfWord(in: right))
        case .alt("b"): cursor -= Self.countOfWord(in: left.reversed())
        case .alt("f"): cursor += Self.countOfWord(in: right)
        case .control("u"): set("")
        case .left: cursor = max(0, cursor - 1)
        case .right: cursor = min(text.count, cursor + 1)
        case .control("a"): cursor = 0
        case .control("e"): cursor = text.count
        case .up, .control("p"): recall(historyIndex - 1)
        case .down, .control("n"): recall(historyIndex + 1)
        case Self.tab: complete()
        default: break
        }
    }

    /// Returns true if `key` discards a line with a mistake, rather than edit it.
    private func replacesSelectedText(_ key: Key) -> Bool {
        if case .character = key { return true }
        if case .paste = key { return true }

        // The error for an unknown word promises a list after Tab, which needs an empty line.
        guard key == Self.tab, candidates.isEmpty else { return false }
        return TypedCommand.named(text.prefix { $0 != " " }) == nil
    }

    /// Returns the number of characters up to the end of the first word.
    private static func countOfWord(in characters: some Collection<Character>) -> Int {
        let rest = characters.drop { $0 == " " }.drop { $0 != " " }
        return characters.count - rest.count
    }

    /// Returns true for printable ASCII, and for the letters that names of nodes may have, as long
    /// as they take one cell.
    private static func accepts(_ character: Character) -> Bool {
        character.isASCII
            ? character >= " " && character != "\u{7f}"
            : character.isLetter && String(character).columns == 1
    }

    /// Returns pasted text as a single line of accepted characters.
    private static func line(from text: String) -> String {
        text.prefix(maxPasteLength)
            .filter { $0.isWhitespace || accepts($0) }
            .split(whereSeparator: \.isWhitespace).joined(separator: " ")
    }

    /// The possible completions of the word at the cursor.
    var candidates: [String] {
        if offersCommonWords { return TypedCommand.commonWords }
        guard let word = assignmentAtCursor else { return TypedCommand.candidates(after: left) }

        // For `fanout=3`, the candidate is `fanout=`.
        let names = assignments.map { assignment in "\(assignment.prefix { $0 != "=" })=" }
        return names.filter { $0.hasPrefix(word) && $0 != word }
    }

    /// The word at the cursor if it is for a setting of the protocol file; otherwise nil.
    private var assignmentAtCursor: String? {
        guard !assignments.isEmpty, left.hasPrefix("set ") else { return nil }
        return wordBeforeCursor
    }

    /// True if the line is empty, and only the common words are offered until Tab is pressed twice.
    var offersCommonWords: Bool { text.isEmpty && tabCount < 2 }

    /// True if the line begins a race, and the other rivals are left out until Tab is pressed.
    var offersUsualRace: Bool { text == "race " && tabCount == 0 }

    /// An example of the value expected at the cursor, such as `50ms`; nil if there are candidates
    /// or nothing is expected.
    var example: String? {
        guard let word = assignmentAtCursor else { return TypedCommand.example(after: left) }

        // After `set fanout=`, show the present value: `now 3`.
        guard word.hasSuffix("="), let assignment = assignments.first(where: { $0.hasPrefix(word) })
        else { return nil }
        return "now \(assignment.dropFirst(word.count))"
    }

    /// The text before the cursor.
    private var left: String { String(text.prefix(cursor)) }
    /// The text from the cursor on.
    private var right: String { String(text.dropFirst(cursor)) }
    /// The text between the last blank before the cursor, and the cursor.
    private var wordBeforeCursor: String { String(left.reversed().prefix { $0 != " " }.reversed()) }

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

    /// Replaces the `count` characters before the cursor.
    private mutating func replace(last count: Int, with new: String) {
        let start = left.dropLast(count) + new
        text = start + right
        cursor = start.count
    }

    private mutating func set(_ line: String) {
        text = line
        cursor = line.count
    }

    /// Shows the line of the history at index `next`, or the draft after the last line.
    private mutating func recall(_ next: Int) {
        guard next != historyIndex, (0...history.count).contains(next) else { return }
        if historyIndex == history.count { draft = text }
        historyIndex = next
        set(next == history.count ? draft : history[next])
    }
}
