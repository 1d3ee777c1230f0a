package import Engine
import Files
import Platform
import Synchronization
import Text

/// Writes to standard error what protocol files print, and how they fail. It serves commands that
/// have no screen of their own, and stays silent until `useStandardError` is called.
package enum ProtocolConsole {
    /// The exit status after a failure. It is nil until `useStandardError` turns the console on.
    private static let failureStatus = Mutex<Int32?>(nil)
    /// The function that names a run by its scenario, such as `seed 3`; nil if runs have no names.
    private static let runNamer = Mutex<(@Sendable (Scenario) -> String)?>(nil)
    /// The terminal codes that move the cursor to the start of its line, and erase that line.
    private static let eraseLine = "\r\u{1B}[K"

    /// Writes printed lines and failures to standard error from now on. A failure ends the program
    /// with `exitStatus`, since no figure of such a run means anything.
    package static func useStandardError(exitStatus: Int32) {
        failureStatus.withLock { $0 = exitStatus }
    }

    /// Begins each printed line with the name of its run from now on.
    package static func nameRuns(by name: @escaping @Sendable (Scenario) -> String) {
        runNamer.withLock { $0 = name }
    }

    /// Returns the start of a printed line, such as `[seed 3] `; empty if runs have no names.
    fileprivate static func linePrefix(for scenario: Scenario) -> String {
        guard let name = runNamer.withLock({ $0 }) else { return "" }
        return "[\(name(scenario))] "
    }

    /// Writes a line, and ends the program if it `isFatal`. Does nothing while the console is off.
    fileprivate static func write(_ text: String, isFatal: Bool) {
        // The lock stays held during the exit, so that parallel runs report only one failure.
        failureStatus.withLock { status in
            guard let status else { return }

            // On a terminal, the current line may show the progress of the run.
            if StandardError.isTerminal { StandardError.write(eraseLine) }
            StandardError.writeLine(text)
            if isFatal { exit(status) }
        }
    }
}

extension PythonRunner: PrintingRunner {
    /// Writes a line that a node has printed: `[seed 3] 1.250 s n4: hello`.
    func report(_ line: NodeLogLine, in scenario: Scenario) {
        let prefix = ProtocolConsole.linePrefix(for: scenario)
        let seconds = line.instant.sinceStart.inSeconds.fixed(3)
        ProtocolConsole.write("\(prefix)\(seconds) s \(line.node): \(line.text)", isFatal: false)
    }
}

extension ProtocolRunner {
    /// Writes the failure with the seed of its run, and ends the program, if the console is in use.
    ///
    /// The failure of an `AbsentRunner` only asks for its file, so the seed is left out.
    package func report(_ failure: ProtocolFailure, seed: UInt64) {
        let isCodeMissing = self is AbsentRunner
        let text =
            isCodeMissing ? failure.problem + "." : "\(failure)\nThe run has '--seed \(seed)'."
        ProtocolConsole.write("Error: \(text)", isFatal: true)
    }
}
