import Platform
import SystemPackage

/// A compressed file, streamed through the system's `gzip`, `xz` or `zstd`.
///
/// For `runs.gz`, a child process runs `gzip -dc < runs.gz`, and `next` reads its output from a
/// pipe. Running these programs avoids three libraries.
///
/// If other data follows the compressed stream, `gzip` drops that data with only a warning. Here it
/// is an error.
struct Decompression: ~Copyable, Sendable {
    /// The exit status with which `gzip` warns that it has ignored trailing data.
    private static var warningStatus: Int32 { 2 }

    /// The read end of the pipe to which the process writes.
    private let output: FileDescriptor
    /// Nil once the process has ended.
    private var process: pid_t?

    /// Returns the program for a file that begins with `start`, by its magic number; nil if the
    /// file is not compressed.
    static func program(for start: [UInt8]) -> String? {
        if start.starts(with: [0x1F, 0x8B]) { return "gzip" }
        if start.starts(with: [0xFD, 0x37, 0x7A]) { return "xz" }
        if start.starts(with: [0x28, 0xB5, 0x2F]) || isSkippableFrame(start) { return "zstd" }
        return nil
    }

    /// Returns true if `start` begins with one of the sixteen magic numbers of zstd's skippable
    /// frames, `50 2A 4D 18` to `5F 2A 4D 18`. The files of `pzstd` begin with such a frame.
    private static func isSkippableFrame(_ start: [UInt8]) -> Bool {
        guard let first = start.first, (0x50...0x5F).contains(first) else { return false }
        return start.dropFirst().starts(with: [0x2A, 0x4D, 0x18])
    }

    /// Rewinds `file` by the `count` bytes already read, and starts `program` on it. A pipe cannot
    /// be rewound, and is refused.
    init(of file: FileDescriptor, by program: String, after count: Int) throws(SystemFailure) {
        let rewoundOffset = try? file.seek(offset: Int64(-count), from: .current)
        guard rewoundOffset != nil else {
            throw SystemFailure(
                "it is compressed, and comes from a pipe: put '\(program) -dc |' before this command"
            )
        }

        do {
            (output, process) = try Self.start(program, on: file)
        } catch Errno.noSuchFileOrDirectory {
            throw SystemFailure("it is compressed, and '\(program)' is not installed")
        } catch {
            throw SystemFailure(error)
        }
    }

    /// Returns the next bytes; empty at the end.
    ///
    /// Throws at the end if the file is damaged or incomplete.
    mutating func next() throws(SystemFailure) -> [UInt8] {
        let block = try output.readBlock()
        guard block.isEmpty, let process = process.take() else { return block }

        // The output has ended. Only the exit status tells whether it was complete.
        switch Self.waitForExit(of: process) {
        case 0: return []
        case Self.warningStatus:
            throw SystemFailure(
                "it is compressed, but other data follows the compressed stream: compress all of it"
            )
        default: throw SystemFailure("it is compressed, and damaged or incomplete")
        }
    }

    deinit {
        try? output.close()
        guard let process else { return }
        kill(process, SIGKILL)
        _ = Self.waitForExit(of: process)
    }

    // MARK: Processes

    private static func start(
        _ program: String, on file: FileDescriptor
    ) throws -> (output: FileDescriptor, process: pid_t) {
        let pipe = try FileDescriptor.pipe()
        defer { try? pipe.writeEnd.close() }

        // Other child processes may start at the same time, and must not keep the pipe open.
        for end in [pipe.readEnd, pipe.writeEnd] { _ = fcntl(end.rawValue, F_SETFD, FD_CLOEXEC) }

        do {
            let process = try spawn(program, from: file, to: pipe.writeEnd)
            return (pipe.readEnd, process)
        } catch {
            try? pipe.readEnd.close()
            throw error
        }
    }

    /// Starts `program -dc < input > output 2> /dev/null`.
    private static func spawn(
        _ program: String, from input: FileDescriptor, to output: FileDescriptor
    ) throws(Errno) -> pid_t {
        #if canImport(Darwin)
            var actions: posix_spawn_file_actions_t?
            var attributes: posix_spawnattr_t?
        #else
            var actions = unsafe posix_spawn_file_actions_t()
            var attributes = posix_spawnattr_t()
        #endif

        unsafe posix_spawn_file_actions_init(&actions)
        defer { unsafe posix_spawn_file_actions_destroy(&actions) }
        unsafe posix_spawn_file_actions_adddup2(&actions, input.rawValue, STDIN_FILENO)
        unsafe posix_spawn_file_actions_adddup2(&actions, output.rawValue, STDOUT_FILENO)
        unsafe posix_spawn_file_actions_addopen(&actions, STDERR_FILENO, "/dev/null", O_WRONLY, 0)

        // In its own process group, the program is not killed by Ctrl-C before us.
        unsafe posix_spawnattr_init(&attributes)
        defer { unsafe posix_spawnattr_destroy(&attributes) }
        unsafe posix_spawnattr_setflags(&attributes, Int16(POSIX_SPAWN_SETPGROUP))

        // Without `--long`, zstd refuses windows of more than 128 MiB.
        let words = [program, "-dc"] + (program == "zstd" ? ["--long=31"] : [])
        var arguments = unsafe words.map { unsafe strdup($0) } + [nil]
        defer { unsafe arguments.forEach { unsafe free($0) } }

        // Variables such as GZIP could change what the program does.
        var emptyEnvironment: [UnsafeMutablePointer<CChar>?] = unsafe [nil]

        var process: pid_t = 0
        let error = unsafe posix_spawnp(
            &process, program, &actions, &attributes, &arguments, &emptyEnvironment)
        if error != 0 { throw Errno(rawValue: error) }
        return process
    }

    /// Waits for the end of a process. Returns its exit status; nil if a signal ended it.
    private static func waitForExit(of process: pid_t) -> Int32? {
        var status: Int32 = 0
        while unsafe waitpid(process, &status, 0) < 0 {
            if errno != EINTR { return nil }
        }

        // Swift does not import the macros `WIFEXITED` and `WEXITSTATUS`.
        let terminatingSignal = status & 0x7F
        let exitStatus = (status >> 8) & 0xFF
        return terminatingSignal == 0 ? exitStatus : nil
    }
}
