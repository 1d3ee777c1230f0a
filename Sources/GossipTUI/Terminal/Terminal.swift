import CTerminalGuard
import Drawing
import Files
import Platform

/// The terminal of the program: screen, keyboard and signals.
///
/// There is one per process. The main loop shows frames with `present`, and waits for keys and
/// signals with `events`. `returnToShell` gives the terminal back until the next frame, as after
/// Ctrl-Z, and `close` does so for good.
///
/// The *guard* (`terminal_guard_…`) is C code that also works in a signal handler. While the
/// picture is on the screen, it holds back standard error, and restores the terminal after a crash.
/// Only `kill -9` leaves the terminal as it is.
final class Terminal {
    private(set) var size: (columns: Int, rows: Int)
    /// The set of symbols with which the dashboard starts to draw.
    let glyphs: GlyphSet
    /// True if the user may switch to symbols beyond ASCII.
    let hasUnicode: Bool
    private(set) var screen: CursesScreen
    /// The pipe into which the signal handlers write each signal's number, as one byte.
    private let signals: Int32
    /// The picture on the screen; nil if unknown.
    private var shown: Canvas?
    private var isOpen = true
    private var keyReader = KeyReader()

    /// Opens the terminal.
    ///
    /// - Parameters:
    ///   - glyphs: The symbols to draw with; nil to choose them from the environment.
    ///   - theme: The theme, which applies if there are colours.
    ///   - wantsColor: True to use colours even if the variable `NO_COLOR` is set.
    init(glyphs: GlyphSet?, theme: Theme, wantsColor: Bool) throws(TerminalError) {
        guard isatty(STDIN_FILENO) == 1 else { throw .notATerminal(stream: "standard input") }
        guard isatty(STDOUT_FILENO) == 1 else { throw .notATerminal(stream: "standard output") }
        guard let typeName = Environment.value(of: "TERM") else { throw .typeNotSet }

        // The locale is set up even if the user has chosen the glyphs, because curses needs it.
        let isUTF8 = TerminalEncoding.setUpLocale() == .utf8
        if let glyphs {
            self.glyphs = glyphs
            hasUnicode = glyphs != .ascii
        } else {
            // The usual fonts of the Linux console lack the blocks of digits and bars.
            self.glyphs = isUTF8 && typeName != "linux" ? .braille : .ascii
            hasUnicode = isUTF8
        }

        // Unset the variables that curses would prefer to the window's size, even after a resize.
        if Self.windowSize != nil {
            for name in ["COLUMNS", "LINES"] { Environment.set(name, to: nil) }
        }

        try CursesScreen.loadTerminfo(typeName: typeName)

        // Arm the guard and open the pipe for signals before curses starts, which would otherwise
        // install its own signal handlers.
        let restoreBytes = CursesScreen.restoreSequence()
        guard unsafe terminal_guard_arm(STDOUT_FILENO, restoreBytes, restoreBytes.count) == 0 else {
            throw .refused
        }
        // Curses draws on a descriptor of its own. When a signal ends the program, that is
        // redirected to /dev/null, so that a terminal that accepts no output cannot block the exit.
        let output = terminal_screen_open(STDOUT_FILENO)
        signals = terminal_signals_open()
        guard output >= 0, signals >= 0 else { throw .refused }

        terminal_guard_enter()
        do throws(TerminalError) {
            screen = try CursesScreen(
                output: output, sendsUnicode: hasUnicode,
                usesColor: wantsColor || Environment.value(of: "NO_COLOR") == nil, theme: theme)
        } catch {
            terminal_guard_leave()
            terminal_signals_close()
            throw error
        }

        size = screen.size
        updateSize()
    }

    deinit { close() }

    /// Shows the canvas, clipped to the screen. Without colours, any theme looks monochrome.
    ///
    /// - Parameter usesMouse: True to get mouse events, false to leave the mouse to the terminal.
    func present(_ canvas: Canvas, in theme: Theme, usesMouse: Bool) {
        guard isOpen else { return }

        screen.reportsMouse = usesMouse
        if theme != screen.theme {
            screen.theme = theme
            shown = nil
        }
        // After `returnToShell`, this frame takes the terminal again, so the guard resumes too.
        if !screen.isActive { terminal_guard_enter() }

        let isSameSize = shown?.columns == canvas.columns && shown?.rows == canvas.rows
        if !isSameSize {
            screen.invalidate()
            shown = nil
        }
        for change in canvas.changes(since: shown) {
            screen.stage(change.cells, column: change.column, row: change.row)
        }
        screen.flush()
        shown = canvas
    }

    /// Makes the next `present` repaint every cell, whatever else was written to the terminal.
    func invalidate() { shown = nil }

    /// Puts `text` on the clipboard, if the terminal supports it.
    func copyToClipboard(_ text: String) {
        // The Linux console does not support the escape sequence for that.
        if isOpen && Environment.value(of: "TERM") != "linux" { screen.copyToClipboard(text) }
    }

    /// The size of the window; nil if it is unknown, as on a serial line.
    private static var windowSize: (columns: Int, rows: Int)? {
        var window = winsize()
        guard unsafe ioctl(STDOUT_FILENO, UInt(TIOCGWINSZ), &window) == 0, window.ws_col > 0,
            window.ws_row > 0
        else { return nil }
        return (Int(window.ws_col), Int(window.ws_row))
    }

    /// Makes the screen as large as the window. Returns true if that has changed its size.
    @discardableResult
    func updateSize() -> Bool {
        guard let window = Self.windowSize, window != size else { return false }
        screen.resize(columns: window.columns, rows: window.rows)
        size = screen.size
        shown = nil
        return true
    }

    /// Releases the terminal; the next `present` takes it again.
    func returnToShell() {
        screen.releaseTerminal()
        terminal_guard_leave()
        shown = nil
    }

    /// Restores the terminal and prints the held back standard error. Does nothing the second time.
    func close() {
        guard isOpen else { return }
        isOpen = false
        returnToShell()
        terminal_signals_close()
    }

    /// Sets the text that is printed after a crash, below the line that names the signal.
    static func setCrashMessage(_ text: String) {
        unsafe terminal_guard_set_crash_note(text, text.utf8.count)
    }

    /// Ends the process by a signal, so that the parent process sees the signal.
    static func die(of signal: Int32) -> Never { terminal_signals_die_of(signal) }

    /// Returns new events, oldest first, signals before keys. Waits at most `limit`, or
    /// indefinitely if that is nil.
    ///
    /// Handles Ctrl-Z itself and returns once the program continues.
    func events(waitingAtMost limit: Duration?) -> [TerminalEvent] {
        // Wake up in time to release an Esc that the key reader holds back.
        let timeToRelease = keyReader.deadline.map { $0 - .now }
        let timeout = [limit, timeToRelease].compactMap(\.self).min()

        // The wait ends with a key, a signal or the timeout. A signal's byte is then in the pipe.
        let isConnected = terminal_wait_for_input(
            STDIN_FILENO, signals, Self.milliseconds(of: timeout))

        let events = takeSignals()
        guard isConnected else { return events + [.terminated(signal: SIGHUP)] }

        let inputs = screen.isActive ? screen.read() : []
        return events + keyReader.keys(in: inputs, at: .now).map(TerminalEvent.key)
    }

    /// Returns `timeout` in whole milliseconds; -1, which means no limit, if it is nil.
    private static func milliseconds(of timeout: Duration?) -> Int32 {
        guard let timeout else { return -1 }

        // Round up, because after a wait that is slightly too short, the caller would wait again.
        return Int32(clamping: Int(max(0, timeout / .milliseconds(1)).rounded(.up)))
    }

    /// Empties the pipe of signals, and returns their events. After Ctrl-Z, the program stops in
    /// here until it is continued.
    private func takeSignals() -> [TerminalEvent] {
        var events: [TerminalEvent] = []
        var hasResumed = false
        var wasResized = false
        // If Ctrl-Z was pressed twice, the pipe may have two SIGTSTP before the SIGCONT that ends
        // the stop. The second must not stop the program again.
        var awaitsSIGCONT = false

        var byte: UInt8 = 0
        while unsafe read(signals, &byte, 1) == 1 {
            switch Int32(byte) {
            case SIGINT: events.append(.key(.control("c")))
            case SIGTSTP where awaitsSIGCONT: break
            case SIGTSTP:
                returnToShell()
                terminal_signals_stop_self()  // Returns once the program is continued.
                awaitsSIGCONT = true
                hasResumed = true
            case SIGCONT:
                awaitsSIGCONT = false
                // Another program may have used the terminal in the meantime. This makes the next
                // frame set it up and paint it afresh.
                returnToShell()
                hasResumed = true
            case SIGWINCH:
                // Repaint even if the window is back at its old size by now, because the terminal
                // may have lost part of the picture in between.
                wasResized = true
                shown = nil
            case let number: events.append(.terminated(signal: number))
            }
        }

        if hasResumed { events.append(.resumed) }
        if updateSize() || wasResized {
            events.append(.resized(columns: size.columns, rows: size.rows))
        }
        return events
    }
}

enum TerminalEvent: Hashable {
    case key(Key)
    case resized(columns: Int, rows: Int)
    /// The program was suspended and has resumed; the screen is blank until the next frame.
    case resumed
    /// A signal asks the program to end: close the terminal, then call `Terminal.die(of:)`. A lost
    /// terminal counts as SIGHUP.
    case terminated(signal: Int32)
}

enum TerminalError: Error, Hashable, CustomStringConvertible {
    /// The named stream, standard input or output, is not a terminal.
    case notATerminal(stream: String)
    case typeNotSet
    case typeUnknown(String)
    /// The terminal type cannot position the cursor.
    case typeTooSimple(String)
    /// The system gave no reason.
    case refused

    var description: String {
        switch self {
        case .notATerminal(let stream):
            """
            \(stream) is not a terminal: run it in a terminal, or use --print 120x40 for one \
            frame as text
            """
        case .typeNotSet:
            "TERM is not set: it should name the type of this terminal, such as xterm-256color"
        case .typeUnknown(let name):
            """
            TERM=\(name) is not described on this system: install its description (Debian, \
            Ubuntu: apt-get install ncurses-term), or try TERM=xterm-256color
            """
        case .typeTooSimple(let name):
            """
            TERM=\(name) cannot place text on the screen: set TERM to this terminal's type, such \
            as xterm-256color, or use --print 120x40 for one frame as text
            """
        case .refused:
            "the terminal could not be set up: try TERM=xterm-256color, or another terminal"
        }
    }
}
