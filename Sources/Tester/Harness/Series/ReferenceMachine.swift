import Checkers
import Engine
import Maelstrom

/// A machine whose nodes are correct by construction: they share their data, and reply at once.
///
/// It starts no process, and only simulates time.
///
/// One `SequentialModel` answers the requests to all nodes. Even these nodes do not pass a run with
/// too few requests to be judged, such as a broadcast run without a broadcast, or a run in which no
/// compare-and-set expects the right value.
final class ReferenceMachine: Machine {
    /// The stand-in for a node's process.
    private struct Program {
        var input: [PrintedMessage] = []
        /// The replies that have not been read yet, as lines of text.
        var output: [UInt8] = []
        var isPaused = false
        var termination: Termination?

        var isRunning: Bool { !isPaused && termination == nil }
    }

    private static let responseTime = TimeSpan.microseconds(100)

    private(set) var time = Instant.zero
    private var programs: [Program]
    private var model: SequentialModel

    init(_ plan: TestPlan) {
        programs = plan.nodeNames.map { _ in Program() }
        model = SequentialModel(workload: plan.workload)
    }

    func start(_ command: [String], at nodeIndex: Int, errorPath: String) {
        programs[nodeIndex] = Program()
    }

    func write(_ line: [UInt8], from start: Int, to nodeIndex: Int) -> Int? {
        let withoutNewline = line.dropLast()
        if let message = try? PrintedMessage(parsing: withoutNewline) {
            programs[nodeIndex].input.append(message)
        }
        return line.count - start
    }

    /// `writers` is ignored, because a write never blocks here.
    func wait(forOutputOf readers: [Int], writableAt writers: [Int], atMost limit: TimeSpan)
        -> [Int]
    {
        for index in readers where programs[index].isRunning { answerRequests(at: index) }

        let readersWithOutput = readers.filter { !programs[$0].output.isEmpty }
        // Without output, the whole `limit` passes. Time advances even if `limit` is zero.
        let waitingTime =
            readersWithOutput.isEmpty ? max(limit, .microseconds(1)) : Self.responseTime
        time = time + waitingTime
        return readersWithOutput
    }

    private func answerRequests(at nodeIndex: Int) {
        for request in programs[nodeIndex].input {
            let reply = model.reply(to: request.body)
            programs[nodeIndex].output += PrintedMessage.line(
                number: 0, from: request.destination, to: request.source, body: reply.bytes)
        }
        programs[nodeIndex].input = []
    }

    func read(from nodeIndex: Int, into buffer: inout [UInt8]) -> Int? {
        let count = min(buffer.count, programs[nodeIndex].output.count)
        buffer.replaceSubrange(..<count, with: programs[nodeIndex].output[..<count])
        programs[nodeIndex].output.removeFirst(count)
        return count > 0 ? count : nil
    }

    func send(_ signal: ProgramSignal, to nodeIndex: Int) {
        let sigkill = 9
        if signal == .kill { programs[nodeIndex].termination = .killed(signal: sigkill) }

        // Any other signal ends a pause.
        programs[nodeIndex].isPaused = (signal == .pause)
    }

    func reap(at nodeIndex: Int, waits: Bool) -> Termination? { programs[nodeIndex].termination }
    func hasUnreadInput(_ nodeIndex: Int) -> Bool { !programs[nodeIndex].input.isEmpty }

    // Without processes, nothing waits for a CPU, and there are no stacks to dump.
    func starvedCPUWait(of nodeIndex: Int) -> TimeSpan { .zero }
    func takeStacks(of nodeIndices: [Int]) -> [Int: StackDump] { [:] }
}
