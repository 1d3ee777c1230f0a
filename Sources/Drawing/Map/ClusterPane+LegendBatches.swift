import Engine

/// The legend's entries for batches, which are messages that carry a node's queued values together.
/// An entry is a sample of a symbol with its meaning, such as `[3] batch of 3`.
///
/// Each list of entries holds alternative wordings, best first, of which the legend shows at most
/// one. The `focus` is the value that the picture is about.
extension ClusterPane {
    /// Returns the entries for batches; empty if none is to be seen.
    func batchEntries(in layout: ClusterLayout) -> [StyledText] {
        guard snapshot.sendsBatches else { return [] }
        let hasValuesInFlight = snapshot.messages.contains {
            $0.content.kind == .dissemination && !$0.content.isEmptyBatch
        }

        // Some protocols send a batch even if no value is queued. It is drawn as a dot.
        if snapshot.scenario.broadcastProtocol.batching.sendsEmpty {
            let dot = StyledText.sign(ClusterGlyphs(glyphs).emptyBatch, .label)
            guard hasValuesInFlight else { return [dot + .faint(" empty batch")] }
            return loadedBatchEntries(in: layout).map { .joining([$0, dot + .faint(" empty")]) }
        }

        // While clients send, the entry stays even if no batch is in flight at this moment.
        let areClientsSending = snapshot.scenario.workload.rate > 0 && snapshot.phase == .operating
        let isQuiet =
            !areClientsSending && !hasValuesInFlight && snapshot.valueStates.incomplete.isEmpty
        return isQuiet ? [] : loadedBatchEntries(in: layout)
    }

    /// Returns the entries for batches that are not empty, and for the values queued at a node.
    /// They are put together from parts such as these:
    ///
    /// ```
    /// [3] batch of 3     any batch
    /// [3] with value 5   a batch with the value in focus, which has a style of its own
    /// (3) queued         the values that wait at a node
    /// ```
    private func loadedBatchEntries(in layout: ClusterLayout) -> [StyledText] {
        let (sized, alsoSquare) = batchSample(in: layout)
        let sample = StyledText.label(
            alsoSquare ? "\(sized) \(ClusterGlyphs(glyphs).batch)" : sized)
        let anyBatch = sample + .faint(" batch")
        // The square `■` shows no size, so the words then name none either.
        let anyBatchWithSize = alsoSquare ? anyBatch : sample + .faint(" batch of 3")
        let general = [anyBatchWithSize, anyBatch]
        guard let value = focus?.value else { return general }

        let focusSample = StyledText(ClusterGlyphs.batch(of: 3), .batch)
        let queue = StyledText.label("(3)") + .faint(" queued")

        // With one value at a time, nearly all batches carry the value in focus.
        let workload = snapshot.scenario.workload
        let hasOneValueAtATime = workload.isPaced && !workload.isStream
        if hasOneValueAtATime {
            return [
                .joining([focusSample + .faint(" batch of 3"), queue]),
                .joining([focusSample + .faint(" batch"), queue]),
                anyBatch,
            ]
        }

        let bothKinds = StyledText.joining([anyBatch, focusSample + .faint(" with value \(value)")])
        let entries = [bothKinds] + general
        guard mayShowQueues(in: layout) else { return entries }
        return entries.map { .joining([$0, queue]) } + general
    }

    /// Returns true if the legend should explain queues, such as `(3)` beside a node.
    ///
    /// The picture draws queues only while at most `maxProminentMessages` batches are in flight.
    /// The legend allows twice as many, so that its entry does not come and go with each burst.
    private func mayShowQueues(in layout: ClusterLayout) -> Bool {
        let loadedCount = snapshot.messages.count { !$0.content.isEmptyBatch }
        return !layout.showsNumbers && loadedCount <= 2 * ClusterPicture.maxProminentMessages
    }

    /// Returns the form that a batch of three values is expected to have in `layout`, and whether
    /// some batches are expected to shrink to a square.
    ///
    /// The picture draws `[3]` where a link has room for it, or else `3▸`, or else `■`. This
    /// function does not measure the links, but judges by the topology and the size of the nodes.
    private func batchSample(in layout: ClusterLayout) -> (sized: String, alsoSquare: Bool) {
        let bracketed = ClusterGlyphs.batch(of: 3)
        let bare = "3\(smallRightArrow)"
        let topology = snapshot.drawnOverlay.base

        // The `heap` topology is drawn as a tree, but also has links from the leaves back up.
        let isHeap = topology.hasLinksOutsideTree
        let hasUnpaddedShortNames = layout.size.columns == 3  // As in `n10`.
        if isHeap && hasUnpaddedShortNames { return (bracketed, alsoSquare: false) }

        // Nodes that are only one row high suggest a crowded picture, in which links are short.
        let hasShortLinks = layout.size.rows == 1 && snapshot.showsLinks && !layout.isGrouped
        guard hasShortLinks else { return (bracketed, alsoSquare: false) }

        // A two-way link may have to hold a batch for each direction, and has no room for brackets.
        if topology.isUndirected { return (bare, alsoSquare: topology != .star) }

        let isTooNarrowForNames = layout.size.columns <= ClusterLayout.NodeSize.number.columns
        return (bracketed, alsoSquare: isTooNarrowForNames)
    }
}
