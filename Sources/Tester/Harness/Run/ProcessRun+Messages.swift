import Checkers
import Engine
import Maelstrom
import Workloads

/// The way of a message through the simulated network: `send` hands it over, and when the network
/// says that it is due, `deliverDueMessages` lets it `arrive` at its receiver. The same loop
/// delivers the clients' requests, and the faults of nodes.
extension ProcessRun {
    /// Returns the position of a service among the services; nil if `id` is that of a node.
    private func serviceIndex(of id: NodeID) -> Int? {
        isNode(id) ? nil : id.index - plan.nodeNames.count
    }

    private func isNode(_ id: NodeID) -> Bool { id.index < plan.nodeNames.count }

    // MARK: Between nodes

    /// Hands a message to the simulated network, which gets only its values. The body waits in
    /// `messageBodies`, under the number that the network gives it.
    func send(_ body: JSONObject, from source: NodeID, to destination: NodeID) {
        let text = body.bytes
        var values: [ValueID] = []
        collectValues(in: .object(body), into: &values)

        if let hold = stress.nextHold(of: source) {
            simulation?.hold(from: source, to: destination, for: hold)
        }
        let number = simulation?.send(values, from: source, to: destination)
        trafficLog.recordSend(
            body, text, from: addresses[source.index], to: addresses[destination.index],
            number: number, at: clock.timeOfRun)

        if let number {
            messageBodies.add(text, number: number, from: source)
            queueSimulationEvents()
        } else {
            // Before the first operation there is no network yet.
            arrive(text, from: source, at: destination)
        }
    }

    private func arrive(_ text: [UInt8], from source: NodeID, at destination: NodeID) {
        guard let service = serviceIndex(of: destination) else {
            if isNode(source) { storms.recordDelivery(from: source, to: destination) }
            write(text, from: addresses[source.index], to: destination)
            return
        }

        // A service answers at once, but its reply travels through the network.
        guard case .object(let request)? = try? JSONValue(parsing: text[...]) else { return }
        let (reply, remark) = services.reply(
            to: request, at: service, from: addresses[source.index])
        if let remark, isNode(source) { reporter.report(.wrongCall, source.index, remark) }
        if let reply { send(reply, from: destination, to: source) }
    }

    /// Adds the values that a message carries: the numbers under the workload's keys, at any depth.
    /// With the key `messages`, `{"type":"gossip","round":9,"messages":[3,4]}` carries 3 and 4.
    private func collectValues(
        in json: JSONValue, isUnderValueKey: Bool = false, into values: inout [ValueID]
    ) {
        switch json {
        case .number(let number) where isUnderValueKey:
            guard let value = number.integer, (0..<clients.valueCount).contains(value) else {
                return
            }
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

    // MARK: Forwarded messages

    /// Sends a message that the node at `nodeIndex` has printed with a client's name as `src`.
    func forward(_ message: PrintedMessage, from nodeIndex: Int, to destination: NodeID) {
        let node = plan.nodeNames[nodeIndex]
        let forwarded = ForwardedMessage(
            node: node, client: message.source, receiver: message.destination, body: message.body,
            at: clock.timeOfRun)
        reporter.post(.forwarded(forwarded))

        // The log keeps both the node that really sent it and the client in its `src`.
        trafficLog.recordSend(
            message.body, message.body.bytes, from: node, source: message.source,
            to: message.destination, at: clock.timeOfRun)

        let number = forwards.add(forwarded)
        // Before the first operation there is no network yet.
        if simulation == nil {
            deliverForwarded(number, at: destination)
        } else {
            simulation?.forward(number, to: destination)
        }
    }

    /// Delivers the forwarded message with this number. Returns false if there is none.
    @discardableResult
    private func deliverForwarded(_ number: Int, at destination: NodeID) -> Bool {
        guard let message = forwards.take(number) else { return false }

        if let service = serviceIndex(of: destination) {
            answer(message, byService: service)
        } else {
            write(message.body.bytes, from: message.client, to: destination)
        }
        return true
    }

    /// Lets a service reply to the client. The node that forwarded the request is responsible for
    /// any mistake.
    private func answer(_ message: ForwardedMessage, byService service: Int) {
        let (reply, remark) = services.reply(to: message.body, at: service, from: message.client)
        let nodeIndex = plan.nodeNames.firstIndex(of: message.node) ?? 0
        if let remark { reporter.report(.wrongCall, nodeIndex, remark) }

        // A reply that the client no longer waits for is dropped silently.
        guard let reply,
            case .reply = clients.tracker.disposition(of: reply, sentTo: message.client)
        else { return }
        handleReply(
            NodeReply(
                body: reply, source: message.receiver, client: message.client, nodeIndex: nodeIndex,
                line: reply.bytes[...]))
    }

    // MARK: Deliveries

    /// Delivers everything that is due. A request times out after the deliveries that were due by
    /// its deadline, and before the later ones.
    func deliverDueMessages() {
        guard simulation != nil else { return }
        let now = now

        // A reply that is printed but not yet read is not late.
        while let deadline = clients.tracker.nextDeadline, deadline <= min(now, outputReadUntil) {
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

    private func process(_ events: [TimedEvent], andPerform inputs: [LiveSimulation.DueInput]) {
        // 1. Begin the operations whose start an event reports.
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
            // The simulation carries a forwarded message as a request too.
            let wasForwardedMessage = deliverForwarded(operation.number, at: operation.node)
            if wasForwardedMessage { return }

            if let (call, line) = clients.takeRequestInFlight(of: operation) {
                sendRequest(call, line)
            }
        case .change(let nodes, let change):
            for node in nodes { perform(change, at: node.index) }
        }
    }

    func queueSimulationEvents() { record(simulation?.takeTrace() ?? []) }

    /// Queues a notification for each event, and keeps count of the copies in `messageBodies`.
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
                clientMessage = clients.takeMessage(of: operation)
            case .entered(let phase) where phase != .operating:
                // The phase of operations and faults is over. End the stress too, so that the nodes
                // recover undisturbed.
                setStress(false)
            default: break
            }

            reporter.post(.event(entry, text: text, clientMessage))
        }
    }

    // MARK: Faults

    private func perform(_ change: NodeChange, at nodeIndex: Int) {
        programs.beginFault(at: nodeIndex)
        // A fault may make the node lose values, so its next read is not compared with its last.
        readListParser.forget(nodeIndex)

        switch change {
        case .killed: killProgram(at: nodeIndex)
        case .restarted: restartProgram(at: nodeIndex)
        case .paused: programs.pause(at: nodeIndex)
        case .resumed: programs.resume(at: nodeIndex)
        }
    }

    private func killProgram(at nodeIndex: Int) {
        trafficLog.recordKill(plan.nodeNames[nodeIndex])

        // The kill must not hide that the program has just exited on its own.
        if let program = programs[nodeIndex], program.termination == nil {
            checkForExit(of: program, at: nodeIndex)
        }
        programs.kill(at: nodeIndex)
    }

    private func restartProgram(at nodeIndex: Int) {
        do throws(ProgramFailure) {
            try programs.restart(at: nodeIndex)
            sendInit(to: nodeIndex)
        } catch {
            reportExit(of: nodeIndex, "could not be started again: \(error)")
        }
    }

    // MARK: The programs' input

    /// Logs a client's request, and gives it to its node. `line` is the encoded request, if already
    /// available.
    func sendRequest(_ call: ClientTracker.PendingCall, _ line: [UInt8]? = nil) {
        let body = call.body
        let text = body.bytes
        let line = line ?? makeInputLine(text, from: call.clientName, to: call.node)

        trafficLog.recordRequest(
            body, text, from: call.clientName, to: addresses[call.node.index], at: clock.timeOfRun)
        programs[call.node.index]?.write(line)
    }

    /// Gives a message to a node, without adding it to the `trafficLog`. `body` is JSON text.
    private func write(_ body: [UInt8], from source: String, to node: NodeID) {
        let line = makeInputLine(body, from: source, to: node)
        programs[node.index]?.write(line)
    }

    /// Returns the line for a node's input. Also queues a notification of a client's message, if
    /// the plan asks for that.
    func makeInputLine(_ body: [UInt8], from source: String, to node: NodeID) -> [UInt8] {
        let destination = addresses[node.index]
        if plan.reportsClientMessages && clients.tracker.isKnownClient(source) {
            reporter.post(.clientMessage(from: source, to: destination, body: body))
        }

        return programs.makeInputLine(body, from: source, to: destination)
    }
}
