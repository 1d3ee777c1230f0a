import Engine
import Files
import JSON
import Synchronization

/// A Python process that keeps the nodes of one protocol file alive. Any thread may use it.
final class Worker: Sendable {
    /// The place of one node in the process. The copies of a run share it, and the last one frees
    /// it.
    final class Slot: Sendable {
        let worker: Worker
        let number: Int
        /// The `StoredNode.version` of the node that is in the slot; 0 if it is empty.
        let version = Atomic(0)
        /// The events that the node has handled ahead of the simulation, the last one first.
        let prefetched = Mutex<[Transition]>([])

        init(in worker: Worker) {
            self.worker = worker
            number = worker.slots.withLock { slots in
                slots.usedCount += 1
                slots.lastNumber += 1
                return slots.lastNumber
            }
        }

        deinit {
            worker.slots.withLock { slots in
                slots.usedCount -= 1
                slots.released.append(number)
            }
        }
    }

    /// One event of a node, with its result.
    struct Transition: Sendable {
        let requests: [Frame]
        /// The `StoredNode.version` before the event, and after it.
        let versions: (before: Int, after: Int)
        var result = Result<NodeEffects, ProtocolFailure>.success(NodeEffects())
        /// The node's state after the event; empty if no checkpoint was due.
        var checkpoint: [UInt8] = []

        mutating func read(_ reply: inout Reply, verbs: [String]) {
            result = .success(NodeEffects(&reply, verbs: verbs, checkpoint: &checkpoint))
        }
    }

    private struct Slots {
        var usedCount = 0
        var lastNumber = 0
        /// The slots whose nodes the process may forget.
        var released: [Int] = []
    }

    /// The path of the file, as the user gave it.
    private let path: String
    /// Nil once the process has ended.
    private let process: Mutex<PythonProcess?>
    private let slots = Mutex(Slots())
    private let hasFailed = Atomic(false)

    init(path: String) throws(ProtocolFailure) {
        let started: PythonProcess
        do {
            started = try PythonProcess()
        } catch {
            throw ProtocolFailure("\(error)", in: path)
        }
        self.path = path
        process = Mutex(started)
    }

    deinit { endIfWaiting() }

    var isUsable: Bool { !hasFailed.load(ordering: .relaxed) }

    var hasNodes: Bool { slots.withLock { $0.usedCount > 0 } }

    /// Sends the frames that `requests` returns while no other thread uses the process, and returns
    /// the reply; nil if the process had ended before. If it throws, the process has ended.
    func exchange(_ requests: () -> [UInt8]) throws(ProtocolFailure) -> Reply? {
        try process.withLock { process throws(ProtocolFailure) in
            let failure: ProtocolFailure
            do throws(InputFailure) {
                let reply = try process?.exchange(releasingSlots(before: requests()))
                guard let json = reply?.json, let reported = ProtocolFailure(json, in: path) else {
                    return reply
                }
                process?.end()
                failure = reported
            } catch {
                failure = ProtocolFailure("\(error)", in: path)
            }
            process = nil
            hasFailed.store(true, ordering: .relaxed)
            throw failure
        }
    }

    private func releasingSlots(before requests: [UInt8]) -> [UInt8] {
        let released = slots.withLock { slots in
            defer { slots.released = [] }
            return slots.released
        }
        guard !released.isEmpty else { return requests }
        return Frame(words: [Frame.Kind.release.rawValue] + released).bytes + requests
    }

    /// Ends the process, unless it is answering a request.
    func endIfWaiting() {
        hasFailed.store(true, ordering: .relaxed)
        process.withLockIfAvailable { $0.take()?.end() }
    }
}

extension Reply {
    /// The content of a reply without words; nil for any other.
    var json: JSONValue? { hasWords ? .none : try? JSONValue(parsing: tail) }
}
