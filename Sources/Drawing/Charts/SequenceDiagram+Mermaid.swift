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
    /// The width to which the label of a message is shortened.
    private static let mermaidLabelColumns = 40

    /// The diagram in Mermaid's language. Participants have generated IDs, so that any name works.
    package var mermaid: String {
        let lifelineIndices = lifelineIndices
        var lines = ["title \(title.escapedForMermaid)"]
        lines += participants.enumerated().map { index, participant in
            "participant p\(index) as \(name(of: participant).escapedForMermaid)"
        }

        if let omissionNote, !participants.isEmpty {
            let span = participants.count > 1 ? "p0,p\(participants.count - 1)" : "p0"
            lines.append("Note over \(span): \(omissionNote.escapedForMermaid)")
        }

        for record in records {
            // Every sender and receiver has a lifeline, so the default 0 is never used.
            let from = lifelineIndices[record.sender] ?? 0
            let to = lifelineIndices[record.receiver] ?? 0
            let arrow = Self.mermaidArrow(for: record)
            let caption = record.caption(within: Self.mermaidLabelColumns)
            let text = "\(record.sentAt.timestamp) s \(caption)"
            lines.append("p\(from)\(arrow)p\(to): \(text.escapedForMermaid)")
        }
        return (["sequenceDiagram"] + lines.map { "    \($0)" }).joined(separator: "\n")
    }

    /// Returns the arrow for a message. `-` is a solid line, and `--` a dotted line. The head is
    /// `)` for open, `x` for a cross, or `>>` for filled.
    private static func mermaidArrow(for record: MessageRecord) -> String {
        switch record.fate {
        case .inFlight: "--)"
        case .dropped, .timedOut: "-x"
        case .delivered: record.outcome == .redundant ? "-->>" : "->>"
        }
    }

    /// Returns the diagram itself if Mermaid can draw it. Otherwise returns a diagram with as many
    /// of the oldest or newest messages as fit, and with a note that the others are left out.
    package func fittingMermaid(keepsNewest: Bool) -> SequenceDiagram {
        if fitsMermaid { return self }

        func shortened(to count: Int) -> SequenceDiagram {
            let kept = keepsNewest ? records.suffix(count) : records.prefix(count)
            var diagram = SequenceDiagram(title: title, Array(kept), names: names)
            diagram.omissionNote =
                "\(diagram.countAndTimesText). The others are left out, because Mermaid draws "
                + "at most \(Self.maxMermaidLength.grouped) characters."
            return diagram
        }

        // Binary search for the largest number of messages that fit. A single message does fit,
        // because `escapedForMermaid` limits the length of each text.
        var fitting = 1
        var tooMany = records.count
        while tooMany - fitting > 1 {
            let middle = (fitting + tooMany) / 2
            if shortened(to: middle).fitsMermaid { fitting = middle } else { tooMany = middle }
        }
        return shortened(to: fitting)
    }

    /// True if the text is within Mermaid's limit even with the line break that ends a file.
    private var fitsMermaid: Bool { mermaid.utf16.count < Self.maxMermaidLength }
}

extension String {
    /// The text with a numeric code, such as `#58;` for a colon, for each character that Mermaid
    /// could take for its own syntax or for HTML.
    ///
    /// The text is first cut after 500 Unicode scalars, so that a diagram of a single message stays
    /// below `maxMermaidLength` however long its title and names are.
    fileprivate var escapedForMermaid: String {
        String(unicodeScalars.prefix(500)).escaping { scalar in
            let isControlCharacter = scalar.value < 0x20
            if isControlCharacter { return " " }
            let isPlain =
                scalar.properties.isAlphabetic || ("0"..."9").contains(scalar)
                || " .,_-(){}…".unicodeScalars.contains(scalar)
            return isPlain ? nil : "#\(scalar.value);"
        }
    }
}
