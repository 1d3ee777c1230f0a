import Engine
import Maelstrom

/// The programs of a run's nodes, by node index, and what has happened to them: faults, exits and
/// waits for a CPU.
///
/// A node keeps its index and its *log*, the file with its standard error, when a restart replaces
/// its program.
final class NodePrograms {
    /// The period after a fault in which a missing or late reply may be due to that fault.
    static let recentFaultPeriod = TimeSpan.seconds(10)
    /// The bytes at the end of a log that are searched for the errors of threads.
    private static let threadErrorSearchLength: Int64 = 1 << 20

    private let nodeNames: [String]
    private let command: [String]
    private let machine: any Machine
    private let clock: RunClock
    private let errorFolder: String

    /// The program of each node; nil if it could not be restarted.
    private(set) var all: [RunningProgram?] = []
    private(set) var pausedNodes = NodeSet()
    /// The latest time at which each node was killed, restarted, paused or resumed.
    private(set) var latestFaultTimes: [Int: Instant] = [:]
    /// The nodes whose programs exited on their own, each with a text such as
    /// `ended with status 1`. A restart does not remove the entry.
    private(set) var exitsByNode: [Int: String] = [:]
    /// The time that each node waited for a CPU while it started; empty until
    /// `beginMeasuringCPUWaits`.
    private var initialCPUWaits: [TimeSpan] = []
    private var inputLineCount = 0

    init(_ plan: TestPlan, on machine: any Machine, clock: RunClock, errorFolder: String) {
        nodeNames = plan.nodeNames
        command = plan.command
        self.machine = machine
        self.clock = clock
        self.errorFolder = errorFolder
    }

    subscript(nodeIndex: Int) -> RunningProgram? { all[nodeIndex] }

    // MARK: Start and end

    /// Starts a program for each node. Must be called once, before anything else.
    func startAll() throws(ProgramFailure) {
        for nodeIndex in nodeNames.indices { all.append(try start(at: nodeIndex)) }
    }

    private func start(at nodeIndex: Int) throws(ProgramFailure) -> RunningProgram {
        try RunningProgram(
            command, on: machine, at: nodeIndex, errorPath: stderrPath(of: nodeIndex))
    }

    func recordExit(of nodeIndex: Int, _ termination: Termination) {
        exitsByNode[nodeIndex] = "\(termination)"
    }

    func killAll() {
        for program in all { program?.send(.kill) }
        for program in all { program?.checkTermination(waits: true) }
    }

    // MARK: Input

    /// Returns a line of input: `body` in a JSON envelope with the next line number.
    func makeInputLine(_ body: [UInt8], from source: String, to destination: String) -> [UInt8] {
        let number = inputLineCount
        inputLineCount += 1
        return PrintedMessage.line(number: number, from: source, to: destination, body: body)
    }

    func flushInput() {
        for program in all { program?.flush() }
    }

    // MARK: Faults

    /// Records that a fault affects a node now. Call it before the fault is carried out, so that
    /// the fault already excuses the last output of the program.
    func beginFault(at nodeIndex: Int) { latestFaultTimes[nodeIndex] = clock.now }

    /// Kills a program, which may be paused, and waits until it has terminated.
    func kill(at nodeIndex: Int) {
        pausedNodes.remove(NodeID(nodeIndex))
        all[nodeIndex]?.send(.kill)
        all[nodeIndex]?.checkTermination(waits: true)
    }

    /// Replaces a program that has terminated. If this throws, the node has no program.
    func restart(at nodeIndex: Int) throws(ProgramFailure) {
        all[nodeIndex] = nil
        all[nodeIndex] = try start(at: nodeIndex)
    }

    func pause(at nodeIndex: Int) {
        pausedNodes.insert(NodeID(nodeIndex))
        all[nodeIndex]?.send(.pause)
    }

    func resume(at nodeIndex: Int) {
        pausedNodes.remove(NodeID(nodeIndex))
        all[nodeIndex]?.send(.resume)
    }

    func isPaused(_ nodeIndex: Int) -> Bool { pausedNodes.contains(NodeID(nodeIndex)) }

    /// Returns true if the node is paused, or if a fault has affected it recently, so that requests
    /// and replies may have been lost or late.
    func hasRecentFault(at nodeIndex: Int) -> Bool {
        if isPaused(nodeIndex) { return true }
        guard let faultTime = latestFaultTimes[nodeIndex] else { return false }
        return clock.now - faultTime < Self.recentFaultPeriod
    }

    // MARK: Standard error

    func stderrPath(of nodeIndex: Int) -> String {
        NodeLogs.path(of: nodeNames[nodeIndex], in: errorFolder)
    }

    /// Returns the lines in the last `length` bytes of a node's log. After a restart, the lines of
    /// the node's earlier programs are left out.
    func errorLines(of nodeIndex: Int, length: Int64) -> StderrLines {
        StderrLines(
            endOf: stderrPath(of: nodeIndex), from: all[nodeIndex]?.stderrStartOffset ?? 0,
            length: length)
    }

    /// Returns the uncaught errors of a running program's threads; nil if there are none.
    func threadErrors(of nodeIndex: Int) -> ThreadErrors? {
        ThreadErrors(in: errorLines(of: nodeIndex, length: Self.threadErrorSearchLength))
    }

    // MARK: Waits for a CPU

    // On a busy machine, a correct node may look slow or silent.

    /// Notes the waits during each node's start, which the machine's totals include, so that
    /// `longestCPUWait` can leave them out.
    func beginMeasuringCPUWaits() {
        initialCPUWaits = nodeNames.indices.map(machine.totalCPUWait)
    }

    /// The longest time that a node has waited for a CPU since `beginMeasuringCPUWaits`; zero if
    /// unknown.
    var longestCPUWait: TimeSpan {
        var longest = TimeSpan.zero
        for (nodeIndex, initialWait) in initialCPUWaits.enumerated() {
            longest = max(longest, machine.totalCPUWait(of: nodeIndex) - initialWait)
        }
        return longest
    }

    /// Returns a line to append to the advice for a slow or silent node, if the node is starved
    /// (see `Machine.starvedCPUWait`); empty otherwise, or if the wait is below a second.
    func busyMachineAdvice(for nodeIndex: Int) -> String {
        let wait = machine.starvedCPUWait(of: nodeIndex)
        guard wait >= .seconds(1) else { return "" }

        let node = nodeNames[nodeIndex]
        return "\nOr the machine is too busy: \(node) has waited \(Int(wait.inSeconds)) s "
            + "for a CPU. Then try again later, or with fewer nodes."
    }
}
