import Drawing

/// The user's position in the help, and the meaning of keys while the help is open. `/` starts a
/// search, which then takes all typed characters.
struct HelpBrowser: Hashable {
    /// The search text; nil if there is no search.
    var search: String?
    /// The number of lines scrolled away.
    var offset = 0

    /// Returns the action of `key`, which means `usual` on the main screen; nil if there is none.
    func action(for key: Key, usually usual: Action?) -> Action? {
        if let action = searchAction(for: key) { return .help(action) }

        // The arrows always scroll, as the help says.
        if key == .down || usual == .selection(.move(.down)) { return .help(.scroll(1)) }
        if key == .up || usual == .selection(.move(.up)) { return .help(.scroll(-1)) }
        if key == .pageDown || key == .pageUp { return .help(.scroll(key == .pageUp ? -10 : 10)) }

        // Other actions would change things hidden by the help.
        return [.quit, .help(.toggle), .close].first { $0 == usual }
    }

    /// Returns the action by which `key` starts, edits or ends the search; nil if it does not.
    private func searchAction(for key: Key) -> HelpAction? {
        guard let text = search else { return key == "/" ? .search("") : nil }
        switch key {
        case .character(let character): return .search("\(text)\(character)")
        case .paste(let pasted):
            let words = pasted.prefix(100).split(whereSeparator: \.isWhitespace)
            return .search(text + words.joined(separator: " "))
        case .backspace: return .search(text.isEmpty ? nil : String(text.dropLast()))
        case .escape: return .search(nil)
        default: return nil
        }
    }
}
