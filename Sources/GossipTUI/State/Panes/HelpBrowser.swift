import Drawing

/// The user's position in the help, and the meaning of keys while the help is open. `/` starts a
/// search, which then takes all typed characters.
struct HelpBrowser: Hashable {
    private static let pageLineCount = 10
    /// The most characters that the search takes from a pasted text.
    private static let maxPasteLength = 100

    /// The search text, which is empty just after `/`; nil if there is no search.
    var search: String?
    /// The number of lines scrolled away.
    var offset = 0

    /// Returns the action of `key` in the help; nil if it has none. `usual` is the action that the
    /// key has on the main screen.
    func action(for key: Key, usually usual: Action?) -> Action? {
        if let action = searchAction(for: key) { return .help(action) }

        // The arrows scroll even if the user has bound them to something else. So do the keys that
        // move the selection down and up on the main screen, by default `j` and `k`.
        if key == .down || usual == .selection(.move(.down)) { return .help(.scroll(1)) }
        if key == .up || usual == .selection(.move(.up)) { return .help(.scroll(-1)) }
        if key == .pageDown { return .help(.scroll(Self.pageLineCount)) }
        if key == .pageUp { return .help(.scroll(-Self.pageLineCount)) }

        // Only the ways out keep their meaning. Other actions would change what the help hides.
        let leavesHelp = usual == .quit || usual == .help(.toggle) || usual == .close
        return leavesHelp ? usual : nil
    }

    /// Returns the action by which `key` starts, edits or ends the search; nil if it does not.
    /// `.search` carries the new value of `search`, so `.search(nil)` ends the search.
    private func searchAction(for key: Key) -> HelpAction? {
        guard let text = search else { return key == "/" ? .search("") : nil }
        switch key {
        case .character(let character): return .search("\(text)\(character)")
        case .paste(let pasted):
            let words = pasted.prefix(Self.maxPasteLength).split(whereSeparator: \.isWhitespace)
            return .search(text + words.joined(separator: " "))
        case .backspace: return .search(text.isEmpty ? nil : String(text.dropLast()))
        case .escape: return .search(nil)
        default: return nil
        }
    }
}
