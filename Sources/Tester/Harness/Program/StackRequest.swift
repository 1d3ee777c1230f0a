import Engine
import Files
import Platform

/// Asks the program of one node where it is stuck, and then kills it.
///
/// The answer is a `StackDump`. It has two parts, both of which are also appended to the node's log
/// (see `NodeLogs`):
///
/// - The system calls in which threads are blocked, which a `ThreadSampler` gets from the kernel.
/// - The stacks that Go, the JVM, and Python with our `PythonHook` print on SIGQUIT. The JVM prints
///   them to standard output, and the others to standard error.
final class StackRequest {
    /// A process that does the node's work, unlike a wrapper such as a shell or `go run`.
    struct Worker {
        let process: SystemProcess
        let runtime: SystemProcess.Runtime
    }

    /// The time between the two samples that distinguish a spinning thread from a thread that just
    /// woke up.
    private static let sampleInterval = TimeSpan.milliseconds(50)
    /// The maximum number of bytes that are read of all dumps together.
    private static let totalByteLimit = 8 << 20

    private let nodeIndex: Int
    private let errorPath: String
    private let workers: [Worker]
    private var askedWorkers: [Worker] = []
    /// The length of the log before the request, which is the offset at which the dump begins.
    private var logStart: Int64 = 0
    /// The bytes on standard output since the request, where the JVM prints its stacks.
    private var output: [UInt8] = []
    private var hasJavaThreads = false
    /// True if the latest read found nothing more on standard output.
    private var isOutputDrained = false
    private var dump = StackDump()

    /// Prepares a request to the node whose root process is `id`; nil on systems without `/proc`.
    init?(to id: pid_t, at nodeIndex: Int, errorPath: String) {
        let root = SystemProcess(id: id)
        let isListedInProc = !root.name.isEmpty
        guard isListedInProc else { return nil }

        self.nodeIndex = nodeIndex
        self.errorPath = errorPath
        let candidates = root.selfAndDescendants.map { Worker(process: $0, runtime: $0.runtime) }
        workers = candidates.filter { !StackRequest.isWrapper($0) }
    }

    /// Returns true if the process is taken to leave the work to its children.
    private static func isWrapper(_ candidate: Worker) -> Bool {
        if candidate.process.children.isEmpty { return false }

        // A node in Python may do a part of its work in other processes, so it is a wrapper only
        // if it waits for a child.
        if candidate.runtime == .python {
            let mainThread = candidate.process.sampleThreads().first
            return mainThread?.systemCall == .waitForChild
        }

        return true
    }

    /// Dumps all nodes concurrently, kills them, and returns the dumps by node index.
    static func perform(
        _ requests: [StackRequest], on machine: any Machine, within timeLimit: TimeSpan
    ) -> [Int: StackDump] {
        // 1. Sample the threads twice, to see which of them spin.
        let samplers = requests.map { ThreadSampler(sampling: $0.workers) }
        wait(on: machine, atMost: sampleInterval, until: { false })
        for (request, sampler) in zip(requests, samplers) {
            request.dump.threads += sampler.sampleAgain()
        }

        // 2. Let the runtimes print their stacks.
        for request in requests { request.askForStacks() }
        killWhenAnswered(requests, on: machine, within: timeLimit)

        // 3. Complete the logs, and read the stacks from them.
        var dumps: [Int: StackDump] = [:]
        for request in requests {
            dumps[request.nodeIndex] = request.finish(byteLimit: totalByteLimit / requests.count)
        }
        return dumps
    }

    /// Kills each node as soon as it has printed its stacks, and the others after `timeLimit`.
    private static func killWhenAnswered(
        _ requests: [StackRequest], on machine: any Machine, within timeLimit: TimeSpan
    ) {
        var buffer = [UInt8](repeating: 0, count: 1 << 16)
        var pending = requests
        wait(on: machine, atMost: timeLimit) {
            for request in pending { request.readOutput(on: machine, into: &buffer) }

            // A program that keeps running would print more after its stacks.
            let answered = pending.filter(\.isAnswered)
            for request in answered { machine.send(.kill, to: request.nodeIndex) }
            pending.removeAll { request in answered.contains { $0 === request } }
            return pending.isEmpty
        }

        for request in pending {
            request.dump.isComplete = false
            machine.send(.kill, to: request.nodeIndex)
        }
    }

    /// Lets real time pass. Sleeping would not do: programs that the machine traces with ptrace
    /// make progress only during `machine.wait`.
    private static func wait(
        on machine: any Machine, atMost limit: TimeSpan, until isDone: () -> Bool
    ) {
        let end = MonotonicClock.microseconds + limit.microseconds
        while !isDone(), MonotonicClock.microseconds < end {
            _ = machine.wait(forOutputOf: [], writableAt: [], atMost: .milliseconds(5))
        }
    }

    // MARK: The stacks that runtimes print

    /// Sends SIGQUIT to the workers that answer it with their stacks. Without a handler, the signal
    /// would kill a worker instead.
    private func askForStacks() {
        logStart = NodeLogs.length(of: errorPath)
        NodeLogs.append(NodeLogs.stacksHeading.utf8, to: errorPath)

        askedWorkers = workers.filter { worker in
            [.go, .java, .python].contains(worker.runtime) && worker.process.catchesQuit
        }
        for worker in askedWorkers { kill(worker.process.id, SIGQUIT) }
    }

    /// Reads standard output, so that the program does not block on a full pipe. The bytes are kept
    /// only if a JVM was asked, and are never delivered as messages.
    private func readOutput(on machine: any Machine, into buffer: inout [UInt8]) {
        let count = machine.read(from: nodeIndex, into: &buffer) ?? 0
        isOutputDrained = count == 0
        guard count > 0, askedWorkers.contains(where: { $0.runtime == .java }) else { return }
        output += buffer[..<count]

        // The JVM prints these words after its last thread. They may be split between two reads, so
        // the search includes the end of the previous read.
        let endOfThreads = "JNI global ref".utf8
        let overlap = 16
        if output.suffix(count + overlap).contains(endOfThreads) { hasJavaThreads = true }
    }

    /// True if all workers that were asked have printed their stacks, or have ended.
    private var isAnswered: Bool {
        askedWorkers.allSatisfy { worker in
            switch worker.runtime {
            case .java: hasJavaThreads && isOutputDrained
            case .python: endOfLog.contains(PythonHook.endMarker(of: worker.process.id).utf8)
            // Go exits after printing its stacks.
            default: worker.process.sampleThreads().isEmpty
            }
        }
    }

    /// The last bytes that the log has received since the request.
    private var endOfLog: [UInt8] {
        let limit: Int64 = 1 << 13
        let end = FilePart(
            of: errorPath, atMost: limit, start: { length in max(logStart, length - limit) })
        return end.bytes
    }

    // MARK: Result

    private func finish(byteLimit: Int) -> StackDump {
        // Copy the JVM's stacks from standard output to the log. The lines that begin with a brace
        // are the node's JSON messages, and are left out.
        let newline = UInt8(ascii: "\n")
        let lines = output.split(separator: newline, omittingEmptySubsequences: false)
        let javaStacks = lines.filter { $0.first != UInt8(ascii: "{") }.joined(separator: [newline])
        NodeLogs.append(javaStacks, to: errorPath)

        // The stacks of all runtimes are now in the log.
        if !askedWorkers.isEmpty {
            let newPart = FilePart(
                of: errorPath, atMost: Int64(byteLimit), start: { _ in logStart })
            dump.text = newPart.bytes
            if dump.text.count == byteLimit { dump.isComplete = false }
        }

        let threadLines = dump.threads.map(Self.logLine).joined(separator: "\n")
        let ending = threadLines + NodeLogs.stacksFooter(from: logStart)
        NodeLogs.append(ending.utf8, to: errorPath)
        return dump
    }

    /// Returns a line such as `thread 4711 (main): read`.
    private static func logLine(for thread: ThreadState) -> String {
        let name = thread.name.map { " (\($0))" } ?? ""
        return "thread \(thread.id)\(name): \(thread.activity.rawValue)"
    }
}
