import Engine
import Text

/// The table that splits each hop of a path into its parts.
extension Explanation {
    /// Returns the time of a path with its largest part: `705 ms, 49 % of it in queues`.
    static func summary(of sum: HopTimes) -> String {
        guard sum.total > .zero, let largest = sum.parts.max(by: { $0.span < $1.span }) else {
            return sum.total.adaptiveUnitText
        }
        let place =
            switch largest.part {
            case .validation: "in validation"
            case .waiting: "waiting to be sent"
            case .queue: "in the senders' queues"
            case .upload: "in uploads"
            case .flight: "in flight"
            case .pause: "waiting for paused nodes"
            }
        let percent = (100 * largest.span.inSeconds / sum.total.inSeconds).fixed(0)
        return "\(sum.total.adaptiveUnitText), \(percent)\(Fact.nonBreakingSpace)% of it \(place)"
    }

    /// Returns a heading, a row for each of `hops` with the causes of its delays, and a row with
    /// the `sum` over the whole path.
    func hopTableFacts(of hops: [Hop], sum: HopTimes) -> [Fact] {
        let parts = HopTimes.Part.allCases.filter {
            $0 != .waiting && $0 != .pause || sum[$0] > .zero
        }
        let digits = sum.total < .seconds(10) ? 1 : 0
        let cells = { (times: HopTimes) in
            (parts.map { times[$0] } + [times.total]).map { $0.inMilliseconds.fixed(digits) }
        }
        let rows =
            [parts.map(\.rawValue) + ["total"]] + hops.map { cells($0.times) } + [cells(sum)]
        let widths = rows[0].indices.map { column in rows.map { $0[column].count }.max() ?? 0 }
        let links = hops.map { scenario.overlay.nodeNames.naming($0.carrier.linkText) }
        let nameWidth = links.reduce(Fact.nameWidth) { max($0, $1.displayWidth) }
        // Returns a row, which is one word, so that it is never wrapped.
        func text(ofRow index: Int, after name: String) -> String {
            let indent = "".padded(to: nameWidth - max(Fact.nameWidth, name.displayWidth))
            let line = zip(rows[index], widths).map { $0.rightAligned(to: $1) }
            return (indent + line.joined(separator: "  ")).nonBreaking
        }
        var facts = [Fact("in ms", text(ofRow: 0, after: ""))]
        for (index, hop) in hops.enumerated() {
            let row = text(ofRow: index + 1, after: links[index])
            let causes = causes(of: hop).joined(separator: "; ")
            let fits =
                max(Fact.nameWidth, links[index].displayWidth) + row.count + causes.count + 3 <= 80
            if causes.isEmpty {
                facts.append(Fact(hop.carrier.linkText, row))
            } else if fits {
                facts.append(Fact(hop.carrier.linkText, "\(row)\(Fact.nonBreakingSpace) \(causes)"))
            } else {
                facts += [Fact(hop.carrier.linkText, row), Fact("", causes)]
            }
        }
        facts.append(Fact("sum", text(ofRow: rows.count - 1, after: "")))
        guard hops.contains(where: { !$0.isRepair && $0.times[.waiting] > .zero }),
            let awaitedEventName
        else { return facts }
        return facts + [Fact("waiting", "for the sender's next \(awaitedEventName)")]
    }

    private func causes(of hop: Hop) -> [String] {
        let exchange = exchangeName(of: hop.carrier).map { "by \($0)" }
        let receiver = hop.end.node
        let outages =
            hop.times[.waiting] > .zero && hop.latencyBeforePause == nil
            ? outagesText(of: receiver, from: hop.senderLearnedAt, to: hop.carrier.sentAt) : nil
        return [exchange, outages, queueCause(of: hop)].compactMap(\.self) + delayNotes(on: hop)
    }

    /// The event for which a node keeps a new value; nil if it has no schedule.
    var awaitedEventName: String? {
        let spreading = scenario.broadcastProtocol
        if spreading.rule.roundInterval != nil { return "round" }
        return spreading.batching == .eager ? nil : "batch"
    }

    /// Returns the messages that were ahead in the sender's queue; nil if they hardly delayed the
    /// hop. Other messages than copies of the value count only if their size matters.
    private func queueCause(of hop: Hop) -> String? {
        guard hop.times[.queue] * 100 > hop.totalTime else { return nil }
        let ahead = hop.carrier.departure.queueAhead
        let counts = [
            ahead.copyCount > 0 ? ahead.copyCount.groupedWithNoun("copy", plural: "copies") : nil,
            10 * ahead.otherBytes > ahead.copyBytes
                ? ahead.otherCount.groupedWithNoun("other message") : nil,
        ].compactMap(\.self)
        return counts.isEmpty ? nil : "behind \(counts.joined(separator: " and "))"
    }
}
