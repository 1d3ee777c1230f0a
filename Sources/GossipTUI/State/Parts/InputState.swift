/// The popup that takes the keys, and the commands that the user has typed so far.
///
/// A typed command goes through `openCommandLine`, `editCommand` and `takeCommand`. If it has a
/// mistake, `reject` keeps it, and the next command line offers it for correction.
struct InputState: Hashable {
    private static let maxHistoryCount = 100

    var popup = Popup.closed
    /// Earlier commands, oldest first.
    private(set) var history: [String] = []
    /// The latest command if it had a mistake, until it is offered for correction.
    private var rejected: String?

    /// Opens the command line with `text` or, if that is empty, with the rejected command.
    /// `assignments` are the words that may follow `:set`, such as `fanout=3`.
    mutating func openCommandLine(with text: String, assignments: [String] = []) {
        let commandToCorrect = text.isEmpty ? rejected : nil
        rejected = nil

        // The rejected command is selected, so that typing replaces it.
        let line = CommandLine(
            commandToCorrect ?? text, isSelected: commandToCorrect != nil, history: history,
            assignments: assignments)
        popup = .commandLine(line)
    }

    mutating func editCommand(with key: Key) {
        guard var line = popup.commandLine else { return }
        line.edit(with: key)
        popup = .commandLine(line)
    }

    /// Closes the command line, and returns its text, which joins the history.
    mutating func takeCommand() -> String {
        let text = popup.commandLine?.text ?? ""
        if !text.isEmpty && history.last != text {
            history = history.suffix(Self.maxHistoryCount - 1) + [text]
        }
        popup = .closed
        return text
    }

    /// Keeps a mistyped `command` for correction, if the user has just typed it. The menu of
    /// settings runs commands too, but those do not join the history.
    mutating func reject(_ command: String) {
        let wasTyped = history.last == command
        if wasTyped { rejected = command }
    }

    /// Applies `action` to the help. `overflow` returns the number of the help's lines that do not
    /// fit on the screen, which is how far it can scroll.
    mutating func apply(_ action: HelpAction, overflow: () -> Int) {
        switch action {
        case .toggle:
            let isHelpOpen = popup.helpBrowser != nil
            popup = isHelpOpen ? .closed : .help(HelpBrowser())
        case .scroll(let lines):
            guard var browser = popup.helpBrowser else { return }
            browser.offset = min(max(0, browser.offset + lines), overflow())
            popup = .help(browser)
        case .search(let text): popup = .help(HelpBrowser(search: text))
        }
    }
}

/// A part of the screen that takes the keys while it is open.
enum Popup: Hashable {
    case closed
    case partitionMenu
    case menu
    case help(HelpBrowser)
    indirect case commandLine(CommandLine)

    var isOpen: Bool { self != .closed }
    var helpBrowser: HelpBrowser? { if case .help(let browser) = self { browser } else { nil } }
    var commandLine: CommandLine? { if case .commandLine(let line) = self { line } else { nil } }
}
