import Text

/// A progress line on standard error.
///
/// It is hidden for the first half second, and if standard error is not a terminal.
package struct StatusLine: Sendable {
    private let isVisible: Bool
    private var next = ContinuousClock.now + .milliseconds(500)
    private var width = 0

    /// Creates the line, which is empty.
    package init(isVisible: Bool = true) {
        self.isVisible = isVisible && StandardError.isTerminal
    }

    /// Shows `text`, unless the last update was less than 0.2 seconds ago.
    package mutating func show(_ text: () -> String) {
        guard isVisible, case let now = ContinuousClock.now, now >= next else { return }
        next = now + .milliseconds(200)
        let text = text().onOneLine.terminalEscaped
        StandardError.write("\r" + text.padded(to: width))
        width = text.displayWidth
    }

    /// Removes the line from the screen.
    package mutating func clear() {
        guard width > 0 else { return }
        // Two more columns, for the `^C` that the terminal may have shown.
        StandardError.write("\r" + "".padded(to: width + 2) + "\r")
        width = 0
    }
}
