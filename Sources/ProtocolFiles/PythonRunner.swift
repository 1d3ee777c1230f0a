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
        let version = Self.nextNumber()
        var requests: [UInt8] = []
        var (reply, slot) = try ask(about: node, leaving: version) { slot in
            requests = node.handling(event, in: slot, verbs: verbs).bytes
            if node.hasNewConnections { requests = node.connecting(in: slot).bytes + requests }
            return requests
        }
        let effects = NodeEffects(&reply, verbs: verbs)
        if case let checkpoint = reply.data(), !checkpoint.isEmpty {
            (node.state.checkpoint, node.state.history) = (Array(checkpoint), [])
        } else {
            node.state.history += requests
        }
        (node.state.heldWords, node.state.version, node.state.cache) = (
            node.heldWords, version, slot
        )
        return effects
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
