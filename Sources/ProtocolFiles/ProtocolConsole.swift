package import Engine
import Files
import Platform
import Synchronization
import Text

/// The destination of what protocol files print, and of their failures, in a program without a
/// screen of its own.
package enum ProtocolConsole {
    /// The exit status after a failure; nil if nothing is written.
    private static let status = Mutex<Int32?>(nil)

    /// Writes printed lines and failures to standard error from now on. A failure ends the program
    /// with `exitStatus`, since no figure of such a run means anything.
    package static func useStandardError(exitStatus: Int32) { status.withLock { $0 = exitStatus } }

    /// Returns the words that tell a run from the others; nil if there is only one.
    fileprivate static let label = Mutex<(@Sendable (Scenario) -> String)?>(nil)

    /// Begins each printed line with the name of its run from now on.
    package static func nameRuns(by name: @escaping @Sendable (Scenario) -> String) {
        label.withLock { $0 = name }
    }

    fileprivate static func write(_ text: String, isFatal: Bool) {
        // The lock stays held during the exit, so that parallel runs report only one failure.
        status.withLock { status in
            guard let status else { return }
            if StandardError.isTerminal { StandardError.write("\r\u{1B}[K") }
            StandardError.writeLine(text)
            if isFatal { exit(status) }
        }
    }
}

extension PythonRunner: PrintingRunner {
    func report(_ line: NodeLogLine, in scenario: Scenario) {
        let run = ProtocolConsole.label.withLock { $0 }.map { "[\($0(scenario))] " } ?? ""
        let seconds = line.instant.sinceStart.inSeconds.fixed(3)
        ProtocolConsole.write("\(run)\(seconds) s \(line.node): \(line.text)", isFatal: false)
    }

}

extension ProtocolRunner {
    package func report(_ failure: ProtocolFailure, seed: UInt64) {
        let text =
            self is AbsentRunner
            ? failure.problem + "." : "\(failure)\nThe run has '--seed \(seed)'."
        ProtocolConsole.write("Error: \(text)", isFatal: true)
    }
}
