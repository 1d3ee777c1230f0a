import Engine
import Text

/// The diagram as text for Mermaid, a tool that draws diagrams in Markdown:
///
/// ```
/// sequenceDiagram
///     title Messages
///     participant p0 as n0
///     participant p1 as n1
///     p0->>p1: 0.100 s {3}
/// ```
extension SequenceDiagram {
    /// The length of the longest text that Mermaid draws by default, in UTF-16 code units.
    package static let maxMermaidLength = 50_000

    /// The diagram in Mermaid's language. Participants have generated IDs, so that any name works.
    package var mermaid: String {
        let columns = columns
        var lines = ["title \(title.escapedForMermaid)"]
        lines += participants.enumerated().map {
            "participant p\($0) as \(name(of: $1).escapedForMermaid)"
        }
        if let omission, !participants.isEmpty {
            let span = participants.count > 1 ? "p0,p\(participants.count - 1)" : "p0"
            lines.append("Note over \(span): \(omission.escapedForMermaid)")
        }

        for record in records {
            // `--` is a dotted line. The heads are `)` open, `x` a cross, and `>>` filled.
            let arrow =
                switch record.fate {
                case .inFlight: "--)"
                case .dropped, .timedOut: "-x"
                case .delivered: record.outcome == .redundant ? "-->>" : "->>"
                }
            let from = columns[record.sender] ?? 0
            let to = columns[record.receiver] ?? 0
            let text = "\(record.sentAt.timestamp) s \(record.caption(within: 40))"
            lines.append("p\(from)\(arrow)p\(to): \(text.escapedForMermaid)")
        }
        return (["sequenceDiagram"] + lines.map { "    \($0)" }).joined(separator: "\n")
    }

    /// Returns the diagram with as many of its oldest or newest messages as Mermaid draws, and
    /// with a sentence about the others.
    package func fittingMermaid(keepsNewest: Bool) -> SequenceDiagram {
        // The length must be below the limit, to leave room for the line break that ends a file.
        let fits = { (diagram: SequenceDiagram) in
            diagram.mermaid.utf16.count < Self.maxMermaidLength
        }
        guard !fits(self) else { return self }

        let part = { (count: Int) in
            let kept = keepsNewest ? records.suffix(count) : records.prefix(count)
            var part = SequenceDiagram(title: title, Array(kept), names: names)
            part.omission =
                "\(part.extent). The others are left out, because Mermaid draws at most "
                + "\(Self.maxMermaidLength.grouped) characters."
            return part
        }

        // Binary search for the largest number of messages that fit.
        var fitting = 1
        var tooMany = records.count
        while tooMany - fitting > 1 {
            let middle = (fitting + tooMany) / 2
            if fits(part(middle)) { fitting = middle } else { tooMany = middle }
        }
        return part(fitting)
    }
}

extension String {
    /// The text with entity codes for all characters that could be Mermaid's syntax, or HTML. It is
    /// cut after 500 characters, so that a single message always fits.
    fileprivate var escapedForMermaid: String {
        String(unicodeScalars.prefix(500)).escaping { scalar in
            if scalar.value < 0x20 { return " " }
            let isPlain =
                scalar.properties.isAlphabetic || ("0"..."9").contains(scalar)
                || " .,_-(){}…".unicodeScalars.contains(scalar)
            return isPlain ? nil : "#\(scalar.value);"
        }
    }
}
