import Drawing
import Engine
import Formats

/// The lines that tell how to repeat a crash: the command, and the input since then.
///
/// The main loop records each event here, and hands the new `text` to the crash handler in advance.
/// An input gets the simulated time in brackets, unless it came shortly after the last such time.
/// So `[time] t b` means `t` at that time, and then `b` before the clock had moved much further.
struct CrashReport {
    /// The bytes of input that are kept. The whole text must fit into the crash handler's buffer.
    private static let maxInputLength = 8_000
    /// The characters of the command that are kept, for the same reason.
    private static let maxCommandLength = 3_000
    /// The characters of a pasted text that are kept.
    private static let maxPasteLength = 100
    /// The simulated time after which an input gets a time of its own.
    private static let timeResolution = TimeSpan.milliseconds(500)

    private let heading: String
    /// The words for the newest events, oldest first.
    private var inputs: [String] = []
    /// The bytes of `inputs`, with a separator for each.
    private var inputLength = 0
    /// The number of older events that were dropped to stay within `maxInputLength`.
    private var omittedCount = 0
    /// The latest time that was written before an input.
    private var lastTime: Instant?

    init(command: String, columns: Int, rows: Int) {
        heading = """
            This is a bug in version \(Release.description); please report it with these lines.
            To repeat it, run this in a terminal of \(columns)x\(rows):
              \(command.prefix(Self.maxCommandLength))

            """
    }

    /// Adds an event that arrived when the screen showed the simulated time `now`.
    mutating func record(_ event: TerminalEvent, at now: Instant) {
        guard let words = Self.words(for: event) else { return }

        var input = words
        if needsTime(at: now) {
            input = "[\(now.preciseClockText)] \(words)"
            lastTime = now
        }
        inputs.append(input)
        inputLength += input.utf8.count + 1

        while inputLength > Self.maxInputLength {
            inputLength -= inputs.removeFirst().utf8.count + 1
            omittedCount += 1
        }
    }

    private func needsTime(at now: Instant) -> Bool {
        guard let lastTime else { return true }
        // The clock goes back when the user rewinds or starts a new run.
        let hasClockGoneBack = now < lastTime
        return hasClockGoneBack || now - lastTime >= Self.timeResolution
    }

    var text: String {
        guard !inputs.isEmpty else { return heading }
        let gap = omittedCount > 0 ? ["(\(omittedCount) earlier keys)"] : []
        return heading + "Then press these keys, at [the time on the clock]:\n  "
            + (gap + inputs).joined(separator: " ") + "\n"
    }

    /// Returns the description of `event`; nil if it is not needed to repeat the crash.
    private static func words(for event: TerminalEvent) -> String? {
        switch event {
        case .key(.mouse(let mouse)):
            // A `drag` is a movement with the button down. The press and the release around it are
            // enough to repeat the gesture.
            if mouse.gesture == .drag { return nil }
            // `Mouse` counts columns and rows from 0, and the report from 1.
            return "\(mouse.gesture)(\(mouse.column + 1),\(mouse.row + 1))"
        case .key(.paste(let text)):
            return "paste(\(String(text.prefix(maxPasteLength)).debugDescription))"
        case .key(let key): return key.name
        case .resized(let columns, let rows): return "resize(\(columns)x\(rows))"
        case .resumed, .terminated: return nil
        }
    }
}
