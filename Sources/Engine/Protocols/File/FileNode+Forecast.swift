/// The forecast of a node's next event, which speeds up a protocol that is written in Python.
///
/// Each round trip to the Python process (the `runner`) is slow. If the runner knows a node's next
/// event, it can compute the result during a trip that it makes for another node anyway.
/// `NodeLookahead` supplies the forecasts, in runs whose events cannot be listed many at a time,
/// such as those with random latencies.
extension FileNode {
    /// Tells the runner of the event that the simulation foresees for this node, so that the runner
    /// can compute the result in advance.
    ///
    /// This builds the event and the context that `handle` would, but from copies, so the node does
    /// not change. A wrong forecast only costs time.
    func expect(_ forecast: NodeForecast) {
        // If connections have changed, the stored context may be out of date, so make no forecast.
        guard forecast.connectionVersion == connectionVersion else { return }

        var held = forecast.held
        var next = context
        let expected: NodeEvent?
        if let message = forecast.message {
            let values = message.content.values
            let control = message.content.controlMessage
            let new = values.filter { held.insert($0) }
            next.raiseKnownValueCount(for: values, control)
            expected = event(control, carrying: values, new: new, from: message.source)
        } else {
            // Without a message, the forecast is of the node's earliest timer.
            expected = earliestTimer.map { .timer($0) }
        }
        guard let expected else { return }

        // Fill in the context as `updateContext` will.
        var random = random
        next.seed = random.next()
        next.now = forecast.instant
        next.heldValueBits = held.words
        next.mayHaveChangedConnections = false
        runner.expect(ExpectedEvent(event: expected, node: next))
    }
}
