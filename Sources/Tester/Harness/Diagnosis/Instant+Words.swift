import Checkers
import Engine

// Short texts for the reports of a diagnosis: times, quoted lines, and why a message was dropped.

extension ArraySlice<UInt8> {
    /// Returns these UTF-8 bytes as text, cut off after `length` bytes.
    func excerpt(length: Int = 200) -> String {
        String(decoding: prefix(length), as: UTF8.self) + (count > length ? " …" : "")
    }
}

extension Instant {
    /// The time since the start as text, such as `1.250 s`.
    var secondsText: String {
        // This borrows the format of the times in a history. The index is not printed.
        HistoryOperation.Moment(index: 0, nanoseconds: microseconds * 1_000).text
    }
}

extension TimeSpan {
    /// The span in milliseconds, such as `31 ms`.
    var millisecondsText: String { "\(Int(inMilliseconds.rounded())) ms" }
}

extension DropReason {
    /// Returns the reason as a clause, such as `n1 was down`. `message` is the wording for the
    /// dropped message, such as `the message` or `it`.
    func clause(about message: String, to destination: String) -> String {
        switch self {
        case .cut: "the link was cut"
        case .lost: "the network lost \(message)"
        case .down: "\(destination) was down"
        }
    }
}
