import Engine
import Text

/// The traffic by kind of message: `push 29,400 (3.76 GB), graft 7,812 (703 kB)`.
extension Fact {
    private typealias Kind = (name: String, messages: Double, bytes: Double)

    /// Creates the fact for a run; nil if nothing was sent.
    init?(kindsOf traffic: TrafficCounts, in scenario: Scenario) {
        self.init("by kind", kindsOfRuns: [traffic.byKind], in: scenario)
    }

    /// Creates the fact with the means over several runs; nil if nothing was sent.
    init?(_ name: String, kindsOf outcomes: [RunOutcome], in scenario: Scenario) {
        self.init(name, kindsOfRuns: outcomes.map(\.trafficByKind), in: scenario)
    }

    private init?(_ name: String, kindsOfRuns runs: [[KindCounts.Entry]], in scenario: Scenario) {
        let all = runs.joined().map { $0.displayed(under: scenario.broadcastProtocol.rule) }
        let kinds = all.grouped(by: \.kind).map { name, entries -> Kind in
            let mean = { (counts: [Int]) in Double(counts.reduce(0, +)) / Double(runs.count) }
            return (name, mean(entries.map(\.messageCount)), mean(entries.map(\.byteCount)))
        }
        guard !kinds.isEmpty else { return nil }

        let rank = { (kind: Kind) in kind.name == KindCounts.push ? "" : kind.name }
        let texts = kinds.sorted { rank($0) < rank($1) }.map { kind in
            "\(kind.name) \(kind.messages.fixedOrBound(0)) (\(kind.bytes.byteText))".nonBreaking
        }
        self.init(name, texts.joined(separator: ", ") + Self.meanRemark(runCount: runs.count))
    }
}
