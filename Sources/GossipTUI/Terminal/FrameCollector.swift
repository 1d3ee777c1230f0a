import CTerminalGuard
import Platform

/// Sends each frame to the terminal in a single write. Curses uses several writes, and a terminal
/// may repaint between them, which causes tearing.
///
/// While curses draws a frame, its descriptor is redirected to a temporary file:
///
///     during `draw`:   curses ─▶ output ─▶ file
///     afterwards:      file ─▶ one write to output ─▶ terminal
struct FrameCollector {
    /// The descriptor to which curses writes.
    private let output: Int32
    /// A second descriptor for the terminal, from which `output` is restored after a frame.
    private let terminal: Int32
    /// An anonymous file that replaces the terminal while curses writes.
    private let file: Int32
    /// True if frames use synchronized output (mode 2026). Terminals that support it show each
    /// frame atomically, and others ignore the mode.
    private let synchronizes: Bool

    private static let reservedByteCount = 256 << 10

    private static let beginSequence = Array("\u{1b}[?2026h".utf8)
    /// The sequence after a synchronized frame. It also ends a frame that was sent only in
    /// part.
    static let endSequence = Array("\u{1b}[?2026l".utf8)

    /// Creates a collector for the descriptor `output`; nil if the system has no place for the
    /// file.
    init?(output: Int32, synchronizes: Bool) {
        // Only the descriptor of the temporary file is needed, and a copy outlives the stream.
        guard let stream = unsafe tmpfile() else { return nil }
        file = unsafe dup(fileno(stream))
        unsafe fclose(stream)
        terminal = dup(output)
        guard file >= 0, terminal >= 0 else { return nil }

        // Curses ignores a failed write, so on a full disk the screen would freeze. Reserving room
        // for a large frame shows that in time, and curses then draws directly.
        let filler = [UInt8](repeating: 0, count: Self.reservedByteCount)
        guard unsafe pwrite(file, filler, filler.count, 0) == filler.count else {
            close(file)
            close(terminal)
            return nil
        }

        // Child processes must not inherit the two descriptors.
        for descriptor in [file, terminal] { _ = fcntl(descriptor, F_SETFD, FD_CLOEXEC) }
        self.output = output
        self.synchronizes = synchronizes
    }

    /// Calls `draw`, and sends everything that it writes at once.
    func collect(_ draw: () -> Void) {
        // 1. Point `output` at the file while curses draws. If that fails, draw directly.
        guard dup2(file, output) >= 0 else { return draw() }
        draw()
        // This C function points `output` back at the terminal, unless a signal that ends the
        // program has redirected it to /dev/null, so that no write can block the exit.
        terminal_screen_return(terminal)

        // 2. Read the frame back. It began at offset 0, so the file's offset is its length. Rewind
        // the file, so that the next frame begins there too.
        let count = Int(lseek(file, 0, SEEK_CUR))
        guard count > 0 else { return }
        lseek(file, 0, SEEK_SET)
        let frame = unsafe [UInt8](unsafeUninitializedCapacity: count) { buffer, length in
            length = unsafe max(0, pread(file, buffer.baseAddress, count, 0))
        }

        // 3. Send the frame.
        let shortened = Self.withoutCharacterSets(frame)
        let bytes = synchronizes ? Self.beginSequence + shortened + Self.endSequence : shortened
        unsafe send(bytes, bytes.count)
    }

    /// Returns `frame` without the sequences that select the default character set. Curses repeats
    /// them with every colour change, although it never selects another set. They are a tenth of
    /// all output.
    private static func withoutCharacterSets(_ frame: [UInt8]) -> [UInt8] {
        var text: [UInt8] = []
        text.reserveCapacity(frame.count)
        var rest = frame[...]
        while let escape = rest.firstIndex(of: escapeByte) {
            text += rest[..<escape]
            rest = rest[escape...]
            if rest.starts(with: defaultSetSequence) {
                rest = rest.dropFirst(defaultSetSequence.count)
            } else {
                text.append(escapeByte)
                rest = rest.dropFirst()
            }
        }
        return text + rest
    }

    private static var escapeByte: UInt8 { 0x1b }
    private static let defaultSetSequence = Array("\u{1b}(B".utf8)

    /// Writes all of `bytes` to the terminal, or as much as it can if the terminal has hung up.
    private func send(_ bytes: UnsafeRawPointer, _ count: Int) {
        var sent = 0
        while sent < count {
            let written = unsafe write(output, bytes + sent, count - sent)
            if written > 0 {
                sent += written
            } else if errno == EAGAIN {
                // Another program has made the terminal non-blocking, and its buffer is full.
                let noTimeout: Int32 = -1
                terminal_wait_for_room(output, noTimeout)
            } else if errno != EINTR {
                // Give up silently. `Terminal` notices a hang-up when it next waits for keys.
                return
            }
        }
    }
}
