import JSON

/// Latencies in JSON, converted to CSV so that the reader of tables can read them. Each row has two
/// groups, such as `fra` and `iad`, and the latency between them.
///
/// There are three forms. cloudping.co publishes the first, and used to publish the second:
///
///     {"data": {"fra": {"fra": 1.2, "iad": 45}, "iad": {"fra": 45, "iad": 0.9}}}
///     [{"region": "fra", "averages": [{"regionTo": "iad", "average": 45}]}]
///     [{"from": "fra", "to": "iad", "ms": 45}]
///
/// The last form becomes the lines `from,to,ms` and `fra,iad,45`.
enum LatencyJSON {
    private struct Cell {
        let heading: String
        let text: String
    }

    private typealias Row = [Cell]

    /// Returns the lines for `text`, the header first; nil if it does not begin like JSON.
    ///
    /// Throws if it cannot be read, or has no latencies.
    static func csvLines(from text: String) throws -> [String]? {
        let opening = text.unicodeScalars.first { !$0.properties.isWhitespace }
        guard opening == "{" || opening == "[" else { return nil }

        let document = try JSONValue(parsing: Array(text.utf8)[...])
        try checkIsNoReport(document)

        // The first row determines the columns: at least two groups and a latency.
        let rows = rows(in: document)
        guard let firstRow = rows.first, firstRow.count >= 3 else {
            throw LatencyMapError(
                "this JSON has no latencies between groups, such as {\"eu\": {\"us\": 80}}")
        }
        let headings = firstRow.map(\.heading)

        // Each row is written in the columns of the first. A cell that it lacks stays empty.
        var lines = [headings.csvRow]
        for row in rows {
            let texts = headings.map { heading in row.first { $0.heading == heading }?.text ?? "" }
            lines.append(texts.csvRow)
        }
        return lines + comments(around: document)
    }

    /// Throws for the report of a run or a test, whose counts of messages would pass for a matrix.
    private static func checkIsNoReport(_ document: JSONValue) throws {
        let isStoredRun =
            document.value(at: "version") != nil && document.value(at: "scenario") != nil
        guard isStoredRun || document.value(at: "valid?") != nil else { return }
        throw LatencyMapError(
            "it has the results of a run, not latencies between groups, such as "
                + "{\"eu\": {\"us\": 80}}")
    }

    /// Returns the keys and texts around the latencies as comments, since they may name a unit:
    /// `# rtt_us` for `{"rtt_us": {"fra": {"iad": 45000}}}`.
    private static func comments(around document: JSONValue) -> [String] {
        guard case .object(let object) = document, rows(ofMatrix: object) == nil else { return [] }
        return object.members.map { member in
            "# \(member.key) \(cellText(of: member.value) ?? "")".withSingleSpaces
        }
    }

    /// Returns the rows of a matrix or of an array of records; none for any other shape.
    private static func rows(in value: JSONValue) -> [Row] {
        if case .array(let records) = value { return records.flatMap(rows(ofRecord:)) }
        guard case .object(let object) = value else { return [] }
        if let matrixRows = rows(ofMatrix: object) { return matrixRows }

        // The latencies may be nested next to metadata: `{"metadata": …, "data": …}`.
        for member in object.members {
            let nestedRows = rows(in: member.value)
            if !nestedRows.isEmpty { return nestedRows }
        }
        return []
    }

    /// Returns the rows of an object that has an object per sender; nil for any other shape.
    ///
    ///     {"fra": {"fra": 1.2, "iad": 45}, "iad": {"fra": null, "iad": 0.9}}
    private static func rows(ofMatrix object: JSONObject) -> [Row]? {
        var rows: [Row] = []
        for sender in object.members {
            guard case .object(let latencies) = sender.value else { return nil }

            for receiver in latencies.members {
                // A matrix contains only numbers and nulls.
                if case .string = receiver.value { return nil }
                guard let latency = cellText(of: receiver.value) else { return nil }

                rows.append([
                    Cell(heading: "from", text: sender.key),
                    Cell(heading: "to", text: receiver.key),
                    Cell(heading: "latency", text: latency),
                ])
            }
        }
        return rows.isEmpty ? nil : rows
    }

    /// Returns the row of an object with a latency. If the object has lists of records instead,
    /// returns their rows, each preceded by the object's own cells.
    ///
    ///     {"from": "fra", "to": "iad", "ms": 45}
    ///     {"region": "fra", "averages": [{"regionTo": "iad", "average": 45}]}
    private static func rows(ofRecord record: JSONValue) -> [Row] {
        guard case .object(let object) = record else { return [] }

        var ownCells: [Cell] = []
        var lists: [[JSONValue]] = []
        for member in object.members {
            if case .array(let elements) = member.value {
                lists.append(elements)
            } else if let text = cellText(of: member.value) {
                ownCells.append(Cell(heading: member.key, text: text))
            }
        }
        guard !lists.isEmpty else { return [ownCells] }

        let nestedRows = lists.joined().flatMap(rows(ofRecord:))
        return nestedRows.map { ownCells + $0 }
    }

    /// Returns the text of a string or a number, an empty text for null, and nil for other values.
    private static func cellText(of value: JSONValue) -> String? {
        switch value {
        case .string(let text): text
        case .number(let number): number.text
        case .null: ""
        default: nil
        }
    }
}
