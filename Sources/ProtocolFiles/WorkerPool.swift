import CProtocolKit
import Platform
import Synchronization

/// The Python processes of all protocol files.
///
/// Any process of a file can take any node, and serves many nodes: a process for each node would
/// limit a cluster to hundreds. Each thread keeps to one process, so that parallel runs do not wait
/// for each other.
enum WorkerPool {
    /// The code that a process has loaded.
    struct Key: Equatable {
        /// The number of the file's version among all that the program has loaded.
        let file: Int
        /// The seed of the random numbers while the file was loading.
        let seed: UInt64
    }

    private struct Entry {
        let key: Key
        let worker: Worker
        var thread = kit_current_thread()
    }

    private static let coreCount = sysconf(Int32(_SC_NPROCESSORS_ONLN))

    private static let entries: Mutex<[Entry]> = {
        atexit { for entry in WorkerPool.entries.withLock({ $0 }) { entry.worker.endIfWaiting() } }
        return Mutex([])
    }()

    /// Returns a new slot in a process with `key`; nil if another process should be started.
    static func allocateSlot(_ key: Key) -> Worker.Slot? {
        let thread = kit_current_thread()
        return entries.withLock { entries in
            let usable = entries.indices.filter {
                entries[$0].key == key && entries[$0].worker.isUsable
            }
            let index =
                usable.first { entries[$0].thread == thread }
                ?? usable.first { !entries[$0].worker.hasNodes }
                ?? (usable.count > coreCount ? usable.first : nil)
            guard let index else { return nil }
            entries[index].thread = thread
            return Worker.Slot(in: entries[index].worker)
        }
    }

    /// Adds a process. If there are many, the oldest one without nodes ends, such as that of a
    /// file's earlier version.
    static func add(_ worker: Worker, key: Key) {
        entries.withLock { entries in
            entries.removeAll { !$0.worker.isUsable }
            if entries.count >= 2 * coreCount + 4,
                let index = entries.firstIndex(where: { !$0.worker.hasNodes })
            {
                entries.remove(at: index)
            }
            entries.append(Entry(key: key, worker: worker))
        }
    }
}
