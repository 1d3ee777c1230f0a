import Engine

/// The part of the legend about batches, the messages that carry a node's queued values together.
///
/// An *entry* is a sample of a symbol with its meaning, such as `[3] batch of 3`. A *wording* is a
/// line of one or more entries. The functions here return alternative wordings, best first, of
/// which the legend shows at most one.
///
/// A batch is drawn in grey, or in colour if it carries the `focus`, the value that the picture is
/// about.
extension ClusterPane {
    /// Returns the wordings for batches; empty if no batch is to be seen.
    func batchWordings(in layout: ClusterLayout) -> [StyledText] {
        guard snapshot.sendsBatches else { return [] }
        let hasValuesInFlight = snapshot.messages.contains {
            $0.content.kind == .dissemination && !$0.content.isEmptyBatch
        }

        // Some protocols send a batch even if no value is queued. It is drawn as a dot.
        if snapshot.scenario.broadcastProtocol.batching.sendsEmpty {
            let dot = StyledText.sign(ClusterGlyphs(glyphs).emptyBatch, .label)
            guard hasValuesInFlight else { return [dot + .faint(" empty batch")] }
            let emptyEntry = dot + .faint(" empty")
            return nonEmptyBatchWordings(in: layout).map { .joining([$0, emptyEntry]) }
        }

        // While clients send, the wordings stay even if no batch is in flight at this moment.
        let areClientsSending = snapshot.scenario.workload.rate > 0 && snapshot.phase == .operating
        let isQuiet =
            !areClientsSending && !hasValuesInFlight && snapshot.valueStates.incomplete.isEmpty
        return isQuiet ? [] : nonEmptyBatchWordings(in: layout)
    }

    /// Returns the wordings for batches that are not empty, and for the values queued at a node.
    private func nonEmptyBatchWordings(in layout: ClusterLayout) -> [StyledText] {
        let grey = greyEntry(in: layout, namesSize: false)
        let greyWithSize = greyEntry(in: layout, namesSize: true)
        let greyOnly = [
            greyWithSize,  // [3] batch of 3
            grey,  // [3] batch
        ]
        guard let value = focus?.value else { return greyOnly }

        // With one value at a time, nearly all batches are in colour. The grey entry is only the
        // last resort, for a narrow legend.
        if hasOneValueAtATime {
            return [
                .joining([Self.coloredEntry("batch of 3"), Self.queueEntry]),
                .joining([Self.coloredEntry("batch"), Self.queueEntry]),
                grey,
            ]
        }

        let colored = Self.coloredEntry("with value \(value)")
        let greyAndColored = StyledText.joining([grey, colored])  // [3] batch  [3] with value 5
        guard mayShowQueues(in: layout) else { return [greyAndColored] + greyOnly }

        // As room runs out, the entry in colour is dropped before the one for queues.
        let withQueue: [StyledText] = [
            .joining([greyAndColored, Self.queueEntry]),  // [3] batch  [3] with value 5  (3) queued
            .joining([greyWithSize, Self.queueEntry]),  // [3] batch of 3  (3) queued
            .joining([grey, Self.queueEntry]),  // [3] batch  (3) queued
        ]
        return withQueue + greyOnly
    }

    // MARK: Entries

    /// Returns the entry for a grey batch: `[3] batch`, or `[3] batch of 3` if it `namesSize`.
    private func greyEntry(in layout: ClusterLayout, namesSize: Bool) -> StyledText {
        let look = expectedBatchLook(in: layout)
        if look.mayShrinkToSquare {
            // A batch may also be drawn as `■`, which shows no size, so the words name none either.
            let samples = "\(look.sized) \(ClusterGlyphs(glyphs).batch)"
            return StyledText.label(samples) + .faint(" batch")
        }
        return StyledText.label(look.sized) + .faint(namesSize ? " batch of 3" : " batch")
    }

    /// Returns `[3]` in the colour of a batch that carries the focus, followed by `meaning`.
    private static func coloredEntry(_ meaning: String) -> StyledText {
        StyledText(ClusterGlyphs.batch(of: 3), .batch) + .faint(" \(meaning)")
    }

    /// The entry for the values that wait at a node for its next batch.
    private static var queueEntry: StyledText { StyledText.label("(3)") + .faint(" queued") }

    // MARK: Conditions

    /// True if clients broadcast by a schedule that leaves the viewer time to watch each value.
    private var hasOneValueAtATime: Bool {
        let workload = snapshot.scenario.workload
        return workload.isPaced && !workload.isRapidlyPaced
    }

    /// Returns true if the legend should explain queues, such as `(3)` beside a node.
    ///
    /// The picture draws no queues in a layout so crowded that `n12` is shortened to `12`, nor
    /// while it has more than `maxProminentMessages` messages, not counting empty batches. The
    /// legend allows twice as many, so that its entry does not come and go with each burst.
    private func mayShowQueues(in layout: ClusterLayout) -> Bool {
        if layout.shortensNamesToNumbers { return false }
        let nonEmptyCount = snapshot.messages.count { !$0.content.isEmptyBatch }
        return nonEmptyCount <= 2 * ClusterPicture.maxProminentMessages
    }

    // MARK: The look of a batch

    /// The way in which a picture draws a batch of three values. As room runs out, `[3]` usually
    /// loses its brackets (`3▸` on a two-way link), and then shrinks to the square `■`.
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
