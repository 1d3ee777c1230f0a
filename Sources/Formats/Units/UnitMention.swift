import Text

/// A unit that a file of latencies names apart from its numbers: in a title, a heading, a row of
/// units or a comment.
///
/// Short units are also codes and words: `US` is a country, and `S` a size. So a mention is either
/// *certain*, and may be applied, or *doubtful*, and never is. A reader collects all mentions, and
/// ends with `warning`, so that no unit is dropped in silence.
struct UnitMention {
    /// The labels of a row or a column of units.
    private static let unitLabels: Set = [
        "unit", "units", "einheit", "einheiten", "unité", "unités", "unidad", "unidade", "unità",
    ]
    static let latencyWords: Set = [
        "latency", "latencies", "latenz", "delay", "delays", "rtt", "rtts", "ping", "pings", "trip",
    ]
    /// The words that announce a unit: `in s`, `unit: s` or `latency / s`.
    static let announcements = unitLabels.union(latencyWords).union(["in", "time", "times"])

    /// The words with which a title says no more than that the table has latencies.
    private static let wordsOfPlainTitles = announcements.union([
        "round", "one", "way", "link", "mean", "median", "average", "all", "values", "are",
        "from", "to",
    ])

    /// The units as the file spells them, without brackets. There is at least one.
    let names: [Substring]
    let isCertain: Bool
    /// The line number, counted from 1; 0 for none.
    let line: Int
    /// True if the unit is applied, with a warning, although it may be a plural or a code.
    private(set) var isAssumed = false

    /// The unit to apply; nil if the mention is doubtful, names different units, or names one that
    /// latencies cannot have, such as `min`.
    var unitName: Substring? {
        let scales = Set(names.map(LatencyUnit.microseconds(per:)))
        return isCertain && scales.count == 1 && !scales.contains(nil) ? names[0] : nil
    }

    /// The mention in a place from which no unit is taken, such as a note below a table.
    var doubtful: UnitMention { UnitMention(names: names, isCertain: false, line: line) }

    /// Returns true for a label such as `Unit` or `units:`.
    static func isUnitLabel(_ text: Substring) -> Bool {
        text.utf8.count < 16 && unitLabels.contains(text.lowercased().filter(\.isLetter))
    }

    /// Returns true for a unit of time or of length, in any letter case.
    static func isUnitName(_ word: Substring) -> Bool {
        word == "US" || LatencyUnit.isUnit(String(word))
    }

    /// Returns true for a short word in capitals, such as `US` or `SEC`.
    static func isCapitalCode(_ word: Substring) -> Bool {
        word.utf8.count <= 3 && word.allSatisfy(\.isUppercase)
    }
}

// MARK: - Rows

extension UnitMention {
    /// Reads a row with a label, and then only units, `%` or empty cells; nil for any other row.
    ///
    ///     unit,S,S                      certain: the label says so
    ///     ,s,s         latency,s,s      certain
    ///     x,(s),(s)    x,secs,secs      certain: these are no codes
    ///     ,US,US       zone,s,s         doubtful
    ///     unit,Sekunden                 doubtful: the unit is unknown
    ///     country,US,US                 nil
    init?(rowOfUnits cells: [Substring], line: Int) {
        guard let first = cells.first else { return nil }

        // Below a header without a corner, the row has no label either: `s,s`.
        let hasLabel = !Self.isUnitName(first.withoutBrackets)
        let label = hasLabel ? first : ""
        let unitCells = cells.dropFirst(hasLabel ? 1 : 0).filter { !$0.isEmptyCell && $0 != "%" }
        let names = unitCells.map(\.withoutBrackets)
        let areKnown = names.allSatisfy(Self.isUnitName)
        guard !names.isEmpty, areKnown || Self.isUnitLabel(label) else { return nil }

        let labelWords = label.lowercased().split { !$0.isLetter }
        let isOtherSubject = !labelWords.allSatisfy { Self.wordsOfPlainTitles.contains(String($0)) }
        let isCertain: Bool
        if Self.isUnitLabel(label) {
            isCertain = areKnown
        } else if names.allSatisfy(Self.isCapitalCode) {
            if isOtherSubject { return nil }
            isCertain = false
        } else {
            let mayBeCodes = unitCells.contains { cell in
                cell.count <= 3 && cell.allSatisfy { $0.isASCII && $0.isLetter }
            }
            isCertain = !(isOtherSubject && mayBeCodes)
        }
        self.init(names: names, isCertain: isCertain, line: line)
    }

    /// Reads a title or a note, which may have been split into cells; nil if it names no unit.
    ///
    /// The unit of `Probe interval in seconds` is not that of the latencies. So the mention is
    /// certain only if the title has no other subject, as in `Round-trip times in seconds`.
    init?(title cells: [Substring], line: Int) {
        guard let mention = UnitMention(inCells: cells, line: line) else { return nil }

        let words = cells.flatMap { $0.split { !$0.isLetter && !$0.isNumber } }
        let hasOtherSubject = words.contains { word in
            !mention.names.contains(word) && !Self.wordsOfPlainTitles.contains(word.lowercased())
        }
        self = hasOtherSubject ? mention.doubtful : mention
    }

    /// Reads the unit that `cells` name, whatever it is for; nil if they name none.
    init?(inCells cells: [Substring], line: Int) {
        let asRow = UnitMention(rowOfUnits: cells, line: line)
        let asText = UnitMention(text: cells.joined(separator: " "), line: line)
        let readings = [asRow, asText].compactMap(\.self)
        guard let best = readings.first(where: \.isCertain) ?? readings.first else { return nil }
        self = best
    }

    /// Reads a title or a note of a graph file; nil if it names no unit.
    init?(title row: TableRow) {
        self.init(title: row.fields.map { $0[...] }, line: row.line)
    }
}

// MARK: - Warning

extension [UnitMention] {
    /// The unit of the first mention that can be applied; nil if there is none.
    var unitName: Substring? { lazy.compactMap(\.unitName).first }

    /// Returns a warning about the first unit that none of the `latencies` has, or that
    /// `isAssumed`; nil if there is none. A latency has the unit at its end, as `80us` does, or
    /// else that of `defaultScale`. `mayEndNumber` says which units the file's numbers can have.
    func warning(
        about latencies: some Sequence<Substring>, defaultScale: Double, file: String,
        mayEndNumber: (Substring) -> Bool
    ) -> String? {
        guard !isEmpty else { return nil }
        let suffixes = Set(latencies.lazy.map(\.trailingLetters))
        let scalesInUse = suffixes.compactMap { suffix in
            suffix.isEmpty ? defaultScale : LatencyUnit.microseconds(per: suffix)
        }

        for mention in self {
            let unused = mention.names.first { name in
                !scalesInUse.contains { $0 == LatencyUnit.microseconds(per: name) }
            }
            let place = mention.line > 0 ? "\(file):\(mention.line)" : file
            guard let unused else {
                guard mention.isAssumed else { continue }
                return "\(place): a word of the title is taken for the unit of the latencies, "
                    + "'\(mention.names[0])': if it is no unit, remove it"
            }

            let name = String(unused.unicodeScalars.prefix(40)).terminalEscaped
            let isDefault = scalesInUse.allSatisfy { $0 == LatencyUnit.defaultScale }
            let start = "\(place): '\(name)' is not applied as a unit"
            guard isDefault else {
                return "\(start), because the latencies have another unit: name only one"
            }

            let symbol = OptionText.Unit(ofLatency: unused)?.rawValue ?? name.lowercased()
            let advice =
                mayEndNumber(unused)
                ? "write it after each number, as in '2\(symbol)'"
                : "convert the numbers to milliseconds"
            return "\(start), so the latencies are read in milliseconds: if it is their unit, "
                + advice
        }
        return nil
    }
}

extension Substring {
    /// The text within brackets, such as the `s` of `(s)` or `[s]`; otherwise the whole text.
    var withoutBrackets: Substring {
        let isInBrackets = (first == "(" && last == ")") || (first == "[" && last == "]")
        return isInBrackets ? dropFirst().dropLast() : self
    }

    /// The letters at the end of the text: the `us` of `80us`.
    var trailingLetters: Substring { suffix(reversed().prefix(while: \.isLetter).count) }
}
