/// A metric that only one protocol has.
package struct ProtocolMetric: Hashable, Sendable {
    /// The name in goals, lessons and reports. It differs from the names of all other metrics.
    package let name: String
    package let unit: MetricUnit
    /// The meaning, in one sentence.
    package let definition: String

    package init(_ name: String, _ unit: MetricUnit, _ definition: String) {
        self.name = name
        self.unit = unit
        self.definition = definition
    }
}

/// The metrics of protocol files.
///
/// A recorded number called `estimate` has metrics such as `estimate.mean`, and the mark `L` has
/// the metric `mark.L`. The dot in their names tells these metrics from all others.
extension ProtocolMetric {
    private static let markPrefix = "mark."

    /// Returns the count, mean, variance, minimum and maximum of a number that nodes record.
    package static func statistics(of record: String) -> [ProtocolMetric] {
        ["count", "mean", "variance", "min", "max"].map {
            ProtocolMetric(
                "\(record).\($0)", .real, "The \($0) of a recorded number over the live nodes.")
        }
    }

    static func nodes(marked symbol: Unicode.Scalar) -> ProtocolMetric {
        ProtocolMetric(markPrefix + String(symbol), .real, "The live nodes with a mark.")
    }

    /// Creates the metric with a name such as `estimate.mean` or `mark.L`; nil for any other name.
    package init?(ofFile name: String) {
        // Build the metrics that the name could stand for, and see if one of them has that name.
        let record = String(name.prefix { $0 != "." })
        let lastCharacter = name.unicodeScalars.suffix(1)
        let candidates = Self.statistics(of: record) + lastCharacter.map(Self.nodes(marked:))
        guard let metric = candidates.first(where: { $0.name == name }) else { return nil }
        self = metric
    }

    /// Returns true if the metric called `name` is the number of nodes with a mark: `mark.` and
    /// one more character.
    package static func countsMarks(_ name: String) -> Bool { name.dropLast() == markPrefix }
}

/// The values of a protocol's own metrics at one instant.
package struct ProtocolMetricValues: Hashable, Sendable, ExpressibleByDictionaryLiteral {
    package struct Entry: Hashable, Sendable {
        package let metric: ProtocolMetric
        /// Nil if there is nothing to measure.
        package let value: Double?
    }

    /// The values, in the order in which the protocol gave them.
    package var entries: [Entry]

    package init(dictionaryLiteral values: (ProtocolMetric, Double?)...) { self.init(values) }

    package init(_ values: [(ProtocolMetric, Double?)]) {
        entries = values.map { Entry(metric: $0, value: $1) }
    }

    /// The value of the metric called `name`; nil if the protocol has no such metric, or if there
    /// is nothing to measure. A mark that no node has counts as 0.
    package subscript(name: String) -> Double? {
        let entry = entries.first { $0.metric.name == name }
        if let value = entry?.value { return value }
        return ProtocolMetric.countsMarks(name) ? 0 : nil
    }
}
