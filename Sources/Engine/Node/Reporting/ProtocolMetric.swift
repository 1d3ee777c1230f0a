/// A metric that only one protocol has.
package struct ProtocolMetric: Hashable, Sendable {
    /// The name in goals, lessons and reports. It differs from the names of all other metrics.
    package let name: String
    package let unit: MetricUnit
    /// The meaning, in one sentence.
    package let definition: String

    package init(_ name: String, _ unit: MetricUnit, _ definition: String) {
        (self.name, self.unit, self.definition) = (name, unit, definition)
    }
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

    package init(dictionaryLiteral values: (ProtocolMetric, Double?)...) {
        entries = values.map { Entry(metric: $0, value: $1) }
    }

    /// The value of the metric called `name`; nil if the protocol has no such metric, or if there
    /// is nothing to measure.
    package subscript(name: String) -> Double? { entries.first { $0.metric.name == name }?.value }
}
