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

    /// Creates the fact with the means over several runs; nil if nothing was sent. Outcomes do not
    /// keep the verbs of a protocol file, which are `other`.
    init?(_ name: String, kindsOf outcomes: [RunOutcome]) {
        let mean = { (metric: Metric) in outcomes.mean(of: metric).mean ?? 0 }
        let rows = Metric.all.filter { $0.path.starts(with: Metric.kindsPath) }
        let kinds = rows.grouped { $0.path[Metric.kindsPath.count] }.map { name, metrics -> Kind in
            let value = { (unit: MetricUnit) in metrics.first { $0.unit == unit }.map(mean) ?? 0 }
            return (name, value(.count), value(.bytes))
        }
        let other = kinds.reduce(("other", mean(.messages), mean(.bytes)) as Kind) {
            ($0.name, $0.messages - $1.messages, $0.bytes - $1.bytes)
        }
        let sorted = kinds.prefix(1) + kinds.dropFirst().sorted { $0.name < $1.name }
        self.init(name, kinds: (sorted + [other]).filter { $0.messages > 1e-3 })
    }

    private init?(_ name: String, kinds: [Kind]) {
        guard !kinds.isEmpty else { return nil }
        let texts = kinds.map { kind in
            let count = kind.messages < 0.5 ? "<1" : kind.messages.whole
            return "\(kind.name) \(count) (\(kind.bytes.byteText))".unbroken
        }
        self.init(name, texts.joined(separator: ", "))
    }
}
