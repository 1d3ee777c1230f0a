import Engine
import Files
import JSON
import Synchronization

/// Runs one version of a protocol file in Python processes.
///
/// A process gets the file's text rather than reading its path, so that a save during a sweep
/// cannot mix two versions.
final class PythonRunner: ProtocolRunner {
    private static let lastNumber = Atomic(0)

    /// The reply to the request that has loaded the file.
    let loadReply: JSONValue
    /// The path as the user gave it.
    private let path: String
    private let number = lastNumber.add(1, ordering: .relaxed).newValue
    private let recent = Mutex(RecentResults())
    /// True if the file draws random numbers while it loads, so that each seed needs its own
    /// process.
    private let dependsOnSeed: Bool

    /// Loads `code`, the text of the file at `path`, in the process for the runs of `seed`.
    init(path: String, code: String, seed: UInt64) throws(ProtocolFailure) {
        let started = try Self.start(
            path, sources: JSONValue(members: [(path, .string(code))]), seed: seed)
        self.path = path
        loadReply = started.description
        dependsOnSeed = loadReply.value(at: "depends_on_seed") == true
        WorkerPool.add(started.worker, key: key(for: seed))
    }

    func handle(_ event: NodeEvent, at node: inout NodeContext) throws(ProtocolFailure)
        -> NodeEffects
    {
        let transition = Transition(event, at: node, from: node.state.version)
        let result =
            if let known = recall(transition, at: &node) { known } else {
                try compute(transition, at: &node)
            }
        if result.checkpoint.isEmpty {
            node.state.history += transition.eventFrame.bytes
        } else {
            node.state.checkpoint = result.checkpoint
            node.state.history = []
        }
        node.state.previousHeldValueBits = node.heldValueBits
        node.state.version = transition.versionAfter
        return result.effects
    }

    /// Returns the result of an event that a watched run has had before; nil if it is not kept.
    private func recall(_ transition: Transition, at node: inout NodeContext) -> EventResult? {
        guard node.isObserved, let result = recent.withLock({ $0[transition.versionAfter] }) else {
            return nil
        }
        if node.slot == nil { node.state.cache = try? newSlot(seed: node.runSeed) }
        if result.checkpoint.isEmpty, let slot = node.slot {
            slot.worker.withNodes { $0.skip(transition, in: slot.number) }
        }
        return result
    }

    private func compute(_ transition: Transition, at node: inout NodeContext)
        throws(ProtocolFailure) -> EventResult
    {
        while true {
            if let slot = node.slot {
                let result = try slot.worker.withNodes { nodes throws(ProtocolFailure) in
                    try nodes.result(of: transition, at: node, in: slot.number)
                }
                if let result {
                    if node.isObserved {
                        recent.withLock { $0.insert(result, leadingTo: transition.versionAfter) }
                    }
                    return result
                }
            }
            // The node is new, or the failure of another event has ended its process.
            node.state.cache = try newSlot(seed: node.runSeed)
        }
    }

    func prefetch(_ events: [ExpectedEvent]) -> Int {
        guard let worker = events.first?.node.slot?.worker else { return 0 }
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

    func fields(of node: NodeContext) -> [ProtocolField] {
        let usable = node.slot?.worker.isUsable == true ? node.slot : nil
        guard node.state.version != 0, let slot = usable ?? (try? newSlot(seed: node.runSeed))
        else { return [] }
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

    private func key(for seed: UInt64) -> WorkerPool.Key {
        WorkerPool.Key(file: number, seed: dependsOnSeed ? seed : 0)
    }

    private func newSlot(seed: UInt64) throws(ProtocolFailure) -> Worker.Slot {
        let key = key(for: seed)
        if let slot = WorkerPool.allocateSlot(key) { return slot }
        let sources = loadReply.value(at: "sources") ?? .null
        let slot = Worker.Slot(in: try Self.start(path, sources: sources, seed: key.seed).worker)
        WorkerPool.add(slot.worker, key: key)
        return slot
    }

    private static func start(
        _ path: String, sources: JSONValue, seed: UInt64
    ) throws(ProtocolFailure) -> (worker: Worker, description: JSONValue) {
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
    fileprivate var slot: Worker.Slot? { state.cache as? Worker.Slot }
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
