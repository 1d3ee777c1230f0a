import Platform
import SystemPackage
import Text

/// The stream for the program's result.
///
/// A result may quote untrusted text, so control characters must not reach the terminal. The
/// methods differ in how they escape them: ESC is `\u{1b}` in `writeLine`, and `\u001b` in
/// `writeJSON`. The other two methods escape nothing.
package enum StandardOutput {
    /// Writes `text`, which is human-readable, and a line break.
    package static func writeLine(_ text: String) throws(InputFailure) {
        try write(Array("\(text.terminalEscaped)\n".utf8))
    }

    /// Writes the text of a JSON value, and a line break.
    package static func writeJSON(_ text: String) throws(InputFailure) {
        try writeRawLine(text.withUnicodeEscapes)
    }

    /// Writes `line` and a line break. The caller must have escaped any control characters.
    package static func writeRawLine(_ line: String) throws(InputFailure) {
        try write(Array("\(line)\n".utf8))
    }

    package static func write(_ bytes: [UInt8]) throws(InputFailure) {
        do {
            try FileDescriptor.standardOutput.writeAll(bytes)
        } catch {
            throw InputFailure("cannot write to standard output: \(error)")
        }
    }

    package static var isTerminal: Bool { isatty(STDOUT_FILENO) == 1 }

    /// The width of the terminal in characters; nil if there is none or its width is unknown.
    package static var columns: Int? { terminalColumns(of: STDOUT_FILENO) }
}

/// The stream for everything that is not the program's result, such as errors and progress.
package enum StandardError {
    package static var isTerminal: Bool { isatty(STDERR_FILENO) == 1 }

    /// The width of the terminal in characters; nil if there is none or its width is unknown.
    package static var columns: Int? { terminalColumns(of: STDERR_FILENO) }

    /// Writes `text`, with its control characters escaped, and a line break. Nothing is buffered.
    /// Errors are ignored, because there is nowhere to report them.
    package static func writeLine(_ text: String) { write(text.terminalEscaped + "\n") }

    /// Writes `text` as it is. Errors are ignored, as in `writeLine`.
    package static func write(_ text: String) {
        _ = try? FileDescriptor.standardError.writeAll(text.utf8)
    }
}

private func terminalColumns(of descriptor: Int32) -> Int? {
    var size = winsize()
    guard unsafe ioctl(descriptor, UInt(TIOCGWINSZ), &size) == 0, size.ws_col > 0 else {
        return nil
    }
    return Int(size.ws_col)
}
