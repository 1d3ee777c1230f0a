enum Termination: Hashable, Sendable {
    case exited(status: Int)
    case killed(signal: Int)

    /// Decodes a status from `waitpid`. Its low seven bits hold the fatal signal, or 0 after a
    /// normal exit, and its second byte holds the exit status.
    init(status: Int32) {
        let signal = Int(status & 0x7F)
        let exitStatus = Int((status >> 8) & 0xFF)
        self = signal == 0 ? .exited(status: exitStatus) : .killed(signal: signal)
    }
}

extension Termination: CustomStringConvertible {
    /// The words that follow a program's name in a message: `ended with status 1`, or
    /// `was ended by signal 6, an abort`.
    var description: String {
        switch self {
        case .exited(let status):
            return "ended with status \(status)"
        case .killed(let signal):
            let meaning = Self.signalMeanings[signal].map { ", \($0)" } ?? ""
            return "was ended by signal \(signal)\(meaning)"
        }
    }

    private static let signalMeanings = [
        4: "an illegal instruction", 6: "an abort", 8: "an arithmetic error", 9: "a kill",
        11: "a memory error", 13: "writing to a closed stream", 15: "a request to end",
    ]
}
