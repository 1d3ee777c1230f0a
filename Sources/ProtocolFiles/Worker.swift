import Engine
import Files
import Synchronization

/// A Python process that keeps the nodes of one protocol file alive between their events. Any
/// thread may use it, through `withNodes`.
///
/// Each node has a numbered `Slot`. When a slot is no longer needed, its number is *released*. The
/// next call of `withNodes` lets the process forget that node, and only then is the number *free*
/// for another node.
final class Worker: Sendable {
    /// The place of one node in the process. When a simulated run is copied, the copies share the
    /// slot. It is released when the last reference to it is gone.
    final class Slot: Sendable {
        let worker: Worker
        let number: Int

        init(in worker: Worker) {
            self.worker = worker
            number = worker.slotNumbers.withLock { $0.allocate() }
        }

        deinit {
            worker.slotNumbers.withLock { $0.release(number) }
            worker.hasReleasedSlots.store(true, ordering: .releasing)
        }
    }

    private struct SlotNumbers {
        private(set) var usedCount = 0
        /// The lowest number that no slot has had yet.
        private var nextNew = 0
        private var released: [Int] = []
        private var free: [Int] = []

        mutating func allocate() -> Int {
            usedCount += 1
            if let number = free.popLast() { return number }

            defer { nextNew += 1 }
            return nextNew
        }

        mutating func release(_ number: Int) {
            usedCount -= 1
            released.append(number)
        }

        mutating func freeReleased() -> [Int] {
            defer { released = [] }
            free += released
            return released
        }
    }

    private let nodes: Mutex<LiveNodes>
    private let slotNumbers = Mutex(SlotNumbers())
    /// True if a slot may have been released. It saves `withNodes` from locking `slotNumbers`.
    private let hasReleasedSlots = Atomic(false)
    private let hasEnded = Atomic(false)

    init(path: String) throws(ProtocolFailure) {
        let process: PythonProcess
        do {
            process = try PythonProcess()
        } catch {
            throw ProtocolFailure("\(error)", in: path)
        }
        nodes = Mutex(LiveNodes(process, path: path))
    }

    deinit { endUnlessBusy() }

    var isUsable: Bool { !hasEnded.load(ordering: .relaxed) }

    var hasNodes: Bool { slotNumbers.withLock { $0.usedCount > 0 } }

    /// Calls `body` while no other thread uses the process.
    func withNodes<Value: Sendable, Failure>(_ body: (inout LiveNodes) throws(Failure) -> Value)
        throws(Failure) -> Value
    {
        try nodes.withLock { nodes throws(Failure) in
            if hasReleasedSlots.exchange(false, ordering: .acquiring) {
                let freed = slotNumbers.withLock { $0.freeReleased() }
                nodes.release(freed)
            }

            defer { if !nodes.isRunning { hasEnded.store(true, ordering: .relaxed) } }
            return try body(&nodes)
        }
    }

    /// Ends the process, unless a thread is using it. In either case, `isUsable` becomes false.
    func endUnlessBusy() {
        hasEnded.store(true, ordering: .relaxed)
        nodes.withLockIfAvailable { $0.end() }
    }
}
