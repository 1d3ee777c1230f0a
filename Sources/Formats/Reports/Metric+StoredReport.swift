package import Engine
package import JSON

extension Metric {
    /// The metric's name in JSON and CSV, which is its `jsonPath` without `net`, joined by dots:
    /// `servers.msgs-per-op`.
    package var exportKey: String { jsonPath.drop { $0 == "net" }.joined(separator: ".") }

    /// Returns the value in the JSON `report` on a run; nil if the report neither has nor implies
    /// one, or if the number is negative or absurdly large.
    package func value(inReport report: JSONValue) -> Double? {
        guard case .number(let number) = report.value(at: jsonPath) else {
            return impliedValue(inReport: report)
        }

        let possibleValues = 0...1e15
        guard let value = Double(number.text), possibleValues.contains(value) else { return nil }
        return value
    }

    /// Returns true if `report` has a null at the metric's path, or at a prefix of it.
    package func isNull(inReport report: JSONValue) -> Bool {
        jsonPath.indices.contains { lastIndex in
            let prefix = Array(jsonPath[...lastIndex])
            return report.value(at: prefix) == .null
        }
    }

    /// Returns the value that `report` implies by having no number for the metric; nil if it
    /// implies none.
    private func impliedValue(inReport report: JSONValue) -> Double? {
        // A report counts the nodes that are down only if there are any.
        if self == .down { return 0 }

        // Under `kindsPath` (`net.servers.by-kind`), a report lists only the kinds of messages that
        // were sent. A report without that object says nothing about any kind.
        let isAboutKind = jsonPath.starts(with: Self.kindsPath)
        if isAboutKind, case .object? = report.value(at: Self.kindsPath) { return 0 }

        // A metric such as `propagation.until-90-percent-of-nodes.time` is null if a broadcast
        // never reaches that many nodes.
        let isUntilNodesHaveValue = jsonPath.count > 1 && jsonPath[1].hasPrefix("until-")
        if isUntilNodesHaveValue && isNull(inReport: report) { return .infinity }

        return nil
    }
}
