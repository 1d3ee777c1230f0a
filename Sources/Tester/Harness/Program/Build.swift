import CProcesses
import Files
import Platform
import SystemPackage

/// A shell command that builds the program of the nodes, in the current folder.
package struct Build: Hashable, Sendable {
    /// The reason why there is no program to test.
    package struct Failure: Error, CustomStringConvertible {
        /// The reason, as a sentence without its full stop.
        package let reason: String
        /// The lines that the command has printed to standard output and standard error.
        package var output: [String] = []

        /// The reason with the line of the output that most likely names the first error.
        package var description: String {
            let error = output.first { $0.contains(/error|:\d+:/) } ?? output.last
            return reason + (error.map { ": \($0)" } ?? "")
        }
    }

    /// The maximum number of bytes kept from the end of the output.
    private static let maxOutputSize = 1 << 20

    package let command: String

    /// Runs the command, and ends it when `shouldContinue` returns false. Throws if it fails, or if
    /// there is no executable file at `program` afterwards.
    package func run(for program: String, while shouldContinue: () -> Bool) throws(Failure) {
        let shell = try start()
        defer { for stream in [shell.input, shell.output] { close(stream) } }
        var output: [UInt8] = []
        let end = Self.wait(for: shell, collecting: &output, while: shouldContinue)
        let lines = String(decoding: output.suffix(Self.maxOutputSize), as: UTF8.self)
            .split(whereSeparator: \.isNewline).map(String.init)
        guard end == .exited(status: 0) else {
            throw Failure(reason: "the build \(end)", output: lines)
        }
        let flaw: String
        switch ProgramFile(path: program) {
        case .executable: return
        case .missing: flaw = "does not exist: name the file that it writes with '--bin'"
        case .directory: flaw = "is a folder: name the file that it writes with '--bin'"
        case .notExecutable: flaw = "may not be run: name the program that it writes with '--bin'"
        }
        throw Failure(reason: "the build has succeeded, but '\(program)' \(flaw)", output: lines)
    }

    private func start() throws(Failure) -> started_program {
        // The outer shell makes the redirection cover syntax errors in the command too.
        let arguments = ["/bin/sh", "-c", #"exec /bin/sh -c "$0" </dev/null 2>&1"#, command]
        var words = unsafe arguments.map { unsafe strdup($0) }
        unsafe words.append(nil)
        defer { unsafe words.forEach { unsafe free($0) } }
        var shell = started_program()
        let code = unsafe program_start(
            words, "GOSSIP_BUILD=1", nil, ".", STDERR_FILENO, nil, &shell)
        guard code == 0 else {
            throw Failure(reason: "the build cannot be started: \(ProgramFailure(code: code))")
        }
        return shell
    }

    /// Waits for the shell to exit. It does not wait for the end of the output, which a build
    /// tool's daemon may keep open.
    private static func wait(
        for shell: started_program, collecting output: inout [UInt8],
        while shouldContinue: () -> Bool
    ) -> Termination {
        var buffer = [UInt8](repeating: 0, count: 1 << 16)
        var stream = pollfd(fd: shell.output, events: Int16(POLLIN), revents: 0)
        var stoppedAt: ContinuousClock.Instant?
        while true {
            var status: Int32 = 0
            let hasEnded = unsafe waitpid(shell.process, &status, WNOHANG) != 0
            // The buffer is at least as large as a pipe's capacity.
            if let count = try? FileDescriptor(rawValue: shell.output).read(into: &buffer) {
                output += buffer[..<count]
                if count == 0 { stream.fd = -1 }
            }
            if output.count > 2 * maxOutputSize { output.removeFirst(maxOutputSize) }
            if hasEnded {
                if stoppedAt != nil { kill(-shell.process, SIGKILL) }
                return Termination(status: status)
            }
            if let stoppedAt {
                if .now - stoppedAt > .milliseconds(500) { kill(-shell.process, SIGKILL) }
            } else if !shouldContinue() {
                // This lets make remove a file that is only half written.
                kill(-shell.process, SIGINT)
                stoppedAt = .now
            }
            _ = unsafe wait_for_streams(&stream, 1, 10_000)
        }
    }
}
