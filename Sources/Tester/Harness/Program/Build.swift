import CProcesses
import Files
import Platform
import SystemPackage

/// A shell command that builds the program of the nodes, in the current folder, such as
/// `go build -o node .`. The user gives it with `--build`.
package struct Build: Hashable, Sendable {
    /// The reason why there is no program to test.
    package struct Failure: Error, CustomStringConvertible {
        /// The reason, as a sentence without its full stop.
        package let reason: String
        /// The lines that the command has printed to standard output and standard error.
        package var output: [String] = []

        /// The reason with the line of the output that most likely names the first error:
        /// `the build ended with status 1: ./main.go:7:2: undefined: x`.
        package var description: String {
            // Look for the word 'error', or for a line number as in './main.go:7:2'.
            let firstError = output.first { $0.contains(/error|:\d+:/) }
            guard let line = firstError ?? output.last else { return reason }
            return "\(reason): \(line)"
        }
    }

    /// The time that an interrupted build has to end after SIGINT, before it gets SIGKILL.
    private static var gracePeriod: Duration { .milliseconds(500) }

    package let command: String

    /// Runs the command, and ends it when `shouldContinue` returns false. Throws if it fails, or if
    /// there is no executable file at `program` afterwards.
    package func run(for program: String, while shouldContinue: () -> Bool) throws(Failure) {
        let shell = try startShell()
        defer {
            close(shell.input)
            close(shell.output)
        }

        var output = BuildOutput(pipe: shell.output)
        let termination = Self.wait(for: shell.process, collecting: &output, while: shouldContinue)
        guard termination == .exited(status: 0) else {
            throw Failure(reason: "the build \(termination)", output: output.lines)
        }

        if let flaw = Self.flaw(ofProgram: program) {
            throw Failure(
                reason: "the build has succeeded, but '\(program)' \(flaw)", output: output.lines)
        }
    }

    /// Returns why there is no program at `path`, with advice; nil if there is one.
    private static func flaw(ofProgram path: String) -> String? {
        switch ProgramFile(path: path) {
        case .executable: nil
        case .missing: "does not exist: name the file that it writes with '--bin'"
        case .directory: "is a folder: name the file that it writes with '--bin'"
        case .notExecutable: "may not be run: name the program that it writes with '--bin'"
        }
    }

    /// Starts the command. Returns the shell's process ID and our ends of the pipes to its standard
    /// input and from its standard output.
    private func startShell() throws(Failure) -> started_program {
        // An outer shell sets up the redirections, and then runs `command`, its `$0`, in an inner
        // shell. So even the message about a syntax error in `command` goes to the pipe.
        let words = ["/bin/sh", "-c", #"exec /bin/sh -c "$0" </dev/null 2>&1"#, command]
        // This variable in their environment identifies the processes of a build.
        let mark = "GOSSIP_BUILD=1"
        let currentFolder = "."
        var shell = started_program()
        let errorCode = unsafe words.withCArguments { arguments in
            // The two nils: no further environment variable, and no virtual clock.
            unsafe program_start(arguments, mark, nil, currentFolder, STDERR_FILENO, nil, &shell)
        }
        guard errorCode == 0 else {
            throw Failure(reason: "the build cannot be started: \(ProgramFailure(code: errorCode))")
        }
        return shell
    }

    /// Waits for the shell to exit. It does not wait for the end of the output, which a build
    /// tool's daemon may keep open.
    private static func wait(
        for shell: pid_t, collecting output: inout BuildOutput, while shouldContinue: () -> Bool
    ) -> Termination {
        // The shell leads a process group, which `kill` addresses by the negated number.
        let group = -shell
        var interruptedAt: ContinuousClock.Instant?
        while true {
            var status: Int32 = 0
            let hasEnded = unsafe waitpid(shell, &status, WNOHANG) != 0
            output.readAvailableBytes()
            if hasEnded {
                // An interrupted build must not leave its other processes behind.
                let wasInterrupted = interruptedAt != nil
                if wasInterrupted { kill(group, SIGKILL) }
                return Termination(status: status)
            }

            if let interruptedAt {
                if .now - interruptedAt > gracePeriod { kill(group, SIGKILL) }
            } else if !shouldContinue() {
                // Unlike SIGKILL, SIGINT lets `make` remove a file that is only half written.
                kill(group, SIGINT)
                interruptedAt = .now
            }
            output.waitForBytes(atMostMicroseconds: 10_000)
        }
    }
}

/// The end of what a build prints, collected from a non-blocking pipe.
private struct BuildOutput {
    private static var maxByteCount: Int { 1 << 20 }

    private let pipe: Int32
    private var isAtEnd = false
    private var bytes: [UInt8] = []
    /// As large as a pipe's usual capacity, so that one read empties the pipe.
    private var buffer = [UInt8](repeating: 0, count: 1 << 16)

    init(pipe: Int32) { self.pipe = pipe }

    var lines: [String] {
        let text = String(decoding: bytes.suffix(Self.maxByteCount), as: UTF8.self)
        return text.split(whereSeparator: \.isNewline).map(String.init)
    }

    mutating func readAvailableBytes() {
        guard let count = try? FileDescriptor(rawValue: pipe).read(into: &buffer) else { return }
        if count == 0 { isAtEnd = true }
        bytes += buffer[..<count]

        // Old bytes are dropped in large batches. `lines` cuts off the remaining excess.
        if bytes.count > 2 * Self.maxByteCount { bytes.removeFirst(Self.maxByteCount) }
    }

    func waitForBytes(atMostMicroseconds limit: Int64) {
        // A closed pipe is always ready, so polling it would not wait. `poll` ignores the
        // descriptor -1, and then just sleeps.
        var stream = pollfd(fd: isAtEnd ? -1 : pipe, events: Int16(POLLIN), revents: 0)
        let streamCount: nfds_t = 1
        _ = unsafe wait_for_streams(&stream, streamCount, limit)
    }
}
