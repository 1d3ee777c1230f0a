import Text

/// A progress line on standard error, which each update overwrites in place.
///
/// It is hidden for the first half second, and if standard error is not a terminal.
package struct StatusLine: Sendable {
    private static var initialDelay: Duration { .milliseconds(500) }
    private static var updateInterval: Duration { .milliseconds(200) }

    private let isVisible: Bool
    private var nextUpdate = ContinuousClock.now + StatusLine.initialDelay
    /// The width of the text on the screen, which the next text must cover.
    private var shownWidth = 0

    package init(isVisible: Bool = true) {
        self.isVisible = isVisible && StandardError.isTerminal
    }

    /// Shows the result of `makeText`, unless the last update was less than 0.2 seconds ago.
    package mutating func show(_ makeText: () -> String) {
        guard isVisible else { return }
        let now = ContinuousClock.now
        guard now >= nextUpdate else { return }
        nextUpdate = now + Self.updateInterval

        let text = makeText().onOneLine.terminalEscaped
        // `\r` returns to the start of the line, and the padding covers a longer previous text.
        StandardError.write("\r" + text.padded(to: shownWidth))
        shownWidth = text.displayWidth
    }

    package mutating func clear() {
        guard shownWidth > 0 else { return }
        // Two more columns, for the `^C` that the terminal may have shown.
        let blanks = String(repeating: " ", count: shownWidth + 2)
        StandardError.write("\r" + blanks + "\r")
        shownWidth = 0
    }
}
