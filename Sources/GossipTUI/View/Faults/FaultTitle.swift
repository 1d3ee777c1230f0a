import Drawing
import Engine
import Text

/// The title of the answer to a fault: what has happened, and for how long.
///
///     n3 down for 2.0 s
///     partition healed after 16.0 s
///     n3 restarted; 30 % loss for 9.5 s
struct FaultTitle {
    private let faults: FaultProgress
    @Indirect private var snapshot: ClusterSnapshot
    private let restartsEmpty: Bool

    init(_ faults: FaultProgress, in cluster: ClusterState) {
        self.faults = faults
        snapshot = cluster.snapshot
        restartsEmpty = cluster.forgetsValuesInCrash
    }

    var wordings: [String] {
        // A cut is named during a partition too, because it has begun earlier.
        let active = faults.spans.filter(\.isActive)
        let ended = faults.spans.filter { !$0.isActive }
        guard !active.isEmpty else { return wordings(ofEnded: ended) }

        let present = wordings(ofActive: active)
        guard faults.healing != nil,
            let latest = ended.last(where: { $0.end == faults.episode.changedAt })
        else {
            let stateOfAll = active.map(state).joined(separator: ", ")
            let endedCount = ended.count { span in !active.contains { $0.kind == span.kind } }
            guard endedCount > 0 else { return present }
            let others = "\(endedCount.groupedWithNoun("fault")) ended"
            return [present[0], stateOfAll].map { "\($0); \(others)" } + present
        }
        return present.prefix(2).map { "\(ending(of: latest)); \($0)" } + present
    }

    private func wordings(ofActive spans: [FaultSpan]) -> [String] {
        let timed = spans.map { "\(state(of: $0)) for \(Self.text(of: snapshot.now - $0.start))" }
        let time = Self.text(of: snapshot.now - spans[0].start)
        guard spans.count > 1 else {
            return timed + ["\(spans[0].kind.briefNoun) for \(time)"]
        }

        let bound = spans.allSatisfy { $0.start == spans[0].start } ? "" : "up to "
        return [
            timed.joined(separator: ", "), spans.map(state).joined(separator: ", "),
            "\(spans.count) faults for \(bound)\(time)",
        ]
    }

    /// Returns the wordings for the fault that has ended last, and the number of the others.
    private func wordings(ofEnded spans: [FaultSpan]) -> [String] {
        guard let latest = spans.last(where: { $0.end == faults.episode.changedAt }) else {
            return []
        }

        let length = faults.episode.changedAt - latest.start
        let time = length < .milliseconds(50) ? length.briefText : Self.text(of: length)
        let long = "\(ending(of: latest)) after \(time)"
        guard spans.count > 1 else {
            let shorter = [briefEnding(of: latest), "\(latest.kind.briefNoun) ended"]
            return [long] + shorter.map { "\($0) after \(time)" }
        }

        // The name of one fault alone would blame it for what the others have done.
        let others = (spans.count - 1).groupedWithNoun("other")
        let total = Self.text(of: faults.episode.changedAt - faults.episode.start)
        let all = "\(spans.count) faults ended"
        return ["\(long); \(others) ended too", "\(all) after \(total)", all]
    }

    private static func text(of time: TimeSpan) -> String { "\(time.inSeconds.withOneDecimal) s" }

    /// Returns the words for a fault that lasts: `n3 down`.
    private func state(of span: FaultSpan) -> String {
        switch span.kind {
        case .partition: isCutOneWay ? "cut one way" : "partitioned"
        case .cut: "\(links(of: span)) cut"
        case .crash: "\(snapshot.phrase(for: span.nodes)) down"
        case .pause: "\(snapshot.phrase(for: span.nodes)) paused"
        case .loss: span.lostShare.map { "\($0.percentage) loss" } ?? "message loss"
        case .delay: "slow links"
        case .duplication: "duplication"
        }
    }

    private var isCutOneWay: Bool {
        !snapshot.isPartitioned
            && !snapshot.faults.contains { $0.isCut && $0.links?.isMutual != false }
    }

    /// Returns the words for a fault that has ended: `n3 restarted`.
    private func ending(of span: FaultSpan) -> String {
        switch span.kind {
        case .partition: "partition healed"
        case .cut: "\(links(of: span)) healed"
        case .crash: "\(snapshot.phrase(for: span.nodes)) restarted\(restartsEmpty ? " empty" : "")"
        case .pause: "\(snapshot.phrase(for: span.nodes)) resumed"
        case .loss, .delay, .duplication: "\(state(of: span)) ended"
        }
    }

    private func briefEnding(of span: FaultSpan) -> String {
        switch span.kind {
        case .cut: "\(nameOfLink(of: span) ?? "links") healed"
        case .crash: "\(snapshot.phrase(for: span.nodes)) back\(restartsEmpty ? " empty" : "")"
        default: ending(of: span)
        }
    }

    private func links(of cut: FaultSpan) -> String {
        nameOfLink(of: cut).map { "link \($0)" } ?? "links"
    }

    /// Returns `n0|n1`, or `n0>n1` for one direction; nil if the cut has several links.
    private func nameOfLink(of cut: FaultSpan) -> String? {
        guard cut.nodes.count == 2 else { return nil }
        let ends = Array(cut.senders) + cut.nodes.subtracting(cut.senders)
        return ends.map { snapshot.names[$0] }.joined(separator: cut.senders.count == 1 ? ">" : "|")
    }
}

extension ClusterSnapshot {
    /// Returns the name of one node, the names of two, or else the number of the nodes.
    func phrase(for nodes: NodeSet) -> String {
        guard (1...2).contains(nodes.count) else { return nodes.count.groupedWithNoun("node") }
        return nodes.map { names[$0] }.joined(separator: " and ")
    }
}
