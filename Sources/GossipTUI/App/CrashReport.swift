import Drawing
import Engine
import Formats

/// The lines that tell how to repeat a crash: the command, and the input since then.
///
/// The main loop records each event here, and hands the new `text` to the crash handler in advance.
/// A key gets the simulated time in brackets, unless it came shortly after the last such time.
struct CrashReport {
    /// The bytes of input that are kept. The whole text must fit into the crash handler's buffer.
    private static let maxInputLength = 8_000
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
              \(command.prefix(3_000))

            """
    }

    /// Adds an event that arrived when the screen showed the simulated time `now`.
    mutating func record(_ event: TerminalEvent, at now: Instant) {
        guard let words = Self.words(for: event) else { return }

        let isNear = lastTime.map { $0 <= now && now - $0 < Self.timeResolution } ?? false
        if !isNear { lastTime = now }
        let input = isNear ? words : "[\(now.fineClock)] \(words)"
        inputs.append(input)
        inputLength += input.utf8.count + 1

        while inputLength > Self.maxInputLength {
            inputLength -= inputs.removeFirst().utf8.count + 1
            omittedCount += 1
        }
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
            // The start and the end of a drag determine its effect.
            mouse.action == .drag ? nil : "\(mouse.action)(\(mouse.column + 1),\(mouse.row + 1))"
        case .key(.paste(let text)): "paste(\(String(text.prefix(100)).debugDescription))"
        case .key(let key): key.name
        case .resized(let columns, let rows): "resize(\(columns)x\(rows))"
        case .resumed, .terminated: nil
        }
    }
}
