import Engine
import Text

/// The text around the picture: the title, the legend, and the captions for special cases.
extension ClusterPane {
    // MARK: Title

    package var title: String { title(within: .max) }

    /// Returns the best title that fits into `columns`, or else the briefest.
    package func title(within columns: Int) -> String { MapTitle(pane: self).text(within: columns) }

    /// The cluster in one line, for screens without room for a picture.
    package var summary: String { MapTitle(pane: self).summary }

    /// The size of the cluster: `25 nodes, 40 links`.
    package var sizePhrase: String { MapTitle(pane: self).sizePhrase }

    // MARK: Legend

    /// Returns the full legend of a picture in `area`, at most `columns` wide.
    package func legendWithSymbols(ofPictureIn area: Rect, within columns: Int) -> StyledText {
        legend(ofPictureIn: area).full(within: columns)
    }

    /// Returns the brief legend of a picture in `area`, for the maps of a race.
    package func briefLegend(ofPictureIn area: Rect, within columns: Int) -> StyledText {
        legend(ofPictureIn: area).brief(within: columns)
    }

    /// Returns only the legend's entry for redundant copies, which may be empty.
    package func legendOfRedundantCopies(ofPictureIn area: Rect, within columns: Int) -> StyledText
    {
        legend(ofPictureIn: area).entryOfRedundantCopies(within: columns)
    }

    private func legend(ofPictureIn area: Rect) -> MapLegend {
        MapLegend(pane: self, layout: layoutWithoutAnimation(in: area))
    }

    // MARK: The caption under load

    /// Returns the caption under load; nil if the picture is about something else, or if
    /// `ClusterCaption` has more to say.
    package func loadCaption(within columns: Int) -> StyledText? {
        guard isAboutMessages, snapshot.valueCount > 0 else { return nil }
        return loadCaptions.first { $0.columns <= columns }
    }

    private var loadCaptions: [StyledText] {
        if let selectedNode, !snapshot.showsLinksOfOneNodeOnly { return figures(of: selectedNode) }

        let hasWarning = !snapshot.outdatedNodes.isEmpty || snapshot.declaredDeadCount > 0
        guard !hasWarning, snapshot.liveCount > 0, snapshot.phase == .operating else { return [] }

        if forwardsValuesSingly {
            return [
                .label("No batches: values start at any node, and are forwarded at once."),
                .label("No batches: values are forwarded at once."), .label("No batches."),
            ]
        }

        let broadcastProtocol = snapshot.scenario.broadcastProtocol
        guard let interval = broadcastProtocol.batching.interval,
            !snapshot.queuedValueCounts.isEmpty
        else { return [] }
        let every = "\(broadcastProtocol.hasPoissonBatches ? "about " : "")every \(interval.spaced)"
        return [
            " a node collects values, and sends them as a batch \(every)",
            " values wait, and leave as a batch \(every)",
            " a batch fills, and leaves \(every)", " a batch leaves \(every)", " next batch",
        ].map { MessageMark.gaugeSample + .label($0) }
    }

    /// Returns the wordings of the sentence with a node's numbers.
    private func figures(of node: NodeID) -> [StyledText] {
        guard snapshot.nodeStates.indices.contains(node.index) else { return [] }
        let name = StyledText.metric(snapshot.label(of: node))
        guard snapshot.nodeStates[node.index] != .down else { return [name + .label(" is down.")] }

        let total = snapshot.valueStates.acceptedCount
        let heldCount = total - snapshot.valueStates.values(missingAt: node).count
        let share = name + .label(" has ") + .metric("\(heldCount.grouped) of \(total.grouped)")
        guard node.index < snapshot.queuedValueCounts.count else {
            return [share + .label(" values.")]
        }

        let queued = StyledText.metric(snapshot.queuedValueCounts[node.index].grouped)
        return [
            share + .label(" values, with ") + queued + .label(" queued for its next batch."),
            share + .label(" values, ") + queued + .label(" queued."),
            share + .label(" values."),
        ]
    }

    /// True if each message is known to carry a single value.
    private var forwardsValuesSingly: Bool {
        snapshot.scenario.broadcastProtocol.rule.floods && !snapshot.sendsBatches && !hasRealNodes
    }

    // MARK: The captions of protocols and repairs

    /// Returns the protocol's own sentence for the row below the picture: the caption of its
    /// `colorMarking`, or its headline. Nil if it has none, and empty if no version of the sentence
    /// fits into `columns`.
    ///
    /// - Parameter prefersHeadline: True to use the headline, if there is one for the map, in place
    ///   of the marking's caption. Pass true if no other pane on the screen shows the headline.
    package func protocolCaption(within columns: Int, prefersHeadline: Bool = true) -> StyledText? {
        let marking = colorMarking
        var versions = marking?.caption?.versions ?? []
        var tone = marking?.caption?.tone ?? .neutral

        if prefersHeadline, let headline = headlineForCaption {
            versions = headline.captions
            // A headline has no tone of its own. It borrows the marking's if they are about the
            // same value, or both about the whole cluster.
            if headline.value != marking?.value { tone = .neutral }
        }
        guard !versions.isEmpty else { return nil }

        let style: Style =
            switch tone {
            case .neutral: .plain
            case .success: .pass
            case .warning: .warning
            }
        let longestThatFits = versions.first { $0.displayWidth <= columns } ?? ""
        return StyledText(longestThatFits, style)
    }

    /// The headline, if it is worded as a caption and is about the whole cluster or about the value
    /// that the map has in `focus`; otherwise nil.
    private var headlineForCaption: ProtocolState.Headline? {
        guard let headline = snapshot.protocolState.headline, !headline.captions.isEmpty else {
            return nil
        }
        return headline.value == nil || headline.value == focus?.value ? headline : nil
    }

    /// Returns a sentence about the largest repair whose trail is on the map, in at most `columns`;
    /// nil if there is none, or if the map is about the value that crossed a cut.
    package func repairCaption(within columns: Int) -> StyledText? {
        guard arrivalAcrossCut == nil, let repair = largestRepairTrails.first else { return nil }

        let name = repairName.withCapitalInitial
        let source = snapshot.names[repair.source]
        let receiver = snapshot.names[repair.destination]
        let values = repair.repairedCount.groupedWithNoun("missing value")
        let sentences = [
            "from \(source) has brought \(values) to \(receiver).",
            "brought \(values) to \(receiver).",
        ].map { StyledText(name, .crossing) + .label(" \($0)") }
        return sentences.first { $0.columns <= columns }
    }

    // MARK: Remarks on a finished flood

    /// The wordings of the sentence that counts the marks of redundant copies; empty without such
    /// marks, and while further copies may come.
    package var remarksOnRedundantCopies: [String] {
        guard marksRedundantCopies, hasFloodEnded else { return [] }
        // The number comes last, because the sentence before this one may end in a number.
        let count = redundantCopies.count.grouped
        return ["Redundant copies: \(count).", "Redundant: \(count)."]
    }

    /// The wordings of the sentence that explains why a flood over one-way links has needed fewer
    /// messages than there are links; empty if it has used all. O(n).
    package var remarksOnUnusedLinks: [String] {
        let isPlainFlood = snapshot.scenario.broadcastProtocol.rule.floods && !hasRealNodes
        guard isPlainFlood, !snapshot.topology.isUndirected, hasFloodEnded, let followedValue
        else { return [] }

        let count = followedValue.sources.indices.count { index in
            followedValue.sources[index].map(snapshot.neighbors[index].contains) ?? false
        }
        guard count > 0 else { return [] }
        return [
            "Unused links: \(count.grouped), because no node sends a value back to its sender.",
            "Unused links: \(count.grouped) (back to the sender).",
        ]
    }

    /// True if all nodes have the value in focus, and no message of the flood is still in flight.
    private var hasFloodEnded: Bool {
        guard let focus, focus.holderCount == snapshot.neighbors.count else { return false }
        return !snapshot.messages.contains {
            $0.content.kind == .dissemination && $0.content.carries(focus.value)
        }
    }
}
