import Engine

/// The legend's entries for batches, which are messages that carry a node's queued values together.
/// An entry is a sample of a symbol with its meaning, such as `[3] batch of 3`.
///
/// Each list of entries holds alternative wordings, best first, of which the legend shows at most
/// one. The `focus` is the value that the picture is about.
extension ClusterPane {
    /// Returns the entries for batches; empty if none is to be seen.
    func batchWordings(in layout: ClusterLayout) -> [StyledText] {
        guard snapshot.sendsBatches else { return [] }
        let hasValuesInFlight = snapshot.messages.contains {
            $0.content.kind == .dissemination && !$0.content.isEmptyBatch
        }

        // Some protocols send a batch even if no value is queued. It is drawn as a dot.
        if snapshot.scenario.broadcastProtocol.batching.sendsEmpty {
            let dot = StyledText.sign(ClusterGlyphs(glyphs).emptyBatch, .label)
            guard hasValuesInFlight else { return [dot + .faint(" empty batch")] }
            return nonEmptyBatchEntries(in: layout).map { .joining([$0, dot + .faint(" empty")]) }
        }

        // While clients send, the entry stays even if no batch is in flight at this moment.
        let areClientsSending = snapshot.scenario.workload.rate > 0 && snapshot.phase == .operating
        let isQuiet =
            !areClientsSending && !hasValuesInFlight && snapshot.valueStates.incomplete.isEmpty
        return isQuiet ? [] : nonEmptyBatchEntries(in: layout)
    }

    /// Returns the entries for batches that are not empty, and for the values queued at a node.
    /// A batch is grey, or in colour if it carries the value in focus. The longest entry is:
    ///
    /// ```
    /// [3] batch  [3] with value 5  (3) queued
    /// grey       in colour
    /// ```
    private func nonEmptyBatchEntries(in layout: ClusterLayout) -> [StyledText] {
        let look = expectedBatchLook(in: layout)
        let sample = StyledText.label(
            look.mayShrinkToSquare ? "\(look.sized) \(ClusterGlyphs(glyphs).batch)" : look.sized)
        let short = sample + .faint(" batch")
        // The square `■` shows no size, so the words then name none either.
        let long = look.mayShrinkToSquare ? short : sample + .faint(" batch of 3")

        guard let value = focus?.value else { return [long, short] }
        if hasOneValueAtATime { return Self.entriesForOneValue(shortest: short) }

        let withValue = Self.focusSample + .faint(" with value \(value)")
        let greyAndColored = StyledText.joining([short, withValue])
        guard mayShowQueues(in: layout) else { return [greyAndColored, long, short] }

        // Queues matter more than the sample in colour.
        let withQueue = [greyAndColored, long, short].each(followedBy: [Self.queueEntry])
        return withQueue + [long, short]
    }

    /// Returns the entries for a run with one value at a time. Nearly all of its batches carry the
    /// value in focus, so the sample in colour stands for all.
    private static func entriesForOneValue(shortest: StyledText) -> [StyledText] {
        [
            .joining([focusSample + .faint(" batch of 3"), queueEntry]),
            .joining([focusSample + .faint(" batch"), queueEntry]),
            shortest,
        ]
    }

    /// The text `[3]` in the style of a batch that carries the value in focus.
    private static var focusSample: StyledText { StyledText(ClusterGlyphs.batch(of: 3), .batch) }

    /// The entry for the values that wait at a node for its next batch.
    private static var queueEntry: StyledText { StyledText.label("(3)") + .faint(" queued") }

    /// True if clients broadcast by a schedule that leaves the viewer time to watch each value.
    private var hasOneValueAtATime: Bool {
        let workload = snapshot.scenario.workload
        return workload.isPaced && !workload.isRapidlyPaced
    }

    /// Returns true if the legend should explain queues, such as `(3)` beside a node.
    ///
    /// The picture draws no queues in a layout so crowded that `n12` is shortened to `12`, nor
    /// while more than `maxProminentMessages` batches are in flight. The legend allows twice as
    /// many, so that its entry does not come and go with each burst.
    private func mayShowQueues(in layout: ClusterLayout) -> Bool {
        if layout.shortensNamesToNumbers { return false }
        let nonEmptyCount = snapshot.messages.count { !$0.content.isEmptyBatch }
        return nonEmptyCount <= 2 * ClusterPicture.maxProminentMessages
    }

    // MARK: The look of a batch

    /// The way in which a picture draws a batch of three values. It uses `[3]` where a link has
    /// room for that, or else `3▸`, or else the square `■`.
    private struct BatchLook {
        /// The usual form with a size: `[3]` or `3▸`.
        let sized: String
        var mayShrinkToSquare = false
    }

    /// Guesses the look of the batches in `layout` by rules of thumb, without measuring its links.
    private func expectedBatchLook(in layout: ClusterLayout) -> BatchLook {
        let bracketed = ClusterGlyphs.batch(of: 3)

        // Nodes that are only one row high suggest a crowded picture with short links, unless the
        // links run between the frames of groups, such as data centres.
        let hasShortLinks = layout.nodeSize.rows == 1 && snapshot.showsLinks && !layout.isGrouped
        guard hasShortLinks else { return BatchLook(sized: bracketed) }

        // A two-way link may have to hold a batch for each direction, and has no room for brackets.
        // The links of a star count as long enough to do without squares.
        let topology = snapshot.drawnOverlay.base
        if topology.isUndirected {
            return BatchLook(sized: "3\(smallRightArrow)", mayShrinkToSquare: topology != .star)
        }

        // A one-way link holds a single batch, so squares are expected only among tiny nodes.
        let isTooNarrowForNames = layout.nodeSize.columns <= ClusterLayout.NodeSize.number.columns
        return BatchLook(sized: bracketed, mayShrinkToSquare: isTooNarrowForNames)
    }
}
