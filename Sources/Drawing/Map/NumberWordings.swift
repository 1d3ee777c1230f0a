import Engine
import Text

/// The wordings with which a `MapLegend` explains the numbers in the picture: the counts of missing
/// values that nodes show, such as `-8`, and the sizes of each `MessageMark`.
///
/// ```
/// a message carries • 1  ▪ 2-3  ■ 4-7  ▇ 8+ values  ◆ gossip
/// ```
struct NumberWordings {
    let pane: ClusterPane
    let layout: ClusterLayout

    private var signs: ClusterGlyphs { ClusterGlyphs(pane.glyphs) }

    /// The wordings; empty if the picture has no numbers.
    var all: [StyledText] {
        let counts = countWordings
        let batches = canShowBatches ? markWordings : []
        guard let longBatch = batches.first, let shortBatch = batches.last else { return counts }

        // The entry for counts is shortened first, and then that for marks.
        let longCount = counts.first ?? .empty
        let shortCount = counts.last ?? .empty
        let longest = StyledText.joining([longCount, longBatch])
        let wordings = [longest] + [shortCount].each(followedBy: batches)
        guard pane.snapshot.scenario.broadcastProtocol.hasGossip else { return wordings }

        // Readable numbers matter more than the entry for anti-entropy, `◆ gossip`, so the tersest
        // wording does not get it. That wording is told by its width, as it may be repeated.
        let tersestColumns = shortCount.columns + LegendRow.gapColumns + shortBatch.columns
        let allButTersest = wordings.filter { $0.columns > tersestColumns }
        return allButTersest.each(followedBy: Array(signs.antiEntropyWordings.suffix(1))) + wordings
    }

    /// The wordings for counts such as `-8`; empty if the nodes list their values instead, or show
    /// none.
    private var countWordings: [StyledText] {
        guard let values = pane.tileValues(in: layout), values.areCounts else { return [] }
        return values.legends
    }

    /// True if batches in flight could be seen in the picture.
    private var canShowBatches: Bool {
        if layout.isTerritory { return false }

        // On links that are fast for the speed of playback, a batch is seen only if a frame catches
        // it in flight. Without any latency, no frame does.
        let hasNoLatency = pane.snapshot.scenario.network.meanLatencies.upperBound == .zero
        let arrivesUnseen = pane.hasFastLinks && hasNoLatency
        return !arrivesUnseen
    }

    // MARK: Marks

    /// Empty if there are no marks to explain.
    private var markWordings: [StyledText] {
        guard pane.marksAllMessages, isTrafficExpected else { return [] }
        let wordings = sizeWordings
        guard pane.focus == nil || pane.hasRealNodes, hasManyControlMessages else {
            return wordings
        }

        let control = StyledText.sign(MessageMark.control.glyph(in: signs), .label)
        let meanings =
            pane.hasRealNodes ? [" no values"] : [" control, without values", " control"]
        let entries = meanings.map { control + .label($0) }
        return wordings.each(followedBy: entries) + wordings
    }

    /// True if more than a tenth of the messages only steer the protocol. The empty batches of
    /// real nodes count too, because they have the same mark.
    private var hasManyControlMessages: Bool {
        // Plain forwarding has no such messages except those of anti-entropy, with their own sign.
        guard
            pane.hasRealNodes
                || !pane.snapshot.scenario.broadcastProtocol.rule.forwardsWithoutRetries
        else { return false }
        let outcomes = pane.snapshot.statistics.traffic.outcomes
        let count = outcomes[.control] + (pane.hasRealNodes ? outcomes[.empty] : 0)
        return 10 * count > outcomes.total
    }

    private var sizeWordings: [StyledText] {
        let dot = StyledText.sign(MessageMark(valueCount: 1).glyph(in: signs), pane.markStyle)

        // Real nodes, protocol files and rounds of gossip may send batches without saying so.
        let maySendSeveral =
            pane.snapshot.sendsBatches || pane.hasRealNodes || pane.snapshot.runsProtocolFile
            || pane.snapshot.statistics.valueCost?.hasNotableBatches == true
        if !maySendSeveral {
            let meanings =
                pane.focus == nil
                ? [" a message with one value", " message"] : [" other value", " other"]
            return meanings.map { dot + .label($0) }
        }

        let wide = MessageMark.scale(in: signs, style: pane.markStyle, gap: "  ")
        let narrow = MessageMark.scale(in: signs, style: pane.markStyle, gap: " ")
        let largest = StyledText.sign(
            MessageMark(valueCount: .max).glyph(in: signs), pane.markStyle)
        var wordings: [StyledText] = [
            .label("a message carries ") + wide + .label(" values"),
            .label("message: ") + narrow + .label(" values"),
            narrow + .label(" values"),
            dot + largest + .label(" messages"),
        ]

        let hasHeadings = pane.snapshot.showsLinks && pane.snapshot.topology.isUndirected
        if hasHeadings {
            let heading = StyledText.sign(signs.smallRightArrow, .label) + .label(" direction")
            wordings.insert(.joining([wordings[0], heading]), at: 0)
        }
        if pane.snapshot.scenario.broadcastProtocol.batching.sendsEmpty {
            let empty = StyledText.sign(MessageMark.emptyBatch.glyph(in: signs), .label)
            wordings = wordings.each(followedBy: [empty + .label(" empty")])
            let withZero = empty + .label(" 0 ") + narrow + .label(" values")
            wordings.insert(withZero, at: wordings.count - 1)
        }

        // Without a value in focus, the caption explains the gauge.
        guard pane.focus != nil, hasGauges else { return wordings }
        return wordings.each(followedBy: [MessageMark.gaugeSample + .label(" queued")]) + wordings
    }

    /// True while clients send or values spread, even if no message is in flight at this moment.
    private var isTrafficExpected: Bool {
        let areClientsSending =
            pane.snapshot.scenario.workload.rate > 0 && pane.snapshot.phase == .operating
        return areClientsSending || !pane.snapshot.valueStates.incomplete.isEmpty
            || pane.snapshot.messages.contains { $0.content.kind == .dissemination }
    }

    private var hasGauges: Bool {
        !pane.snapshot.queuedValueCounts.isEmpty && layout.nodeSize != .dot
    }
}
