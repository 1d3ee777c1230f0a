import CProtocolKit
import Platform
import Synchronization

/// The `Worker`s of all protocol files. The pool decides in which process a new node gets its slot.
///
/// A process serves many nodes: a process for each node would limit a cluster to hundreds. Each
/// thread prefers a process of its own, so that parallel runs seldom wait for each other.
enum WorkerPool {
    /// Identifies the code that a process has loaded. A node can use any process with its key.
    struct Key: Equatable {
        /// The ID of the `PythonRunner` that has loaded the file. An edited file gets a new runner.
        let runnerID: Int
        /// The seed of the random numbers that the file drew while loading; 0 if it drew none.
        let seed: UInt64
    }

    private struct Entry {
        let key: Key
        let worker: Worker
        /// The ID of the thread that has added the process, or has last taken a slot in it.
        var thread = kit_current_thread()
    }

    /// With this many processes, a new process replaces one without nodes, if there is any.
    private static var softLimit: Int { 2 * Processors.usableCount + 4 }

    /// The processes, the oldest first.
    private static let entries: Mutex<[Entry]> = {
        atexit { WorkerPool.endWorkersUnlessBusy() }
        return Mutex([])
    }()

    /// Ends the processes that are not answering a request right now.
    private static func endWorkersUnlessBusy() {
        let allEntries = entries.withLock { $0 }
        for entry in allEntries { entry.worker.endUnlessBusy() }
    }

    /// Returns a new slot in a process with `key`; nil if another process should be started.
    static func allocateSlot(_ key: Key) -> Worker.Slot? {
        let thread = kit_current_thread()
        return entries.withLock { entries in
            guard let index = bestIndex(in: entries, key: key, thread: thread) else { return nil }
            entries[index].thread = thread
            return Worker.Slot(in: entries[index].worker)
        }
    }

    /// Chooses among the running processes with `key`, by the first rule that applies:
    ///
    /// 1. The process that `thread` uses already.
    /// 2. A process without nodes.
    /// 3. The oldest process, if there are more of them than cores.
    ///
    /// Returns nil if no rule applies.
    private static func bestIndex(in entries: [Entry], key: Key, thread: UInt) -> Int? {
        let usable = entries.indices.filter { index in
            entries[index].key == key && entries[index].worker.isUsable
        }

        if let own = usable.first(where: { entries[$0].thread == thread }) { return own }
        if let idle = usable.first(where: { !entries[$0].worker.hasNodes }) { return idle }
        return usable.count > Processors.usableCount ? usable.first : nil
    }

    /// Adds a process. At the `softLimit`, the oldest process without nodes ends, such as one that
    /// loaded a file before it was edited.
    static func add(_ worker: Worker, key: Key) {
        entries.withLock { entries in
            entries.removeAll { !$0.worker.isUsable }

            let isFull = entries.count >= softLimit
            if isFull, let idle = entries.firstIndex(where: { !$0.worker.hasNodes }) {
                // A worker ends its process when the last reference to it is gone.
                entries.remove(at: idle)
            }
            entries.append(Entry(key: key, worker: worker))
        }
    }
}
