import ArgumentParser
import Engine

/// The check that a latency map was read in the unit that its author meant.
struct LatencyUnitCheck {
    private var tableMentions: [UnitMention] = []
    private var hasUnitInTable = false
    private let remarks: [UnitMention]
    private var unitOfComment: OptionText.Unit?
    /// The units at the ends of the latencies, with an empty text for milliseconds.
    private var suffixes: Set<Substring> = []
    private var hasNonzeroLatency = false
    /// The latencies that are not plain whole numbers.
    private var fractions: [Substring] = []
    /// True if the map is JSON, whose numbers cannot end in a unit.
    private let isJSON: Bool

    /// Looks for units in the comments of `text`, and in the `json` from which it was converted.
    init(_ text: [UInt8], convertedFromJSON json: String?) {
        isJSON = json != nil
        guard let json else {
            remarks = UnitMention.remarks(in: text)
            unitOfComment = remarks.timeUnit
            return
        }

        // The lines of `text` are not those of the file.
        let inComments = UnitMention.remarks(in: text).map {
            UnitMention(names: $0.names, isCertain: false, line: 0)
        }
        remarks = UnitMention.remarks(in: Array(json.utf8)) + inComments
    }

    mutating func add(_ mentions: [UnitMention]) {
        tableMentions += mentions
        hasUnitInTable = tableMentions.timeUnit != nil
    }

    /// Takes note of a latency, such as `45` or `0.2s`, after any unit was appended to it.
    mutating func observe(_ latency: Substring) {
        suffixes.insert(latency.trailingLetters)
        if Int(digits: latency) == nil { fractions.append(latency) }
        if !hasNonzeroLatency {
            hasNonzeroLatency = latency.prefix { !$0.isLetter }.contains { "1"..."9" ~= $0 }
        }
    }

    /// Returns `latency` with the unit of a comment such as `# in seconds`, unless it or its table
    /// has a unit.
    func addingUnitOfComment(to latency: Substring) -> Substring {
        latency.appendingUnit(hasUnitInTable ? nil : unitOfComment)
    }

    /// Throws a `ValidationError` if a unit was not applied, or if whole milliseconds are too
    /// coarse for the latencies.
    func check(_ map: LatencyMap) throws {
        // In `# the nodes in us`, the word is a group.
        let mentions =
            tableMentions
            + remarks.filter { remark in
                !remark.names.contains { map.groups.contains(String($0)) }
            }
        // Any other unit than milliseconds has been appended to the latencies.
        let namedScale = mentions.timeUnit == nil ? nil : LatencyUnit.defaultScale
        let problem = mentions.problem(
            with: suffixes, namedScale: namedScale, file: map.name,
            mayEndNumber: { !isJSON && OptionText.Unit(ofLatency: $0) != nil })
        if let problem { throw ValidationError(problem) }

        if suffixes.isEmpty {
            throw ValidationError("\(map.name): there is no latency: add one, as in 'eu us 80'")
        }
        guard hasNonzeroLatency, map.meanMilliseconds == 0...0 else {
            return try checkRounding(in: map)
        }
        let advice =
            isJSON
            ? "convert the numbers to milliseconds" : "write it after each number, as in '0.2s'"
        throw ValidationError(
            "\(map.name): every latency rounds to 0 ms, since a map has whole milliseconds: if the "
                + "unit is another, \(advice); otherwise, \(Self.adviceForFractions)")
    }

    private static let adviceForFractions =
        "give the latencies as a column of a graph file, with '--topology'"

    /// Throws if a latency of over a tenth of the longest rounds to 0, as 0.4 beside 1.4 does.
    private func checkRounding(in map: LatencyMap) throws {
        let tolerance = TimeSpan.milliseconds(Int64(map.meanMilliseconds.upperBound)) / 10
        let roundsUpFrom = TimeSpan.microseconds(500)
        guard tolerance < roundsUpFrom else { return }

        for text in fractions {
            guard let latency = try? OptionText.latency(text), latency > tolerance,
                latency < roundsUpFrom
            else { continue }
            throw ValidationError(
                "\(map.name): a map has whole milliseconds, which is too coarse for '\(text)': "
                    + "round the latencies, or \(Self.adviceForFractions)")
        }
    }
}
