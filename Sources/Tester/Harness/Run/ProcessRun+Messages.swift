import Checkers
import Engine
import Maelstrom
import Workloads

/// The way of a message through the simulated network: `send` hands it over, and when the network
/// says that it is due, `deliverDueMessages` lets it `arrive` at its receiver. The same loop
/// delivers the clients' requests, and the faults of nodes.
///
/// A receiver is a node or a *service*, such as the key-value store `lin-kv`, which the tester
/// itself provides. The IDs of services follow those of the nodes. *Values* are the numbers that
/// clients have broadcast (0 up to `valueCount`), which the simulation follows from node to node.
/// `addresses` has the name for each ID, and `simulation` is nil until all nodes are ready.
extension ProcessRun {
    /// Returns the position of a service among the services; nil if `id` is that of a node.
    func serviceIndex(of id: NodeID) -> Int? { isNode(id) ? nil : id.index - plan.nodeNames.count }

    private func isNode(_ id: NodeID) -> Bool { id.index < plan.nodeNames.count }

    // MARK: Between nodes

    /// Hands a message to the simulated network, which gets only its values. The body waits in
    /// `messageBodies`, under the number that the network gives it.
    func send(_ body: JSONObject, from source: NodeID, to destination: NodeID) {
        let text = body.bytes
        var values: [ValueID] = []
        collectValues(in: .object(body), into: &values)

        // A run with *stress* now and then holds the messages on a link back for a random time.
        if let hold = stressDelays?.nextHold(of: source, at: timeOfRun) {
            simulation?.hold(from: source, to: destination, for: hold)
        }
        let number = simulation?.send(values, from: source, to: destination)
        trafficLog.recordSend(
            body, text, from: addresses[source.index], to: addresses[destination.index],
            number: number, at: timeOfRun)

        if let number {
            messageBodies.add(text, number: number, from: source)
            queueSimulationEvents()
        } else {
            // Before the first operation there is no network yet.
            arrive(text, from: source, at: destination)
        }
    }

    /// Gives a message to its receiver, a node or a service.
    private func arrive(_ text: [UInt8], from source: NodeID, at destination: NodeID) {
        guard let service = serviceIndex(of: destination) else {
            // Count the traffic between nodes, so that the monitor can detect a flood of messages.
            if isNode(source) {
                monitor.deliveredCount += 1
                let linkNumber = source.index * plan.nodeNames.count + destination.index
                monitor.usedLinks.insert(linkNumber)
            }
            write(text, from: addresses[source.index], to: destination)
            return
        }

        // A service answers at once, but its reply travels through the network. `remark` describes
        // what is wrong with the request, if anything.
        guard case .object(let request)? = try? JSONValue(parsing: text[...]) else { return }
        let (reply, remark) = services.reply(
            to: request, at: service, from: addresses[source.index])
        if let remark, isNode(source) { report(.wrongCall, source.index, remark) }
        if let reply { send(reply, from: destination, to: source) }
    }

    /// Adds the values that a message carries: the numbers under the workload's keys, at any depth.
    /// With the key `messages`, `{"type":"gossip","round":9,"messages":[3,4]}` carries 3 and 4.
    private func collectValues(
        in json: JSONValue, isUnderValueKey: Bool = false, into values: inout [ValueID]
    ) {
        switch json {
        case .number(let number) where isUnderValueKey:
            guard let value = number.integer, (0..<valueCount).contains(value) else { return }
            values.append(ValueID(value))
        case .array(let elements):
            for element in elements {
                collectValues(in: element, isUnderValueKey: isUnderValueKey, into: &values)
            }
        case .object(let object) where !plan.valueKeys.isEmpty:  // no keys, nothing to find
            for member in object.members {
                let hasValues = isUnderValueKey || plan.valueKeys.contains(member.key)
                collectValues(in: member.value, isUnderValueKey: hasValues, into: &values)
            }
        default: break
        }
    }

    /// Begins or ends the stress: bursts of requests, held messages and stalled threads.
    ///
    /// The stress ends when the run enters the *recovery period*, in which the nodes may catch up.
    func setStress(_ isOn: Bool) {
        // The clock skips the time in which all nodes are idle. Note the total at the start of the
        // recovery period: if it then hardly grows, the nodes were still busy with a backlog.
        let wasOn = stressDelays != nil
        let isStartOfRecovery = wasOn && simulation?.phase == .recovering
        if isStartOfRecovery { idleTimeSkippedUnderStress = machine.skippedTime }

        simulation?.hasBursts = isOn
        stressDelays =
            isOn ? MessageDelays(seed: plan.scenario.seed, senderCount: addresses.count) : nil
        machine.setStalling(isOn)
    }

    // MARK: Deliveries

    /// Delivers everything that is due. A request times out after the deliveries that were due by
    /// its deadline, and before the later ones.
    func deliverDueMessages() {
        guard simulation != nil else { return }
        let now = now

        // A reply that is printed but not yet read is not late. So requests time out only up to
        // `outputReadUntil`, the time up to which all output has been read.
        while let deadline = clientTracker.nextDeadline, deadline <= min(now, outputReadUntil) {
            deliver(until: deadline)
            timeOutRequests(dueBy: deadline)
        }
        deliver(until: now)
    }

    /// Advances the simulation to `now`, and carries out what has become due.
    ///
    /// The simulation yields *inputs*, which the real nodes must now get (a message, a request or a
    /// fault), and *events*, which only report what has happened in it.
    private func deliver(until now: Instant) {
        // An input can make more inputs due, as when a service replies. Repeat until there is none.
        while let inputs = simulation?.advance(to: now) {
            let events = simulation?.takeTrace() ?? []
            process(events, andPerform: inputs)
            if inputs.isEmpty { return }
        }
    }

    /// Handles the events and the inputs of one advance of the simulation.
    private func process(_ events: [TimedEvent], andPerform inputs: [LiveSimulation.DueInput]) {
        // 1. Begin the operations whose start an event reports. `beginOperation` returns something
        // only for an operation that needs no request, and so can end at once.
        let immediateEnds = events.compactMap { beginOperation($0) }

        // 2. Record the events. Recording a delivery frees its body, so copy the bodies first.
        let texts = inputs.map { text(of: $0) }
        record(events)

        // 3. End the operations without a request, now that their start is recorded.
        for end in immediateEnds { endOperation(end.job, end.step) }

        // 4. Give the nodes their inputs, and record the events that steps 3 and 4 have caused.
        for (input, text) in zip(inputs, texts) { perform(input, text) }
        queueSimulationEvents()
    }

    /// Returns the body of a message; empty for any other input.
    private func text(of input: LiveSimulation.DueInput) -> [UInt8] {
        if case .message(let number, _, _) = input { messageBodies[number] } else { [] }
    }

    /// Carries out an input. `text` is the body, if the input is a message.
    private func perform(_ input: LiveSimulation.DueInput, _ text: [UInt8]) {
        switch input {
        case .message(let number, let source, let destination):
            trafficLog.recordArrival(number: number, at: now)
            arrive(text, from: source, at: destination)
        case .request(let operation):
            // A node may pass a client's request on to another node, with the client as its `src`.
            // The simulation carries such a *forwarded* message as a request too.
            let wasForwardedMessage = deliverForwarded(operation.number, at: operation.node)
            if wasForwardedMessage { return }

            // The request is missing if its client has timed out meanwhile.
            if let (call, line) = requestsInFlight.removeValue(forKey: operation.number) {
                sendRequest(call, line)
            }
        case .change(let nodes, let change):
            // The nodes are killed, restarted, paused or resumed.
            for node in nodes { perform(change, at: node.index) }
        }
    }

    /// Queues the simulation's latest events as notifications for the owner of the run.
    func queueSimulationEvents() { record(simulation?.takeTrace() ?? []) }

    /// Queues a notification for each event, with the message that belongs to it, and keeps count
    /// of the copies in `messageBodies`.
    private func record(_ events: [TimedEvent]) {
        for entry in events {
            var text: [UInt8]?
            var clientMessage: ClientMessage?

            switch entry.event {
            case .sent(let sent):
                text = messageBodies[sent.number]
            case .duplicated(let copy):
                messageBodies.addCopy(copy.number)
            case .delivered(let delivered):
                text = messageBodies[delivered.number]
                messageBodies.removeCopy(delivered.number)
            case .dropped(let dropped, let reason):
                trafficLog.recordDrop(number: dropped.number, because: reason)
                messageBodies.removeCopy(dropped.number)
            case .invoked(let operation), .completed(let operation), .failed(let operation, _):
                // The request that began the operation, or the reply that ended it.
                clientMessage = clientMessages.removeValue(forKey: operation.number)
            case .entered(let phase) where phase != .operating:
                // The phase of operations and faults is over. End the stress too, so that the nodes
                // recover undisturbed.
                setStress(false)
            default: break
            }

            pendingNotifications.append(.event(entry, text: text, clientMessage))
        }
    }
}
