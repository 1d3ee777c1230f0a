import CProcesses
import Engine
import Files
import Platform
import SystemPackage

/// A process as Linux describes it in `/proc`. On other systems it has no threads.
///
/// It shows what a node's program is doing: which runtime it has, and in which system calls its
/// threads are blocked. Nothing is cached: each query reads files such as `/proc/4711/status`.
struct SystemProcess {
    /// The runtimes that have threads of their own, or can print stacks.
    enum Runtime {
        case go, java, python, javaScript, other
    }

    /// A thread at one moment.
    struct ThreadSample {
        let id: Int32
        let name: String
        /// True if it runs, or waits for a CPU.
        let isRunnable: Bool
        /// The system call in which it is blocked; nil if there is none, or if it is not known.
        let systemCall: ThreadState.Activity?
        let blockCount: Int
        /// The time that it has run so far.
        let processorTime: TimeSpan
        /// The time that it has waited for a CPU so far.
        let cpuWait: TimeSpan
    }

    /// The maximum number of threads to sample, oldest first.
    static let threadLimit = 256

    let id: pid_t

    /// The IDs of the threads, which are the names of the folders in `/proc/4711/task`.
    private var threadIDs: ArraySlice<Int32> {
        var numbers = [Int32](repeating: 0, count: Self.threadLimit)
        let count = unsafe list_numbered_files("/proc/\(id)/task", &numbers, Int32(numbers.count))
        return numbers.prefix(Int(count))
    }

    var children: [SystemProcess] {
        // The file of each thread lists its children: '4712 4713'.
        let ids = threadIDs.flatMap { words(in: "task/\($0)/children") }
        return ids.compactMap { pid_t($0) }.map(SystemProcess.init)
    }

    var selfAndDescendants: [SystemProcess] { [self] + children.flatMap(\.selfAndDescendants) }

    var name: String { words(in: "comm").joined(separator: " ") }

    /// The runtime. Python and JavaScript are recognized by the executable's name, such as
    /// `python3.12`, the JVM by one of its threads, and Go by the executable's content.
    var runtime: Runtime {
        let path = FileIdentity.resolved("/proc/\(id)/exe")
        let program = path.split(separator: "/").last ?? ""
        if program.hasPrefix("python") || program.hasPrefix("pypy") { return .python }
        if threadIDs.map(name(ofThread:)).contains("VM Thread") { return .java }

        // Go's linker puts an ELF note with the build ID near the start of the executable. The note
        // contains its type, 4, as four bytes, and then the name "Go".
        let goNote: [UInt8] = [4, 0, 0, 0] + "Go\0\0".utf8
        if bytes(in: "exe").contains(goNote) {
            // `go run` and the compiler that it starts are written in Go too, but are not the node.
            let isGoTool = path.hasSuffix("/bin/go") || path.contains("/pkg/tool/")
            return isGoTool ? .other : .go
        }

        return ["node", "nodejs", "deno", "bun"].contains(program) ? .javaScript : .other
    }

    /// True if the process has a handler for SIGQUIT, which would otherwise dump its core.
    var catchesQuit: Bool {
        // The caught signals are a mask whose lowest bit stands for signal 1. So SIGQUIT, signal 3,
        // is caught in 'SigCgt: 0000000000000004'.
        guard let digits = value(of: "SigCgt:", in: words(in: "status")),
            let caughtSignals = UInt64(digits, radix: 16)
        else { return false }
        let quitBit = UInt64(1) << (SIGQUIT - 1)
        return (caughtSignals & quitBit) != 0
    }

    // MARK: Threads

    /// Returns the threads that have not ended.
    func sampleThreads() -> [ThreadSample] { threadIDs.compactMap(sample(ofThread:)) }

    /// Returns nil if `thread` has ended.
    private func sample(ofThread thread: Int32) -> ThreadSample? {
        // 'State: S (sleeping)'. R is runnable, and Z a zombie, which has ended.
        let status = words(in: "task/\(thread)/status")
        guard let state = value(of: "State:", in: status), state != "Z" else { return nil }
        let blockCount = value(of: "voluntary_ctxt_switches:", in: status).flatMap { Int($0) }

        // '2500000 40000 7' begins with the nanoseconds on a CPU, and those spent waiting for one.
        let nanoseconds = words(in: "task/\(thread)/schedstat").compactMap { Int64($0) }
        let runNanoseconds = nanoseconds.first ?? 0
        let waitNanoseconds = nanoseconds.dropFirst().first ?? 0

        return ThreadSample(
            id: thread, name: name(ofThread: thread), isRunnable: state == "R",
            systemCall: systemCall(ofThread: thread), blockCount: blockCount ?? 0,
            processorTime: .microseconds(runNanoseconds / 1_000),
            cpuWait: .microseconds(waitNanoseconds / 1_000))
    }

    private func name(ofThread thread: Int32) -> String {
        words(in: "task/\(thread)/comm").joined(separator: " ")
    }

    private func systemCall(ofThread thread: Int32) -> ThreadState.Activity? {
        // The file has the number of the call, and its arguments: '202 0x7f10 0x80 0x2 0x0 …'. It
        // has fewer words if the thread is in no call. The fourth argument matters for a futex, the
        // kernel's wait for a lock: it is the time-out, or zero if there is none.
        let parts = words(in: "task/\(thread)/syscall")
        guard parts.count > 4, let number = Int(parts[0]),
            let fourthArgument = UInt64(parts[4].dropFirst("0x".count), radix: 16)
        else { return nil }

        return switch kind_of_system_call(number, fourthArgument) {
        case CALL_READ: .read
        case CALL_WRITE: .write
        case CALL_SLEEP: .sleep
        case CALL_POLL: .poll
        case CALL_WAIT_FOR_CHILD: .waitForChild
        case CALL_FUTEX: .futex
        case CALL_TIMED_FUTEX: .timedFutex
        default: .otherCall
        }
    }

    // MARK: Files

    /// Returns the start of one of the process's files; nothing if it cannot be read.
    private func bytes(in name: String) -> [UInt8] {
        let path = FilePath("/proc/\(id)/\(name)")
        guard let file = try? FileDescriptor.open(path, .readOnly, options: .closeOnExec) else {
            return []
        }
        defer { try? file.close() }
        var bytes = [UInt8](repeating: 0, count: 8_192)
        let count = (try? file.read(into: &bytes)) ?? 0
        return Array(bytes[..<count])
    }

    private func words(in name: String) -> [String] {
        bytes(in: name).split { $0 <= UInt8(ascii: " ") }.map {
            String(decoding: $0, as: UTF8.self)
        }
    }

    /// Returns the word after `key`: `S` for `State:` in `State: S (sleeping)`.
    private func value(of key: String, in words: [String]) -> String? {
        words.drop { $0 != key }.dropFirst().first
    }
}
