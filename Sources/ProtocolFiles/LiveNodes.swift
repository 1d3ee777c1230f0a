import Engine
import Files

/// A Python process that runs the nodes of a protocol file, with a record of each node's state.
///
/// The process keeps each node's Python object in a numbered *slot*. A node's state is identified
/// by its version; see `Transition`.
///
/// ## Rebuilding a node
///
/// The process is only a cache. The simulation owns each node (a `NodeContext`), and stores it as a
/// *checkpoint* of its fields and the *history* of its events since then. If a slot has another
/// version than the simulation's node, as after the user has rewound the run, Python restores the
/// checkpoint, and repeats the history with all output muted.
///
/// ## Running ahead
///
/// A round trip costs more than most handlers, so events go to Python in *batches*, before the
/// simulation asks for them. If a batch takes a node from v1 through v2 to v3 while the simulation
/// is still at v1, the slot has version v3, and two results wait in its `resultsAhead`.
struct LiveNodes {
    /// The outcome of a request. A batch that fails midway has both a reply and a failure.
    struct Answer {
        /// Nil if the process has ended without a reply.
        var reply: PythonReply?
        var failure: ProtocolFailure?
    }

    /// The version of a node before its first event, and of an empty slot.
    private static var initialVersion: UInt64 { 0 }

    private struct SlotState {
        /// The version that the node has once it has caught up on `lagBytes`.
        var version = LiveNodes.initialVersion
        /// The size of the events at the end of the history that Python has yet to run, because
        /// the simulation knew their results already. `skip` adds to it, and `prepare` catches up.
        var lagBytes = 0
        /// The results that are ahead of the simulation, as a stack: the next one is at the end.
        var resultsAhead: [WaitingResult] = []

        var isEmpty: Bool { version == LiveNodes.initialVersion }
    }

    private struct WaitingResult {
        let versionAfter: UInt64
        let result: EventResult
    }

    private struct SlotEvent {
        let slot: Int
        let transition: Transition
    }

    private let path: String
    /// Nil once the process has ended.
    private var process: PythonProcess?
    private var slots: [SlotState] = []
    /// The requests that get no reply. They are sent in front of the next request that gets one.
    private var unsentRequests: [UInt8] = []
    /// The events that the simulation has announced with `expect`. They join the next batch.
    private var expectedEvents: [SlotEvent] = []
    /// The failure that has ended the process, and the version to which its event would have led.
    /// The event may have run ahead, so the failure is thrown only when the simulation reaches it.
    private var failure: (versionAfter: UInt64, error: ProtocolFailure)?

    init(_ process: PythonProcess, path: String) {
        self.process = process
        self.path = path
    }

    var isRunning: Bool { process != nil }

    mutating func end() { process.take()?.end() }

    /// Lets the process forget the nodes in these slots.
    mutating func release(_ slotNumbers: [Int]) {
        for slot in slotNumbers where slot < slots.count { slots[slot] = SlotState() }
        // An empty slot has no node that could run an expected event.
        expectedEvents.removeAll { [slots] event in slots[event.slot].isEmpty }
        unsentRequests += Frame.request(.release, argumentCount: 1) { $0.append(list: slotNumbers) }
    }

    // MARK: Events

    /// Returns the result of the event that is due. Unless the result is waiting already, sends the
    /// event to Python, in one batch with the `expectedEvents`.
    ///
    /// Throws if this event has failed. Returns nil if the failure of another event has ended the
    /// process; the caller then gives the node a new slot, and tries again.
    mutating func result(of transition: Transition, at node: NodeContext, in slot: Int)
        throws(ProtocolFailure) -> EventResult?
    {
        if let known = try takeResult(of: transition, in: slot) { return known }
        guard isRunning else { return nil }

        prepare(slot, for: node)
        var batch = [SlotEvent(slot: slot, transition: transition)]
        slots[slot].version = transition.versionAfter

        // An expected event joins only if its node is still in the state for which it was expected.
        for event in expectedEvents
        where slots[event.slot].version == event.transition.versionBefore {
            slots[event.slot].version = event.transition.versionAfter
            batch.append(event)
        }
        expectedEvents.removeAll(keepingCapacity: true)

        // The results go to `resultsAhead`, including that of the event that is due.
        _ = run(batch, isSequence: false)
        return try takeResult(of: transition, in: slot)
    }

    /// Adds the next event of a node to the next batch.
    mutating func expect(_ transition: Transition, in slot: Int) {
        guard isRunning, slot < slots.count else { return }
        expectedEvents.append(SlotEvent(slot: slot, transition: transition))
    }

    /// Runs a *sequence*, the simulation's next events in order, ahead of the simulation:
    /// `events[i]` in the slot `slotNumbers[i]`. Returns the number of events that have run.
    ///
    /// Python stops early after an event that makes the order uncertain, as by setting a timer that
    /// fires before the remaining events.
    mutating func prefetch(_ events: [ExpectedEvent], in slotNumbers: [Int]) -> Int {
        guard isRunning else { return 0 }

        var batch: [SlotEvent] = []
        var slotsInBatch = Set<Int>()
        for (next, slot) in zip(events, slotNumbers) {
            // The sequence ends before a node whose slot has another version. `next.node` has the
            // state from before the whole sequence, so only the node's first event can check that.
            let version = slots[slot].version
            let isFirstEventOfNode = slotsInBatch.insert(slot).inserted
            if isFirstEventOfNode, version != next.node.state.version { break }

            let transition = Transition(next.event, at: next.node, from: version)
            slots[slot].version = transition.versionAfter
            batch.append(SlotEvent(slot: slot, transition: transition))
        }
        return batch.isEmpty ? 0 : run(batch, isSequence: true)
    }

    /// Notes an event that Python need not run now, because a rewound run has found its result in a
    /// cache. After two skipped events from v1 on, the slot has version v3, but the Python object
    /// stays at v1 until `prepare` catches up.
    ///
    /// A node that is new, or whose slot has another version, needs no note: `prepare` will rebuild
    /// it from its checkpoint.
    mutating func skip(_ transition: Transition, in slot: Int) {
        let isNewNode = transition.versionBefore == Self.initialVersion
        guard slot < slots.count, !isNewNode else { return }
        guard slots[slot].version == transition.versionBefore else { return }

        slots[slot].version = transition.versionAfter
        slots[slot].lagBytes += transition.eventFrame.bytes.count
    }

    /// Queues the requests that bring the Python object in `slot` into the state of `node`.
    mutating func prepare(_ slot: Int, for node: NodeContext) {
        while slots.count <= slot { slots.append(SlotState()) }

        let isNewNode = node.state.version == Self.initialVersion
        if isNewNode || slots[slot].version != node.state.version {
            // A restored node is at its checkpoint, so it lags by its whole history.
            unsentRequests += node.restoreRequest(in: slot)
            slots[slot] = SlotState(version: node.state.version, lagBytes: node.state.history.count)
        }

        // Catch up. Without a lag, this request is empty.
        unsentRequests += node.repeatRequest(lastBytes: slots[slot].lagBytes, in: slot)
        slots[slot].lagBytes = 0
    }

    /// Removes the next waiting result of `slot`, and returns it if it is that of `transition`. The
    /// result of any other event is dropped, because the simulation has gone another way.
    ///
    /// Throws if `transition` is the event that has ended the process.
    private mutating func takeResult(of transition: Transition, in slot: Int)
        throws(ProtocolFailure) -> EventResult?
    {
        if !isRunning, let failure, failure.versionAfter == transition.versionAfter {
            throw failure.error
        }
        guard slot < slots.count, let next = slots[slot].resultsAhead.popLast() else { return nil }
        return next.versionAfter == transition.versionAfter ? next.result : nil
    }

    /// Runs a batch, keeps the results in `resultsAhead`, and returns their number.
    ///
    /// The caller has advanced the slots' versions as if all events had run. If Python stops early,
    /// this method takes back the versions of the remaining events.
    private mutating func run(_ batch: [SlotEvent], isSequence: Bool) -> Int {
        var answer = exchange(Self.request(for: batch, isSequence: isSequence))
        let results = answer.reply?.readList { EventResult(&$0) } ?? []

        // Go backwards, so that each slot's earliest event is handled last. Say a node has the
        // events a, b, c, d, and only a and b have run. Its stack then becomes [b, a], and its
        // version is the one before c.
        for index in batch.indices.reversed() {
            let slot = batch[index].slot
            if index < results.count {
                let versionAfter = batch[index].transition.versionAfter
                slots[slot].resultsAhead.append(
                    WaitingResult(versionAfter: versionAfter, result: results[index]))
            } else {
                slots[slot].version = batch[index].transition.versionBefore
            }
        }

        // A failure belongs to the first event without a result.
        if let error = answer.failure, results.count < batch.count {
            failure = (batch[results.count].transition.versionAfter, error)
        }
        return results.count
    }

    /// Returns the request for a batch, with the arguments `((slot, event), …)` and `isSequence`.
    private static func request(for batch: [SlotEvent], isSequence: Bool) -> [UInt8] {
        Frame.request(.batch, argumentCount: 2) { frame in
            frame.begin(.tuple, count: batch.count)
            for event in batch {
                frame.begin(.tuple, count: 2)
                frame.append(event.slot)
                frame.append(event.transition.eventFrame)
            }
            frame.append(isSequence)
        }
    }

    // MARK: The process

    /// Sends a request, and waits for its reply. A failure ends the process.
    mutating func exchange(_ request: [UInt8]) -> Answer {
        defer { unsentRequests = [] }
        do {
            let requests = unsentRequests.isEmpty ? request : unsentRequests + request
            let reply = try process?.exchange(requests)

            let failure = reply?.json.flatMap { ProtocolFailure($0, in: path) }
            if failure != nil { end() }
            return Answer(reply: reply, failure: failure)
        } catch {
            // `PythonProcess.exchange` ends the process before it throws. It must not end twice.
            process = nil
            return Answer(reply: nil, failure: ProtocolFailure("\(error)", in: path))
        }
    }
}
