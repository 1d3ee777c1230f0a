import Engine
import Files
import JSON
import Synchronization

/// The `ProtocolRunner` of a loaded protocol file.
///
/// The engine owns each node's state, a `StoredNode`, and passes it to `handle` with every event.
/// For speed, the runner keeps a live copy of the node in a slot of a `Worker`, a Python process
/// from the `WorkerPool`. If that copy is lost or has another version, `LiveNodes` rebuilds it.
/// That happens, for example, when the user rewinds a run on the dashboard. Only a run that
/// `isObserved` can be rewound.
///
/// A process gets the file's text rather than reading its path. So all runs of one runner use the
/// same code, even if the user saves the file meanwhile.
final class PythonRunner: ProtocolRunner {
    private static let lastID = Atomic(0)

    /// Python's description of the file, from the first process that loaded it.
    let loadReply: JSONValue
    /// The path as the user gave it.
    private let path: String
    /// The number that tells this runner's processes from the others in the pool.
    private let id = lastID.add(1, ordering: .relaxed).newValue
    /// The latest results in runs that the dashboard may rewind, by the version that they lead to.
    private let recentResults = Mutex(RecentResults())
    /// True if the file draws random numbers while it loads, so that each seed needs its own
    /// process.
    private let dependsOnSeed: Bool

    /// Loads `code`, the text of the file at `path`, in the process for the runs of `seed`.
    init(path: String, code: String, seed: UInt64) throws(ProtocolFailure) {
        let sources = JSONValue(members: [(path, .string(code))])
        let started = try Self.startWorker(path: path, sources: sources, seed: seed)

        self.path = path
        loadReply = started.loadReply
        dependsOnSeed = loadReply.flag(at: "depends_on_seed", default: false)
        WorkerPool.add(started.worker, key: poolKey(for: seed))
    }

    // MARK: Events

    func handle(_ event: NodeEvent, at node: inout NodeContext) throws(ProtocolFailure)
        -> NodeEffects
    {
        let transition = Transition(event, at: node, from: node.state.version)
        let result: EventResult
        if let known = recall(transition, at: &node) {
            result = known
        } else {
            result = try compute(transition, at: &node)
        }

        node.advanceState(by: transition, checkpoint: result.checkpoint)
        return result.effects
    }

    /// Returns the result of an event from `recentResults`; nil if it is not there.
    private func recall(_ transition: Transition, at node: inout NodeContext) -> EventResult? {
        let mayBeRewound = node.isObserved
        guard mayBeRewound else { return nil }
        guard let result = recentResults.withLock({ $0[transition.versionAfter] }) else {
            return nil
        }

        // This event needs no slot, but `expect` and `prefetch` ignore a node without a slot. Give
        // the node a slot now, so that its later events can be computed early.
        if node.slot == nil { node.slot = try? newSlot(seed: node.runSeed) }

        // Python does not see this event, so the live copy falls behind. `skip` lets it catch up
        // later from the history. A new checkpoint empties the history, so the copy must then be
        // rebuilt instead.
        let hasCheckpoint = !result.checkpoint.isEmpty
        if !hasCheckpoint, let slot = node.slot {
            slot.worker.withNodes { $0.skip(transition, in: slot.number) }
        }
        return result
    }

    private func compute(_ transition: Transition, at node: inout NodeContext)
        throws(ProtocolFailure) -> EventResult
    {
        while true {
            if let result = try resultInOwnSlot(of: transition, at: node) {
                let mayBeRewound = node.isObserved
                if mayBeRewound {
                    recentResults.withLock { $0.insert(result, leadingTo: transition.versionAfter) }
                }
                return result
            }
            // The node is new, or the failure of another event has ended its process.
            node.slot = try newSlot(seed: node.runSeed)
        }
    }

    /// Returns the result from the node's live copy; nil if it has no slot, or its process is gone.
    private func resultInOwnSlot(of transition: Transition, at node: NodeContext)
        throws(ProtocolFailure) -> EventResult?
    {
        guard let slot = node.slot else { return nil }
        return try slot.worker.withNodes { nodes throws(ProtocolFailure) in
            try nodes.result(of: transition, at: node, in: slot.number)
        }
    }

    func prefetch(_ events: [ExpectedEvent]) -> Int {
        guard let worker = events.first?.node.slot?.worker else { return 0 }

        // A batch goes to one process, so it ends before the first node that is not in there.
        var slots: [Int] = []
        for next in events {
            guard let slot = next.node.slot, slot.worker === worker else { break }
            slots.append(slot.number)
        }
        return worker.withNodes { $0.prefetch(events, in: slots) }
    }

    func expect(_ next: ExpectedEvent) {
        guard let slot = next.node.slot else { return }
        let transition = Transition(next.event, at: next.node, from: next.node.state.version)
        slot.worker.withNodes { $0.expect(transition, in: slot.number) }
    }

    // MARK: Other requests

    /// Returns the node's Python attributes, for display; empty if they cannot be had.
    func fields(of node: NodeContext) -> [ProtocolField] {
        let hasHadEvents = node.state.version != 0
        guard hasHadEvents, let slot = usableSlot(for: node) else { return [] }

        return slot.worker.withNodes { nodes in
            nodes.prepare(slot.number, for: node)
            let request = Frame.request(.fields, argumentCount: 1) { $0.append(slot.number) }
            return nodes.exchange(request).reply?.json?.fields ?? []
        }
    }

    func echo(count: Int) throws(ProtocolFailure) {
        let worker = try newSlot(seed: Scenario().seed).worker
        let request = Frame.request(.echo, argumentCount: 0) { _ in }
        for _ in 0..<count {
            if let failure = worker.withNodes({ $0.exchange(request).failure }) { throw failure }
        }
    }

    // MARK: Processes

    /// Returns the node's own slot if its process still runs, or else a new slot; nil if no process
    /// can be started.
    private func usableSlot(for node: NodeContext) -> Worker.Slot? {
        if let slot = node.slot, slot.worker.isUsable { return slot }
        return try? newSlot(seed: node.runSeed)
    }

    /// Returns the key of the processes that can serve a run with `seed`. If the file does not
    /// depend on the seed, all runs share the key with seed 0.
    private func poolKey(for seed: UInt64) -> WorkerPool.Key {
        WorkerPool.Key(runnerID: id, seed: dependsOnSeed ? seed : 0)
    }

    private func newSlot(seed: UInt64) throws(ProtocolFailure) -> Worker.Slot {
        let key = poolKey(for: seed)
        if let slot = WorkerPool.allocateSlot(key) { return slot }

        // The first process has reported the texts of the file and of the user's files that it
        // imports. Every further process gets the same texts.
        let sources = loadReply.value(at: "sources") ?? .null
        let worker = try Self.startWorker(path: path, sources: sources, seed: key.seed).worker

        // Take the slot first: the pool may end a process without nodes, or give it to another
        // thread.
        let slot = Worker.Slot(in: worker)
        WorkerPool.add(worker, key: key)
        return slot
    }

    /// Starts a process, and loads the file at `path` in it. `sources` has the texts of files by
    /// their paths.
    private static func startWorker(
        path: String, sources: JSONValue, seed: UInt64
    ) throws(ProtocolFailure) -> (worker: Worker, loadReply: JSONValue) {
        let worker = try Worker(path: path)
        let request = Frame.request(.load, argumentCount: 3) { frame in
            frame.append(Int(truncatingIfNeeded: seed))
            frame.append(path.utf8, as: .text)
            frame.append("\(sources)".utf8, as: .text)
        }

        let answer = worker.withNodes { $0.exchange(request) }
        if let failure = answer.failure { throw failure }
        return (worker, answer.reply?.json ?? .null)
    }
}

extension NodeContext {
    /// The place of the node's live copy; nil at first.
    fileprivate var slot: Worker.Slot? {
        get { state.cache as? Worker.Slot }
        set { state.cache = newValue }
    }

    /// Brings `state` to the end of `transition`. The event joins the history, unless it has
    /// produced a `checkpoint`, from which the history starts again.
    fileprivate mutating func advanceState(by transition: Transition, checkpoint: [UInt8]) {
        if checkpoint.isEmpty {
            state.history += transition.eventFrame.bytes
        } else {
            state.checkpoint = checkpoint
            state.history = []
        }
        state.previousHeldValueBits = heldValueBits
        state.version = transition.versionAfter
    }
}

/// The runner of a file that a stored run only names. Opening stored data never runs code.
struct AbsentRunner: ProtocolRunner {
    let path: String

    func handle(_ event: NodeEvent, at node: inout NodeContext) throws(ProtocolFailure)
        -> NodeEffects
    {
        throw ProtocolFailure(ProtocolFile.missingCodeMessage(for: path), in: path)
    }

    func fields(of node: NodeContext) -> [ProtocolField] { [] }
}
