import Platform

/// The system's terminal driver, which sits between the program and the terminal. This type has the
/// settings that are not changed through curses.
enum TerminalDriver {
    /// Switches off two habits of the driver that would interrupt the picture:
    ///
    /// * On Ctrl-C or Ctrl-Z, it drops all queued input and output. The terminal could get half a
    ///   frame and keep its colours, and a read could wait for a key that has been dropped.
    /// * On Ctrl-S, it stops all output (flow control), which would freeze the screen.
    static func keepOutputFlowing(of terminal: Int32) {
        var modes = termios()
        guard unsafe tcgetattr(terminal, &modes) == 0 else { return }
        modes.c_lflag |= tcflag_t(NOFLSH)
        modes.c_iflag &= ~tcflag_t(IXON)
        unsafe tcsetattr(terminal, TCSANOW, &modes)
    }
}
