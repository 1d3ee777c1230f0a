import Engine
import Testing

@Suite struct MetricGuideTests {
    @Test func namesAreUnique() {
        #expect(Set(Metric.all.map(\.name)).count == Metric.all.count)
    }

    /// Neighbours with the same definition share a row.
    @Test func theGuideHasTheTableOfMetrics() throws {
        var rows: [(names: [String], definition: String)] = []
        for metric in Metric.all {
            if rows.last?.definition != metric.definition { rows.append(([], metric.definition)) }
            rows[rows.count - 1].names.append("`\(metric.name)`")
        }
        let expected = rows.map { "| \($0.names.joined(separator: ", ")) | \($0.definition) |" }
        let found = try SourceFile.read("docs/guides/metrics.md").text.split(separator: "\n")
            .filter { $0.hasPrefix("| `") }.map(String.init)
        #expect(found == expected, "the rows must be:\n\(expected.joined(separator: "\n"))")
    }
}
