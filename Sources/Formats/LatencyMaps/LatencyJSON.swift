import JSON

/// Latencies in JSON, converted to a table with two groups and a latency per row.
///
/// cloudping.co publishes the first form, and used to publish the second:
///
///     {"data": {"fra": {"fra": 1.2, "iad": 45}, "iad": {"fra": 45, "iad": 0.9}}}
///     [{"region": "fra", "averages": [{"regionTo": "iad", "average": 45}]}]
///     [{"from": "fra", "to": "iad", "ms": 45}]
enum LatencyJSON {
    private typealias Row = [(key: String, text: String)]

    /// Returns the lines for `text`; nil if it does not begin like JSON.
    ///
    /// Throws if it cannot be read, or has no latencies.
    static func csvLines(from text: String) throws -> [String]? {
        let first = text.unicodeScalars.first { !$0.properties.isWhitespace }
        guard first == "{" || first == "[" else { return nil }
        let rows = rows(in: try JSONValue(parsing: Array(text.utf8)[...]))
        guard let head = rows.first, head.count > 2 else {
            throw LatencyMapError(
                "this JSON has no latencies between groups, such as {\"eu\": {\"us\": 80}}")
        }
        let keys = head.map(\.key)
        let cells = rows.map { row in
            keys.map { key in row.first { $0.key == key }?.text ?? "" }
        }
        return ([keys] + cells).map(\.csvRow)
    }

    private static func rows(in value: JSONValue) -> [Row] {
        switch value {
        case .array(let elements): elements.flatMap(records)
        case .object(let object):
            // The latencies may be nested next to metadata.
            matrix(object) ?? object.members.lazy.map { rows(in: $0.value) }.first { !$0.isEmpty }
                ?? []
        default: []
        }
    }

    /// Returns the rows of an object that has an object per sender; nil for any other shape.
    private static func matrix(_ object: JSONObject) -> [Row]? {
        var rows: [Row] = []
        for sender in object.members {
            guard case .object(let latencies) = sender.value else { return nil }
            for receiver in latencies.members {
                if case .string = receiver.value { return nil }
                guard let text = text(of: receiver.value) else { return nil }
                rows.append([("from", sender.key), ("to", receiver.key), ("ms", text)])
            }
        }
        return rows.isEmpty ? nil : rows
    }

    /// Returns the rows of an object with a latency, or with a list of them.
    private static func records(of value: JSONValue) -> [Row] {
        guard case .object(let object) = value else { return [] }
        let own = object.members.compactMap { member in
            text(of: member.value).map { (key: member.key, text: $0) }
        }
        let lists = object.members.compactMap { member -> [JSONValue]? in
            if case .array(let elements) = member.value { elements } else { nil }
        }
        return lists.isEmpty ? [own] : lists.joined().flatMap(records).map { own + $0 }
    }

    /// Returns the text or the number; nil for other values.
    private static func text(of value: JSONValue) -> String? {
        switch value {
        case .string(let text): text
        case .number(let number): number.text
        case .null: ""
        default: nil
        }
    }
}
