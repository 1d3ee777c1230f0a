import HeapModule

/// The handling of one event at a node whose protocol is a Python file. The `runner` runs the
/// file's handler, and the node performs the effects on its host (the simulation, or a process).
/// An error in the file, or effects beyond the `RunawayLimits`, stop the host.
///
/// Round trips to Python are slow, so the simulation sometimes *looks ahead*: a throwaway copy of
/// it runs without handlers, and only lists the events that are already on their way, such as
/// messages in flight. The runner can compute many of those in one trip. A wrong forecast only
/// costs time.
extension FileNode {
    /// Has the runner handle `event`, and performs the effects. A failure stops the host.
    mutating func handle(_ event: NodeEvent, on host: inout some NodeHost) {
        if host.hasFailed { return }

        updateContext(on: &host)
        defer {
            // Let go of the host's arrays, or the host would have to copy them to change them.
            context.neighbors = []
            context.heldValueBits = []
        }

        if host.isLookingAhead {
            listAsExpected(event, on: &host)
        } else {
            runHandler(for: event, on: &host)
        }
    }

    /// Lists `event` as expected during a look-ahead, without running its handler.
    @inline(__always)
    private mutating func listAsExpected(_ event: NodeEvent, on host: inout some NodeHost) {
        host.expect(ExpectedEvent(event: event, node: context))

        // Python is sent only the changes in the node's values since its previous event. The runner
        // remembers the values for that purpose, but it is not called here, so do it in its place.
        context.state.previousHeldValueBits = context.heldValueBits
    }

    /// Fills in the context for the next event.
    @inline(__always)
    private mutating func updateContext(on host: inout some NodeHost) {
        context.now = host.now
        context.seed = random.next()
        context.neighbors = host.neighbors
        context.heldValueBits = host.values.words
        context.mayHaveChangedConnections = connectionVersion != host.connectionVersion
        if context.mayHaveChangedConnections { updateConnections(on: &host) }
    }

    /// Updates the list of peers to which the node has no connection, for the handlers to read.
    /// Closing a connection causes no `NodeEvent`, so a node sees the change at its next event.
    private mutating func updateConnections(on host: inout some NodeHost) {
        connectionVersion = host.connectionVersion
        var disconnected = NodeSet()

        // Check the neighbours and the `links`, the peers that the file has chosen. A peer that is
        // no longer either stays on the list until its connection is open again.
        let knownPeers = context.disconnected + (links ?? []) + host.neighbors
        for peer in knownPeers where !host.isConnected(to: peer) {
            disconnected.insert(peer)
        }
        context.disconnected = Array(disconnected)
    }

    /// Runs the file's code. Its messages and timers take effect only within the limits.
    @inline(__always)
    private mutating func runHandler(for event: NodeEvent, on host: inout some NodeHost) {
        do throws(ProtocolFailure) {
            let effects = try runner.handle(event, at: &context)
            storeAppearanceAndRecords(of: effects)
            if let problem = limits.countAndCheck(
                event, with: effects, at: context, pendingTimerCount: timers.count,
                linkCount: links?.count ?? 0, recordCount: records.count)
            {
                var failure = ProtocolFailure(problem, in: path)
                failure.fields = runner.fields(of: context)
                failure.printed = effects.printed
                throw failure
            }
            perform(effects, of: event, on: &host)
        } catch {
            // Say where and when it failed, and keep what the handler had printed until then.
            var failure = error
            failure.occasion = .init(node: context.id, instant: host.now, event: event)
            log(failure.printed, on: &host)
            host.stop(after: failure)
        }
    }

    // MARK: Effects

    /// Stores what a handler has changed of the node's appearance (its mark on the map, and its
    /// links) and of its records (named numbers, sorted by name).
    private mutating func storeAppearanceAndRecords(of effects: NodeEffects) {
        if let appearance = effects.appearance {
            // With other links, the next event must look for closed connections again.
            if links != appearance.links { connectionVersion = nil }
            mark = appearance.mark
            links = appearance.links
        }

        // A number replaces any record of its name, and nil only removes the record.
        for (name, number) in effects.records {
            let place = records.firstIndex { $0.name >= name } ?? records.count
            if place < records.count, records[place].name == name { records.remove(at: place) }
            if let number { records.insert((name, number), at: place) }
        }
    }

    /// Logs the printed lines and, unless the run is over, sends the messages and sets the timers.
    private mutating func perform(
        _ effects: NodeEffects, of event: NodeEvent, on host: inout some NodeHost
    ) {
        log(effects.printed, on: &host)
        if case .stop = event { return }

        send(effects.sends, of: event, on: &host)

        // Queue the timers. The host's timer needs to move only if the earliest deadline changes.
        let earliestBefore = timers.min?.time
        for timer in effects.timers {
            let deadline = (host.now + timer.delay).microseconds
            timers.insert(Ranked(entry: timer, time: deadline, rank: timerCount))
            timerCount += 1
        }
        if timers.min?.time != earliestBefore { setHostTimer(on: &host) }
    }

    private func log(_ lines: [String], on host: inout some NodeHost) {
        for text in lines { host.log(NodeLogLine(node: context.id, instant: host.now, text: text)) }
    }
}
