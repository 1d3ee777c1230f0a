import Engine
import Text

/// The traffic by kind of message: `push 29,400 (3.76 GB), graft 7,812 (703 kB)`.
extension Fact {
    private typealias Kind = (name: String, messages: Double, bytes: Double)

    /// Creates the fact for a run; nil if nothing was sent.
    init?(kindsOf traffic: TrafficCounts) {
        self.init(
            "by kind",
            kinds: traffic.byKind.map { ($0.kind, Double($0.messageCount), Double($0.byteCount)) })
    }

    /// Creates the fact with the means over several runs; nil if nothing was sent.
    init?(_ name: String, kindsOf outcomes: [RunOutcome]) {
        let kinds = outcomes.flatMap(\.kinds).grouped(by: \.kind).map { name, entries -> Kind in
            let mean = { (counts: [Int]) in Double(counts.reduce(0, +)) / Double(outcomes.count) }
            return (name, mean(entries.map(\.messageCount)), mean(entries.map(\.byteCount)))
        }
        let rank = { (kind: Kind) in kind.name == KindCounts.push ? "" : kind.name }
        self.init(name, kinds: kinds.sorted { rank($0) < rank($1) }, runCount: outcomes.count)
    }

    private init?(_ name: String, kinds: [Kind], runCount: Int = 1) {
        guard !kinds.isEmpty else { return nil }
        let texts = kinds.map { kind in
            let count = kind.messages < 0.5 ? "<1" : kind.messages.whole
            return "\(kind.name) \(count) (\(kind.bytes.byteText))".unbroken
        }
        self.init(name, texts.joined(separator: ", ") + Self.meanRemark(runCount: runCount))
    }
}
