import Checkers
import Engine
import Maelstrom
import Workloads

/// Message routing: from the nodes' output to the simulated network, and on to the receivers.
extension ProcessRun {
    /// Handles all whole lines that the node at `nodeIndex` has printed.
    func receiveLines(from nodeIndex: Int) {
        while let program = programs[nodeIndex], program.isOutputRead,
            let (line, outline) = program.nextLine()
        {
            monitor.recentLineCounts[nodeIndex, default: NodeMonitor.Lines(since: machine.time)]
                .count += 1
            switch line {
            case .whole(let bytes):
                if receiveLongReadReply(bytes, from: nodeIndex) { break }
                do throws(PrintedLineError) {
                    receive(try message(in: bytes, outline), from: nodeIndex, bytes)
                } catch {
                    reject(nodeIndex, error, bytes)
                }
            case .tooLong(let count): rejectLine(from: nodeIndex, byteCount: count)
            }
            // If the node were not flushing its buffer, the next line would already have begun.
            if program.unfinishedLength == 0 { withdraw(.unfinishedLine, of: nodeIndex) }
        }
    }

    /// The maximum length of a reply that is parsed in full. All values sent so far fit into half
    /// of it, and typically 25 times over, because Maelstrom accepts duplicates.
    var maxReplyLength: Int { PrintedLines.outlineThresholdBytes + 16 * operationCount }

    /// Returns the message in a line, or only its outline if it is too long for a client.
    private func message(
        in line: ArraySlice<UInt8>, _ outline: [UInt8]?
    ) throws(PrintedLineError) -> PrintedMessage {
        if let outline, line.count > maxReplyLength,
            let message = try? PrintedMessage(parsing: outline[...]),
            idsByAddress[message.destination] == nil
        {
            return message
        }
        return try PrintedMessage(parsing: line)
    }

    private func receive(_ message: PrintedMessage, from nodeIndex: Int, _ line: ArraySlice<UInt8>)
    {
        if message.hasTrailingText && monitor.mergedLines[nodeIndex] == nil {
            monitor.mergedLines[nodeIndex] = Array(line)[...]
        }
        guard isSenderKnown(message, at: nodeIndex, line) else { return }
        guard let destination = idsByAddress[message.destination] else {
            return handleReply(
                message.body, to: message.destination, from: message.source, by: nodeIndex, line)
        }
        if let source = idsByAddress[message.source] {
            send(message.body, from: source, to: destination)
        } else {
            forward(message, from: nodeIndex, to: destination)
        }
    }

    /// Returns true if a message's `src` names a node, a service or a client. Like Maelstrom, this
    /// does not require the sender's own name.
    private func isSenderKnown(
        _ message: PrintedMessage, at nodeIndex: Int, _ line: ArraySlice<UInt8>
    ) -> Bool {
        if message.source == plan.nodeNames[nodeIndex]
            || clientTracker.isActiveClient(message.source)
        {
            return true
        }
        let advice =
            awaitsInitialization(nodeIndex) && message.body["type"] != "init_ok"
            ? Self.initializationAdvice
            : "'src' must be the node's own name, which 'init' gives as 'node_id'."
        let source = JSONValue.string(message.source).summary
        if idsByAddress[message.source] != nil {
            // A node may forward another node's message, but must reply to clients under its own
            // name.
            if idsByAddress[message.destination] == nil {
                report(
                    .unknownSender, nodeIndex,
                    ReplyMistake("signed a message as \(source)", advice: advice),
                    line)
            }
            return true
        }
        if clientTracker.isKnownClient(message.source) {
            reject(
                nodeIndex, .lateReply,
                "signed a message as the client \(source), which had given up", line,
                advice: "Clients wait \(clientTimeoutText) for a reply. Pass requests on sooner.")
        } else {
            reject(
                nodeIndex, .unknownSender, "signed a message as \(source), which does not exist",
                line,
                advice: advice)
        }
        return false
    }

    // MARK: Between nodes

    private func send(_ body: JSONObject, from source: NodeID, to destination: NodeID) {
        let text = body.bytes
        var values: [ValueID] = []
        collectValues(in: .object(body), into: &values)
        if let span = stressDelays?.nextHold(of: source, at: timeOfRun) {
            simulation?.hold(from: source, to: destination, for: span)
        }
        let number = simulation?.send(values, from: source, to: destination)
        trafficLog.recordSend(
            body, text, from: addresses[source.index], to: addresses[destination.index],
            number: number, at: timeOfRun)
        // Before the first operation there is no network yet.
        guard let number else { return arrive(text, from: source, at: destination) }
        messageBodies.add(text, number: number, from: source)
        queueSimulationEvents()
    }

    /// Gives a message to its receiver, a node or a service.
    private func arrive(_ text: [UInt8], from source: NodeID, at destination: NodeID) {
        guard destination.index >= plan.nodeNames.count else {
            if source.index < plan.nodeNames.count {
                monitor.deliveredCount += 1
                monitor.usedLinks.insert(source.index * plan.nodeNames.count + destination.index)
            }
            return write(text, from: addresses[source.index], to: destination)
        }
        guard case .object(let request)? = try? JSONValue(parsing: text[...]) else { return }
        let (body, remark) = services.reply(
            to: request, at: destination.index - plan.nodeNames.count, from: addresses[source.index]
        )
        if let remark, source.index < plan.nodeNames.count {
            report(.wrongCall, source.index, remark)
        }
        guard let body else { return }
        send(body, from: destination, to: source)
    }

    /// Adds the values that a message carries: the numbers under the workload's keys, at any depth.
    private func collectValues(
        in body: JSONValue, isListed: Bool = false, into values: inout [ValueID]
    ) {
        switch body {
        case .number(let number) where isListed:
            guard let value = number.integer, (0..<valueCount).contains(value) else { return }
            values.append(ValueID(value))
        case .array(let elements):
            for element in elements {
                collectValues(in: element, isListed: isListed, into: &values)
            }
        case .object(let object) where !plan.valueKeys.isEmpty:
            for member in object.members {
                let isListed = isListed || plan.valueKeys.contains(member.key)
                collectValues(in: member.value, isListed: isListed, into: &values)
            }
        default: break
        }
    }

    /// Begins or ends the bursts of requests, held messages and stalled threads.
    func setStress(_ isOn: Bool) {
        if stressDelays != nil && simulation?.phase == .recovering {
            skippedUnderStress = machine.skippedTime
        }
        simulation?.hasBursts = isOn
        stressDelays =
            isOn ? MessageDelays(seed: plan.scenario.seed, senderCount: addresses.count) : nil
        machine.setStalling(isOn)
    }

    // MARK: Deliveries

    /// Delivers everything that is due, and times out requests in order. A reply that is printed
    /// but not yet read is not late.
    func deliverDueMessages() {
        guard simulation != nil else { return }
        let now = now
        while let deadline = clientTracker.nextDeadline, deadline <= min(now, readUntil) {
            deliver(until: deadline)
            timeOutRequests(dueBy: deadline)
        }
        deliver(until: now)
    }

    private func deliver(until now: Instant) {
        while let deliveries = simulation?.advance(to: now) {
            let entries = simulation?.takeTrace() ?? []
            let ended = entries.compactMap { beginOperation($0) }
            // Recording a delivery frees its body, so copy the bodies first.
            let due = deliveries.map { ($0, text(of: $0)) }
            note(entries)
            for (job, step) in ended { endOperation(job, step) }
            for (delivery, text) in due { perform(delivery, text) }
            queueSimulationEvents()
            if deliveries.isEmpty { return }
        }
    }

    private func text(of delivery: LiveSimulation.DueInput) -> [UInt8] {
        if case .message(let number, _, _) = delivery { messageBodies[number] } else { [] }
    }

    private func perform(_ delivery: LiveSimulation.DueInput, _ text: [UInt8]) {
        switch delivery {
        case .message(let number, let source, let destination):
            trafficLog.recordArrival(number: number, at: now)
            arrive(text, from: source, at: destination)
        case .request(let operation):
            if deliverForwarded(operation.number, at: operation.node) { return }
            if let (call, line) = requestsInFlight.removeValue(forKey: operation.number) {
                sendRequest(call, line)
            }
        case .change(let nodes, let change):
            for node in nodes { perform(change, at: node.index) }
        }
    }

    /// Queues the simulated network's latest events as notifications.
    func queueSimulationEvents() { note(simulation?.takeTrace() ?? []) }

    private func note(_ entries: [TimedEvent]) {
        for entry in entries {
            var text: [UInt8]?
            var message: ClientMessage?
            switch entry.event {
            case .sent(let sent): text = messageBodies[sent.number]
            case .delivered(let delivered):
                text = messageBodies[delivered.number]
                messageBodies.removeCopy(delivered.number)
            case .dropped(let dropped, let reason):
                trafficLog.recordDrop(number: dropped.number, because: reason)
                messageBodies.removeCopy(dropped.number)
            // Stress ends with the faults, so that the nodes recover undisturbed.
            case .entered(let phase) where phase != .operating: setStress(false)
            case .duplicated(let copy): messageBodies.addCopy(copy.number)
            case .invoked(let operation), .completed(let operation), .failed(let operation, _):
                message = clientMessages.removeValue(forKey: operation.number)
            default: break
            }
            pendingNotifications.append(.event(entry, text: text, message))
        }
    }
}
