import Engine
import Files
import Platform

/// A request for one node's stack dump. The node is killed afterwards.
///
/// The kernel reports the system calls in which threads are blocked. Go, the JVM, and Python with
/// the `PythonHook` also print their stacks on SIGQUIT.
final class StackRequest {
    /// The time between the two samples that distinguish a spinning thread from a thread that just
    /// woke up.
    private static let sampleInterval = TimeSpan.milliseconds(50)
    /// The maximum number of bytes that are read of all dumps together.
    private static let byteLimit = 8 << 20

    private let nodeIndex: Int
    private let errorPath: String
    /// The processes that do the node's work, without wrappers such as a shell or `go run`.
    private let workers: [(process: SystemProcess, runtime: SystemProcess.Runtime)]
    /// The workers that got SIGQUIT.
    private var asked: [(process: SystemProcess, runtime: SystemProcess.Runtime)] = []
    /// The length of the log before the request.
    private var logStart: Int64 = 0
    /// The bytes on standard output since the request, where the JVM prints its stacks.
    private var output: [UInt8] = []
    /// True if the JVM has printed its last thread.
    private var hasJavaThreads = false
    /// True if the latest read found nothing more on standard output.
    private var isOutputDrained = false
    private var dump = StackDump()

    /// Prepares a request to the node whose root process is `id`; nil on systems without `/proc`.
    init?(to id: pid_t, at nodeIndex: Int, errorPath: String) {
        let root = SystemProcess(id: id)
        if root.name.isEmpty { return nil }
        (self.nodeIndex, self.errorPath) = (nodeIndex, errorPath)
        workers = root.selfAndDescendants.map { ($0, $0.runtime) }.filter { process, runtime in
            // A node in Python may do a part of its work in other processes.
            process.children.isEmpty
                || runtime == .python && process.sampleThreads().first?.systemCall != .waitForChild
        }
    }

    /// Dumps all nodes concurrently, kills them, and returns the dumps by node index.
    static func perform(
        _ requests: [StackRequest], on machine: any Machine, within timeLimit: TimeSpan
    ) -> [Int: StackDump] {
        let samples = requests.map { $0.workers.map { $0.process.sampleThreads() } }
        wait(on: machine, atMost: sampleInterval) { false }
        for (request, earlier) in zip(requests, samples) {
            request.noteThreadStates(since: earlier)
        }
        for request in requests { request.ask() }
        var buffer = [UInt8](repeating: 0, count: 1 << 16)
        var open = requests
        wait(on: machine, atMost: timeLimit) {
            for request in open { request.readOutput(on: machine, into: &buffer) }
            // A program that keeps running would print more after its stacks.
            let answered = open.filter(\.isAnswered)
            for request in answered { machine.send(.kill, to: request.nodeIndex) }
            open.removeAll { request in answered.contains { $0 === request } }
            return open.isEmpty
        }
        for request in open {
            request.dump.isComplete = false
            machine.send(.kill, to: request.nodeIndex)
        }
        return requests.reduce(into: [:]) { dumps, request in
            dumps[request.nodeIndex] = request.finish(byteLimit: byteLimit / requests.count)
        }
    }

    /// Lets real time pass. Traced programs make progress only while the machine waits.
    private static func wait(on machine: any Machine, atMost limit: TimeSpan, until: () -> Bool) {
        let end = MonotonicClock.microseconds + limit.microseconds
        while !until(), MonotonicClock.microseconds < end {
            _ = machine.wait(forOutputOf: [], writableAt: [], atMost: .milliseconds(5))
        }
    }

    // MARK: The kernel's view

    /// Takes the second sample. `samples` has the first sample of each worker.
    private func noteThreadStates(since samples: [[SystemProcess.ThreadSample]]) {
        for ((process, runtime), earlier) in zip(workers, samples)
        where runtime != .go && runtime != .java {
            let program = process.name
            for thread in process.sampleThreads() {
                let isMain = thread.id == process.id
                guard isMain || runtime != .javaScript && !thread.name.hasPrefix(".NET"),
                    var state = Self.state(of: thread, after: earlier.first { $0.id == thread.id })
                else { continue }
                let ownName = thread.name == program ? nil : thread.name
                state.name = workers.count > 1 ? thread.name : isMain ? "main" : ownName
                dump.threads.append(state)
            }
        }
    }

    private static func state(
        of thread: SystemProcess.ThreadSample, after earlier: SystemProcess.ThreadSample?
    ) -> ThreadState? {
        let isSteady = thread.blockCount == earlier?.blockCount
        let work = thread.processorTime - (earlier ?? thread).processorTime
        let activity: ThreadState.Activity? =
            if !thread.isRunnable {
                thread.systemCall
            } else {
                isSteady && earlier?.isRunnable == true && work > .zero ? .spinning : .running
            }
        return activity.map { ThreadState(id: Int(thread.id), activity: $0, isSteady: isSteady) }
    }

    // MARK: The runtime's view

    private func ask() {
        logStart = NodeLogs.length(of: errorPath)
        NodeLogs.append(NodeLogs.stacksHeading.utf8, to: errorPath)
        asked = workers.filter { process, runtime in
            [.go, .java, .python].contains(runtime) && process.catchesQuit
        }
        for worker in asked { kill(worker.process.id, SIGQUIT) }
    }

    /// Reads standard output, so that no write to it blocks. None of it counts as a message.
    private func readOutput(on machine: any Machine, into buffer: inout [UInt8]) {
        let count = machine.read(from: nodeIndex, into: &buffer) ?? 0
        isOutputDrained = count == 0
        guard count > 0, asked.contains(where: { $0.runtime == .java }) else { return }
        output += buffer[..<count]
        if output.suffix(count + 16).contains("JNI global ref".utf8) { hasJavaThreads = true }
    }

    /// True if all workers that were asked have printed their stacks, or have ended.
    private var isAnswered: Bool {
        asked.allSatisfy { process, runtime in
            switch runtime {
            case .java: hasJavaThreads && isOutputDrained
            case .python: endOfLog.contains(PythonHook.endMarker(of: process.id).utf8)
            default: process.sampleThreads().isEmpty
            }
        }
    }

    private var endOfLog: [UInt8] {
        FilePart(of: errorPath, atMost: 1 << 13) { max(logStart, $0 - 1 << 13) }.bytes
    }

    /// Completes the log, and returns the dump with at most `byteLimit` bytes of text.
    private func finish(byteLimit: Int) -> StackDump {
        let newline = UInt8(ascii: "\n")
        let lines = output.split(separator: newline, omittingEmptySubsequences: false)
        let printed = lines.filter { $0.first != UInt8(ascii: "{") }.joined(separator: [newline])
        NodeLogs.append(printed, to: errorPath)
        if !asked.isEmpty {
            dump.text = FilePart(of: errorPath, atMost: Int64(byteLimit)) { _ in logStart }.bytes
            if dump.text.count == byteLimit { dump.isComplete = false }
        }
        let states = dump.threads.map { thread in
            "thread \(thread.id)\(thread.name.map { " (\($0))" } ?? ""): \(thread.activity.rawValue)"
        }
        let ending = states.joined(separator: "\n") + NodeLogs.stacksFooter(from: logStart)
        NodeLogs.append(ending.utf8, to: errorPath)
        return dump
    }
}
