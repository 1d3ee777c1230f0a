import Engine
import Text

/// The line of a report that divides the traffic by kind of message, in messages and bytes:
///
///     by kind      push 29,400 (3.76 GB), graft 7,812 (703 kB)
///
/// A `Fact` is such a line: a name, and the text beside it. `push` messages spread new values; the
/// other kinds depend on the protocol.
extension Fact {
    /// Creates the fact for a run; nil if nothing was sent.
    init?(kindsOf traffic: TrafficCounts, in scenario: Scenario) {
        self.init("by kind", kindsOfRuns: [traffic.byKind], in: scenario)
    }

    /// Creates the fact with the means over several runs; nil if nothing was sent.
    init?(_ name: String, kindsOf outcomes: [RunOutcome], in scenario: Scenario) {
        self.init(name, kindsOfRuns: outcomes.map(\.trafficByKind), in: scenario)
    }

    private init?(_ name: String, kindsOfRuns runs: [[KindCounts.Entry]], in scenario: Scenario) {
        // An entry has the counts of one kind in one run. The protocol's rule may have its own name
        // for a kind.
        let rule = scenario.broadcastProtocol.rule
        let entries = runs.joined().map { $0.displayed(under: rule) }
        let kinds = entries.grouped(by: \.kind).map { kind, entriesOfKind in
            MeanTraffic(kind: kind, entries: entriesOfKind, runCount: runs.count)
        }
        guard !kinds.isEmpty else { return nil }

        let texts = kinds.sorted { $0.sortKey < $1.sortKey }.map(\.text)
        self.init(name, texts.joined(separator: ", ") + Self.meanRemark(runCount: runs.count))
    }
}

/// The traffic of one kind of message, as a mean over runs.
private struct MeanTraffic {
    let kind: String
    let messageCount: Double
    let byteCount: Double

    init(kind: String, entries: [KindCounts.Entry], runCount: Int) {
        self.kind = kind
        messageCount = Double(entries.map(\.messageCount).reduce(0, +)) / Double(runCount)
        byteCount = Double(entries.map(\.byteCount).reduce(0, +)) / Double(runCount)
    }

    /// A key that puts `push` first, and the other kinds in alphabetical order.
    var sortKey: String { kind == KindCounts.push ? "" : kind }

    /// The kind and its traffic: `graft 7,812 (703 kB)`. A mean count that rounds to 0 is `<1`.
    var text: String {
        let decimalCount = 0
        return "\(kind) \(messageCount.fixedOrLessThan(decimalCount)) (\(byteCount.byteText))"
            .nonBreaking
    }
}
