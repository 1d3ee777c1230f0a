import Engine

@testable import Harness

/// A machine whose programs are closures, on a virtual clock.
///
/// The clock skips ahead while the run waits: to the next moment at which a program does something.
/// It does not advance while anybody works, so the same seed gives the same run.
final class ScriptedMachine: Machine {
    /// A program: says what its node does, and returns at once.
    typealias Program = (ScriptedNode) -> Void

    /// Something that a program does at a set time.
    private struct Step {
        let at: Instant
        let node: ScriptedNode
        let action: () -> Void
    }

    private(set) var time = Instant(microseconds: 1_234_567)
    private let program: Program
    private let seed: UInt64
    /// The latest program of each node.
    private(set) var nodes: [ScriptedNode?]
    /// The steps to come, the next one last.
    private var steps: [Step] = []
    /// True if programs can no longer be started, as when their file is gone.
    var isProgramMissing = false

    /// Creates a machine on which `nodeCount` nodes run `program`.
    init(nodeCount: Int, seed: UInt64, _ program: @escaping Program) {
        nodes = Array(repeating: nil, count: nodeCount)
        self.seed = seed
        self.program = program
    }

    /// Lets time pass in which nothing happens, as after Ctrl-Z.
    func stand(still span: TimeSpan) { time = time + span }

    /// Lets time pass in which only the tester is late, as on a busy machine.
    func delayJudge(by span: TimeSpan) {
        let end = time + span
        while let step = steps.last, step.at <= end { perform(step) }
        time = end
    }

    private func perform(_ step: Step) {
        steps.removeLast()
        time = max(time, step.at)
        step.node.perform(step.action)
    }

    /// Lets `node` do something after `delay`, unless it has ended by then.
    func schedule(after delay: TimeSpan, for node: ScriptedNode, _ action: @escaping () -> Void) {
        let step = Step(at: time + delay, node: node, action: action)
        // Thousands of timers may wait, so bisect. Steps at one time keep their order.
        var range = steps.indices
        while !range.isEmpty {
            let middle = range.lowerBound + range.count / 2
            let isLater = steps[middle].at > step.at
            range = isLater ? middle + 1..<range.upperBound : range.lowerBound..<middle
        }
        steps.insert(step, at: range.lowerBound)
    }

    // MARK: Machine

    func starvedCPUWait(of nodeIndex: Int) -> TimeSpan { nodes[nodeIndex]?.cpuWait ?? .zero }

    func takeStacks(of nodeIndices: [Int]) -> [Int: StackDump] {
        for nodeIndex in nodeIndices { send(.kill, to: nodeIndex) }
        return nodeIndices.reduce(into: [:]) { $0[$1] = nodes[$1]?.stacks }
    }

    func start(_ command: [String], at nodeIndex: Int, errorPath: String) throws(ProgramFailure) {
        if isProgramMissing { throw ProgramFailure(code: 2) }
        let random = RandomStream(seed: seed, purpose: .node, index: nodeIndex)
        let node = ScriptedNode(on: self, random: random, errorPath: errorPath)
        nodes[nodeIndex] = node
        program(node)
    }

    func wait(
        forOutputOf readers: [Int], writableAt writers: [Int], atMost limit: TimeSpan
    ) -> [Int] {
        let end = time + limit
        while true {
            let printing = readers.filter { nodes[$0]?.hasOutput ?? false }
            let isAnyoneReading = writers.contains { nodes[$0]?.hasRoom ?? false }
            if !printing.isEmpty || isAnyoneReading { return printing }
            guard let step = steps.last, step.at <= end else {
                time = max(time, end)
                return []
            }
            perform(step)
        }
    }

    func read(from nodeIndex: Int, into buffer: inout [UInt8]) -> Int? {
        nodes[nodeIndex]?.takeOutput(into: &buffer) ?? 0
    }

    func write(_ line: [UInt8], from start: Int, to nodeIndex: Int) -> Int? {
        nodes[nodeIndex]?.take(line[start...])
    }

    func hasUnreadInput(_ nodeIndex: Int) -> Bool { nodes[nodeIndex]?.hasUnreadInput ?? false }

    func send(_ signal: ProgramSignal, to nodeIndex: Int) { nodes[nodeIndex]?.handleSignal(signal) }

    func reap(at nodeIndex: Int, waits: Bool) -> Termination? {
        let end = nodes[nodeIndex]?.end
        precondition(end != nil || !waits, "the run waits for a program that does not end")
        return end
    }
}
