import Engine
import Files

/// A Python process, with the state that it has in each slot.
///
/// If a slot has another state than the one that the engine passes, as after a rewind, its node is
/// restored from its checkpoint and its history.
struct LiveNodes {
    private struct Content {
        /// The `StoredNode.version` of the node; 0 if the slot is empty.
        var version: UInt64 = 0
        /// The bytes at the end of that version's history that the node has yet to run.
        var lag = 0
        /// The results that are ahead of the simulation, the last one first.
        var ahead: [(version: UInt64, result: EventResult)] = []
    }

    private typealias Request = (slot: Int, transition: Transition)

    /// The path of the file, as the user gave it.
    private let path: String
    /// Nil once the process has ended.
    private var process: PythonProcess?
    /// The slots by their numbers.
    private var contents: [Content] = []
    /// The requests without a reply, which precede the next request.
    private var unsent: [UInt8] = []
    /// The events that join the next batch.
    private var expected: [Request] = []
    /// The mistake that has ended the process, and the version to which its event would have led.
    private var failure: (version: UInt64, error: ProtocolFailure)?

    init(_ process: PythonProcess, path: String) {
        self.process = process
        self.path = path
    }

    var isRunning: Bool { process != nil }

    mutating func end() { process.take()?.end() }

    /// Lets the process forget the nodes in these slots.
    mutating func release(_ slots: [Int]) {
        for slot in slots where slot < contents.count { contents[slot] = Content() }
        expected.removeAll { [contents] in contents[$0.slot].version == 0 }
        unsent += Frame.request(.release, argumentCount: 1) { $0.append(list: slots) }
    }

    // MARK: Events

    /// Returns the result of an event; nil if another event has ended the process.
    mutating func result(of transition: Transition, at node: NodeContext, in slot: Int)
        throws(ProtocolFailure) -> EventResult?
    {
        if let known = try takeResult(of: transition, in: slot) { return known }
        guard isRunning else { return nil }

        prepare(slot, for: node)
        var batch: [Request] = [(slot, transition)]
        contents[slot].version = transition.versionAfter
        for request in expected
        where contents[request.slot].version == request.transition.versionBefore {
            contents[request.slot].version = request.transition.versionAfter
            batch.append(request)
        }
        expected.removeAll(keepingCapacity: true)
        _ = run(batch, isSequence: false)
        return try takeResult(of: transition, in: slot)
    }

    /// Adds the next event of a node to the next batch.
    mutating func expect(_ transition: Transition, in slot: Int) {
        if isRunning, slot < contents.count { expected.append((slot, transition)) }
    }

    /// Runs a sequence of events ahead of the simulation. Returns the number that have run.
    mutating func prefetch(_ events: [ExpectedEvent], in slots: [Int]) -> Int {
        var batch: [Request] = []
        var busySlots = Set<Int>()
        for (next, slot) in zip(events, slots) where isRunning {
            let version = contents[slot].version
            let isFirst = busySlots.insert(slot).inserted
            if isFirst, version != next.node.state.version { break }
            let transition = Transition(next.event, at: next.node, from: version)
            contents[slot].version = transition.versionAfter
            batch.append((slot, transition))
        }
        return batch.isEmpty ? 0 : run(batch, isSequence: true)
    }

    /// Notes an event whose result is known. The node runs it only if it is needed again.
    mutating func skip(_ transition: Transition, in slot: Int) {
        guard slot < contents.count, transition.versionBefore != 0,
            contents[slot].version == transition.versionBefore
        else { return }
        contents[slot].version = transition.versionAfter
        contents[slot].lag += transition.eventFrame.bytes.count
    }

    /// Brings the node in `slot` into the state of `node` before the next request.
    mutating func prepare(_ slot: Int, for node: NodeContext) {
        while contents.count <= slot { contents.append(Content()) }
        if node.state.version == 0 || contents[slot].version != node.state.version {
            unsent += node.restoreRequest(in: slot)
            contents[slot] = Content(version: node.state.version, lag: node.state.history.count)
        }
        unsent += node.repeatRequest(contents[slot].lag, in: slot)
        contents[slot].lag = 0
    }

    private mutating func takeResult(of transition: Transition, in slot: Int)
        throws(ProtocolFailure) -> EventResult?
    {
        if !isRunning, let failure, failure.version == transition.versionAfter {
            throw failure.error
        }
        guard slot < contents.count, let next = contents[slot].ahead.popLast() else { return nil }
        return next.version == transition.versionAfter ? next.result : nil
    }

    /// Runs a batch whose slots have their last versions already, and keeps the results. Returns
    /// their number, since the process may stop early.
    private mutating func run(_ batch: [Request], isSequence: Bool) -> Int {
        let request = Frame.request(.batch, argumentCount: 2) { frame in
            frame.begin(.tuple, count: batch.count)
            for (slot, transition) in batch {
                frame.begin(.tuple, count: 2)
                frame.append(slot)
                frame.append(transition.eventFrame)
            }
            frame.append(isSequence)
        }
        var answer = exchange(request)
        let results = answer.reply?.readList { EventResult(&$0) } ?? []

        for index in batch.indices.reversed() {
            let slot = batch[index].slot
            if index < results.count {
                contents[slot].ahead.append((batch[index].transition.versionAfter, results[index]))
            } else {
                contents[slot].version = batch[index].transition.versionBefore
            }
        }
        if let error = answer.failure, results.count < batch.count {
            failure = (batch[results.count].transition.versionAfter, error)
        }
        return results.count
    }

    // MARK: The process

    /// Sends a request, and returns its reply; nil if the process has ended. A failure ends it.
    mutating func exchange(_ request: [UInt8]) -> (reply: PythonReply?, failure: ProtocolFailure?) {
        defer { unsent = [] }
        do {
            let reply = try process?.exchange(unsent.isEmpty ? request : unsent + request)
            let failure = reply?.json.flatMap { ProtocolFailure($0, in: path) }
            if failure != nil { end() }
            return (reply, failure)
        } catch {
            process = nil
            return (nil, ProtocolFailure("\(error)", in: path))
        }
    }
}
