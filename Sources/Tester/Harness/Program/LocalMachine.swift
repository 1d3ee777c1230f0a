import CProcesses
import Engine
import Files
import Formats
import Platform
import SystemPackage
import VirtualTime

/// The `Machine` on which the nodes' programs are real processes, with a pipe for their standard
/// input and another for their standard output.
///
/// In virtual time, a `VirtualClock` traces the programs. The `ProcessReaper` kills them when this
/// object is deinitialized. Functions with names such as `program_start` are our C code, from
/// `CProcesses`.
final class LocalMachine: Machine {
    /// A running program and our ends of its pipes, which are closed on deinitialization.
    private final class Process {
        let id: pid_t
        let input: Int32
        let output: Int32
        let errorPath: String

        init(_ program: started_program, errorPath: String) {
            self.errorPath = errorPath
            id = program.process
            input = program.input
            output = program.output
        }

        func signalGroup(_ signal: Int32) { kill(-id, signal) }

        deinit {
            close(input)
            close(output)
        }
    }

    /// The folder in which the programs run, as they do under Maelstrom.
    static let workingFolder = "/tmp"

    private let reaper: ProcessReaper
    /// Nil in real time.
    private let virtualClock: VirtualClock?
    /// The reason why the system does not support virtual time; nil if it does, or if real time was
    /// requested.
    private let systemObstacle: String?
    private let isLowPriority: Bool
    /// The latest process of each node; nil if none could be started.
    private var processes: [Process?]
    /// The real time for which `takeStacks` waits for the programs to print their stack traces.
    var stackDumpTimeout = TimeSpan.milliseconds(900)

    /// `name` distinguishes the programs from those of other runs. `isPaced` allows virtual time to
    /// be slowed down or paused.
    init(
        programCount count: Int, name: String, usesVirtualTime: Bool = false, isPaced: Bool = false,
        isLowPriority: Bool = false
    ) throws(ProgramFailure) {
        // Writing to an exited program then fails with EPIPE instead of killing this process.
        _ = signal(SIGPIPE, SIG_IGN)
        reaper = try ProcessReaper(name: name)
        // Raise the limit of open files, since each program needs two pipes.
        program_allow_many_streams()
        self.isLowPriority = isLowPriority

        systemObstacle = usesVirtualTime ? VirtualClock.systemObstacle : nil
        virtualClock = usesVirtualTime && systemObstacle == nil ? VirtualClock() : nil
        // A clock can be slowed down later only if `setSpeed` is called before the programs start.
        // The speed nil slows nothing down yet: all idle time is still skipped.
        if isPaced { virtualClock?.setSpeed(thousandths: nil) }

        processes = Array(repeating: nil, count: count)
    }

    // MARK: Time

    var time: Instant {
        Instant(microseconds: virtualClock?.microseconds ?? MonotonicClock.microseconds)
    }

    var skippedTime: TimeSpan {
        max(.zero, .microseconds(virtualClock?.skippedMicroseconds ?? 0))
    }

    var virtualTimeObstacle: String? { systemObstacle ?? virtualClock?.obstacle }

    var isTraced: Bool { virtualClock != nil }

    var tracingRefusal: String? { virtualClock?.tracingRefusal }

    func setSpeed(thousandths: Int?) { virtualClock?.setSpeed(thousandths: thousandths) }

    func allowStalls(seed: UInt64) { virtualClock?.allowStalls(seed: seed) }

    func setStalling(_ isOn: Bool) { virtualClock?.setStalling(isOn) }

    /// Lets the programs run even while virtual time is paused or slowed down. Call this before
    /// they get any input or signal.
    private func letProgramsReact() { virtualClock?.release() }

    // MARK: Inspection

    var unoptimizedProcessorTime: TimeSpan? {
        Launcher.isOptimized ? nil : .microseconds(Int64(ProcessorTime.ofThread / .microseconds(1)))
    }

    /// Only the virtual clock measures this wait.
    func takeLongestCPUWait() -> TimeSpan {
        .microseconds(virtualClock?.takeLatenessInMicroseconds() ?? 0)
    }

    private func threads(of nodeIndex: Int) -> [SystemProcess.ThreadSample] {
        guard let process = processes[nodeIndex] else { return [] }
        return SystemProcess(id: process.id).selfAndDescendants.flatMap { $0.sampleThreads() }
    }

    func totalCPUWait(of nodeIndex: Int) -> TimeSpan {
        threads(of: nodeIndex).map(\.cpuWait).max() ?? .zero
    }

    func starvedCPUWait(of nodeIndex: Int) -> TimeSpan {
        let starved = threads(of: nodeIndex).filter { thread in
            thread.isRunnable
                && thread.cpuWait.microseconds > 3 * thread.processorTime.microseconds
        }
        return starved.map(\.cpuWait).max() ?? .zero
    }

    func takeStacks(of nodeIndices: [Int]) -> [Int: StackDump] {
        let requests = nodeIndices.compactMap { nodeIndex -> StackRequest? in
            guard let process = processes[nodeIndex] else { return nil }
            return StackRequest(to: process.id, at: nodeIndex, errorPath: process.errorPath)
        }
        if requests.isEmpty { return [:] }

        setStalling(false)
        // Skipping time would let time-outs expire while the programs print their stacks.
        let realTimeSpeed = 1_000
        virtualClock?.setSpeed(thousandths: realTimeSpeed)
        letProgramsReact()
        return StackRequest.perform(requests, on: self, within: stackDumpTimeout)
    }

    // MARK: Start and end

    func start(_ command: [String], at nodeIndex: Int, errorPath: String) throws(ProgramFailure) {
        processes[nodeIndex] = nil
        letProgramsReact()
        let errors = try Self.openErrorFile(at: errorPath)
        defer { try? errors.close() }

        // Two entries are added to the program's environment: the mark by which the reaper finds
        // it, and a `PYTHONPATH` that lets Python print its stacks.
        var program = started_program()
        let errorCode = unsafe command.withCArguments { arguments in
            unsafe program_start(
                arguments, reaper.mark, PythonHook.environmentEntry, Self.workingFolder,
                errors.rawValue, virtualClock?.handle, &program)
        }
        guard errorCode == 0 else { throw ProgramFailure(code: errorCode, program: command.first) }

        // This lowers the priority of the program, and of everything that it starts.
        if isLowPriority { program_give_way(program.process) }
        processes[nodeIndex] = Process(program, errorPath: errorPath)
        reaper.setGroup(program.process, at: nodeIndex)
    }

    private static func openErrorFile(at path: String) throws(ProgramFailure) -> FileDescriptor {
        do {
            return try .open(
                FilePath(path), .writeOnly, options: [.create, .append, .closeOnExec],
                permissions: .readWriteForAll)
        } catch {
            throw ProgramFailure(code: (error as? Errno)?.rawValue ?? EIO)
        }
    }

    func send(_ signal: ProgramSignal, to nodeIndex: Int) {
        guard let process = processes[nodeIndex] else { return }
        letProgramsReact()
        switch signal {
        case .kill: process.signalGroup(SIGKILL)
        case .pause: process.signalGroup(SIGSTOP)
        case .resume: process.signalGroup(SIGCONT)
        }
    }

    func reap(at nodeIndex: Int, waits: Bool) -> Termination? {
        guard let process = processes[nodeIndex],
            let status = status(of: process.id, waits: waits)
        else { return nil }

        // The program's children may still be running.
        process.signalGroup(SIGKILL)
        let noGroup: pid_t = 0
        reaper.setGroup(noGroup, at: nodeIndex)
        return Termination(status: status)
    }

    /// Returns the status of a program as from `waitpid`; nil if it runs.
    private func status(of process: pid_t, waits: Bool) -> Int32? {
        if let virtualClock { return virtualClock.status(of: process, waits: waits) }
        var status: Int32 = 0
        let hasEnded = unsafe waitpid(process, &status, waits ? 0 : WNOHANG) == process
        return hasEnded ? status : nil
    }

    // MARK: Streams

    func wait(
        forOutputOf readers: [Int], writableAt writers: [Int], atMost limit: TimeSpan
    ) -> [Int] {
        // A node without a process gets the descriptor -1, which `poll` ignores.
        var streams = readers.map { nodeIndex in
            pollfd(fd: processes[nodeIndex]?.output ?? -1, events: Int16(POLLIN), revents: 0)
        }
        streams += writers.map { nodeIndex in
            pollfd(fd: processes[nodeIndex]?.input ?? -1, events: Int16(POLLOUT), revents: 0)
        }

        let isReady =
            if let virtualClock {
                virtualClock.wait(for: &streams, atMost: limit.microseconds)
            } else {
                unsafe wait_for_streams(&streams, nfds_t(streams.count), limit.microseconds) > 0
            }
        guard isReady else { return [] }

        // The readers' streams come first, so `zip` leaves out those of the writers.
        return zip(readers, streams).compactMap { nodeIndex, stream in
            stream.revents != 0 ? nodeIndex : nil
        }
    }

    func read(from nodeIndex: Int, into buffer: inout [UInt8]) -> Int? {
        guard let process = processes[nodeIndex] else { return 0 }
        return try? FileDescriptor(rawValue: process.output).read(into: &buffer)
    }

    func hasUnreadInput(_ nodeIndex: Int) -> Bool {
        guard let process = processes[nodeIndex] else { return false }
        return stream_has_unread_bytes(process.input)
    }

    func write(_ line: [UInt8], from start: Int, to nodeIndex: Int) -> Int? {
        guard let process = processes[nodeIndex] else { return nil }
        letProgramsReact()
        do {
            return try FileDescriptor(rawValue: process.input).write(line, from: start)
        } catch {
            // A broken pipe is final: the program has closed its input. After any other error, such
            // as a full pipe, the caller may try again.
            return error == .brokenPipe ? nil : 0
        }
    }
}
