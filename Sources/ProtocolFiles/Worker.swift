import Engine
import Files
import Synchronization

/// A Python process that keeps the nodes of one protocol file alive. Any thread may use it.
final class Worker: Sendable {
    /// The place of one node in the process. The copies of a run share it, and the last one frees
    /// it.
    final class Slot: Sendable {
        let worker: Worker
        let number: Int

        init(in worker: Worker) {
            self.worker = worker
            number = worker.slots.withLock { slots in
                slots.usedCount += 1
                if let number = slots.free.popLast() { return number }
                slots.totalCount += 1
                return slots.totalCount - 1
            }
        }

        deinit {
            worker.slots.withLock { slots in
                slots.usedCount -= 1
                slots.released.append(number)
            }
            worker.hasReleasedSlots.store(true, ordering: .releasing)
        }
    }

    private struct Slots {
        var usedCount = 0
        var totalCount = 0
        /// The slots whose nodes the process may forget, and those that it has been told about.
        var released: [Int] = []
        var free: [Int] = []
    }

    private let nodes: Mutex<LiveNodes>
    private let slots = Mutex(Slots())
    private let hasReleasedSlots = Atomic(false)
    private let hasEnded = Atomic(false)

    /// Starts a process for the file at `path`.
    init(path: String) throws(ProtocolFailure) {
        let process: PythonProcess
        do {
            process = try PythonProcess()
        } catch {
            throw ProtocolFailure("\(error)", in: path)
        }
        nodes = Mutex(LiveNodes(process, path: path))
    }

    deinit { endIfWaiting() }

    var isUsable: Bool { !hasEnded.load(ordering: .relaxed) }

    var hasNodes: Bool { slots.withLock { $0.usedCount > 0 } }

    /// Calls `body` while no other thread uses the process.
    func withNodes<Value: Sendable, Failure>(_ body: (inout LiveNodes) throws(Failure) -> Value)
        throws(Failure) -> Value
    {
        try nodes.withLock { nodes throws(Failure) in
            if hasReleasedSlots.exchange(false, ordering: .acquiring) { nodes.release(freeSlots()) }
            defer { if !nodes.isRunning { hasEnded.store(true, ordering: .relaxed) } }
            return try body(&nodes)
        }
    }

    /// Makes the released slots available again, and returns them.
    private func freeSlots() -> [Int] {
        slots.withLock { slots in
            defer { slots.released = [] }
            slots.free += slots.released
            return slots.released
        }
    }

    /// Ends the process, unless it is answering a request.
    func endIfWaiting() {
        hasEnded.store(true, ordering: .relaxed)
        nodes.withLockIfAvailable { $0.end() }
    }
}
