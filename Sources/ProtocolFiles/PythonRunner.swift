import Engine
import Files
import JSON
import Synchronization

/// Runs one version of a protocol file in Python processes.
///
/// A node stays alive in a slot of a process. If the slot has another state than the one that the
/// engine passes, as after a rewind, the node is restored from its checkpoint and its history.
final class PythonRunner: ProtocolRunner {
    private static let lastNumber = Atomic(0)

    /// The reply to the request that has loaded the file.
    let description: JSONValue
    /// The path as the user gave it.
    private let path: String
    private let number = nextNumber()
    private let verbs: [String]
    /// True if the file draws random numbers while it loads, so that each seed needs its own
    /// process.
    private let dependsOnSeed: Bool

    /// Loads `code`, the text of the file at `path`.
    init(path: String, code: String) throws(ProtocolFailure) {
        let (worker, description) = try Self.start(
            path, sources: JSONValue(members: [(path, .string(code))]), seed: 0)
        (self.path, self.description) = (path, description)
        verbs = description.value(at: "verbs")?.elements.map(\.text) ?? []
        dependsOnSeed = description.value(at: "depends_on_seed") == true
        WorkerPool.add(worker, key: WorkerPool.Key(file: number))
    }

    private static func nextNumber() -> Int { lastNumber.add(1, ordering: .relaxed).newValue }

    func handle(_ event: NodeEvent, at node: inout NodeContext) throws(ProtocolFailure)
        -> NodeEffects
    {
        let transition: Worker.Transition
        if let known = prefetched(event, at: node) {
            transition = known
        } else {
            transition = try compute(event, at: &node)
        }
        let effects = try transition.result.get()
        if transition.checkpoint.isEmpty {
            for request in transition.requests { node.state.history += request.bytes }
        } else {
            (node.state.checkpoint, node.state.history) = (transition.checkpoint, [])
        }
        (node.state.heldWords, node.state.version) = (node.heldWords, transition.versions.after)
        return effects
    }

    private func compute(_ event: NodeEvent, at node: inout NodeContext) throws(ProtocolFailure)
        -> Worker.Transition
    {
        let version = Self.nextNumber()
        var requests: [Frame] = []
        var (reply, slot) = try ask(about: node, leaving: version) { slot in
            requests = node.requests(for: event, in: slot, verbs: verbs)
            return Frame.batch(requests).bytes
        }
        node.state.cache = slot
        var transition = Worker.Transition(
            requests: requests, versions: (node.state.version, version))
        transition.read(&reply, verbs: verbs)
        return transition
    }

    /// Returns the result that was computed in advance for exactly this state and event.
    private func prefetched(_ event: NodeEvent, at node: NodeContext) -> Worker.Transition? {
        guard let slot = node.state.cache as? Worker.Slot,
            let next = slot.prefetched.withLock({ $0.popLast() }),
            next.versions.before == node.state.version,
            next.requests == node.requests(for: event, in: slot.number, verbs: verbs)
        else { return nil }
        return next
    }

    func prefetch(_ events: [ExpectedEvent]) -> Int {
        guard let worker = (events.first?.node.state.cache as? Worker.Slot)?.worker else {
            return 0
        }
        let start = Self.nextNumber()
        var batch: [(slot: Worker.Slot, transition: Worker.Transition)] = []
        for expected in events {
            guard let slot = expected.node.state.cache as? Worker.Slot, slot.worker === worker
            else { break }
            let versions = (before: slot.version.load(ordering: .relaxed), after: Self.nextNumber())
            // The slot must hold the node's present state, or that after an event of this batch.
            guard versions.before == expected.node.state.version || versions.before > start else {
                break
            }
            slot.version.store(versions.after, ordering: .relaxed)
            let requests = expected.node.requests(
                for: expected.event, in: slot.number, verbs: verbs)
            batch.append((slot, Worker.Transition(requests: requests, versions: versions)))
        }
        guard !batch.isEmpty else { return 0 }
        var count = 0
        do {
            if var reply = try worker.exchange({
                Frame.batch(batch.flatMap(\.transition.requests)).bytes
            }) {
                while reply.hasWords, count < batch.count {
                    batch[count].transition.read(&reply, verbs: verbs)
                    count += 1
                }
            }
        } catch {
            // The process reports a failure only after the events before it.
            (batch[0].transition.result, count) = (.failure(error), 1)
        }
        for (slot, transition) in batch[count...].reversed() {
            slot.version.store(transition.versions.before, ordering: .relaxed)
        }
        for (slot, transition) in batch[..<count].reversed() {
            slot.prefetched.withLock { $0.append(transition) }
        }
        return count
    }

    func fields(of node: NodeContext) -> [ProtocolField] {
        guard node.state.version > 0 else { return [] }
        let answer = try? ask(about: node, leaving: node.state.version) {
            Frame(.fields, slot: $0).bytes
        }
        return answer?.reply.json?.fields ?? []
    }

    func echo(count: Int) throws(ProtocolFailure) {
        let worker = try newSlot(seed: 0).worker
        for _ in 0..<count { _ = try worker.exchange { Frame(.echo, slot: 0).bytes } }
    }

    /// Sends the `requests` for a slot that holds `node`. Afterwards, the slot holds `version`.
    private func ask(
        about node: NodeContext, leaving version: Int, _ requests: (_ slot: Int) -> [UInt8]
    ) throws(ProtocolFailure) -> (reply: Reply, slot: Worker.Slot) {
        var known = node.state.cache as? Worker.Slot
        while true {
            let slot: Worker.Slot
            if let known = known.take() {
                slot = known
            } else {
                slot = try newSlot(seed: node.runSeed)
            }
            let reply = try slot.worker.exchange {
                let held = slot.version.exchange(version, ordering: .relaxed)
                if held > 0, held == node.state.version { return requests(slot.number) }
                return node.restoring(in: slot.number).bytes + requests(slot.number)
            }
            // Without a reply, the failure of another run has ended the process.
            if let reply { return (reply, slot) }
        }
    }

    private func newSlot(seed: UInt64) throws(ProtocolFailure) -> Worker.Slot {
        let key = WorkerPool.Key(file: number, seed: dependsOnSeed ? seed : 0)
        if let slot = WorkerPool.slot(key) { return slot }
        let sources = description.value(at: "sources") ?? .null
        let slot = Worker.Slot(in: try Self.start(path, sources: sources, seed: key.seed).worker)
        WorkerPool.add(slot.worker, key: key)
        return slot
    }

    private static func start(
        _ path: String, sources: JSONValue, seed: UInt64
    ) throws(ProtocolFailure) -> (worker: Worker, description: JSONValue) {
        let worker = try Worker(path: path)
        var request = Frame(words: [Int(truncatingIfNeeded: seed)])
        JSONValue.array([.string(path), sources]).write(into: &request.tail)
        return (worker, try worker.exchange { request.bytes }?.json ?? .null)
    }
}

/// The runner of a file that a stored run only names. Opening stored data never runs code.
struct AbsentRunner: ProtocolRunner {
    let path: String

    func handle(_ event: NodeEvent, at node: inout NodeContext) throws(ProtocolFailure)
        -> NodeEffects
    {
        throw ProtocolFailure(ProtocolFile.request(for: path), in: path)
    }

    func fields(of node: NodeContext) -> [ProtocolField] { [] }
}
