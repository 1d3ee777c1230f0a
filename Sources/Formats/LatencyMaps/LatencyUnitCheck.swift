import Engine

/// The check that a latency map was read in the unit that its author meant.
struct LatencyUnitCheck {
    private var tableMentions: [UnitMention] = []
    private let remarks: [UnitMention]
    /// The units at the ends of the latencies, with an empty text for milliseconds.
    private var suffixes: Set<Substring> = []
    private var hasNonzeroLatency = false
    /// True if the map is JSON, whose numbers cannot end in a unit.
    private let isJSON: Bool

    /// Looks for units in the comments of `text`, and in the `json` from which it was converted.
    init(_ text: [UInt8], convertedFromJSON json: String?) {
        isJSON = json != nil
        guard let json else {
            remarks = UnitMention.remarks(in: text)
            return
        }

        // The lines of `text` are not those of the file.
        let inComments = UnitMention.remarks(in: text).map {
            UnitMention(names: $0.names, isCertain: false, line: 0)
        }
        remarks = UnitMention.remarks(in: Array(json.utf8)) + inComments
    }

    mutating func add(_ mentions: [UnitMention]) { tableMentions += mentions }

    /// Takes note of a latency, such as `45` or `0.2s`, after any unit was appended to it.
    mutating func observe(_ latency: Substring) {
        suffixes.insert(latency.trailingLetters)
        if !hasNonzeroLatency {
            hasNonzeroLatency = latency.prefix { !$0.isLetter }.contains { "1"..."9" ~= $0 }
        }
    }

    /// Returns a warning if a unit was not applied, or if all latencies are 0 although the file
    /// does not say so; otherwise nil.
    func warning(about map: LatencyMap) -> String? {
        // In `# the nodes in us`, the word is a group.
        let mentions =
            tableMentions
            + remarks.filter { remark in
                !remark.names.contains { map.groups.contains(String($0)) }
            }
        let unusedUnit = mentions.warning(
            about: suffixes, defaultScale: LatencyUnit.defaultScale, file: map.name,
            mayEndNumber: { !isJSON && OptionText.Unit(ofLatency: $0) != nil })
        if let unusedUnit { return unusedUnit }

        if suffixes.isEmpty { return "\(map.name): no latency was found, so all are 0 ms" }
        guard hasNonzeroLatency, map.meanMilliseconds == 0...0 else { return nil }
        let advice =
            isJSON
            ? "convert the numbers to milliseconds" : "write it after each number, as in '0.2s'"
        return "\(map.name): every latency rounds to 0 ms: if the unit is mistaken, \(advice)"
    }
}
