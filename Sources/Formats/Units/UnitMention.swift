import Text

/// A unit that a file of latencies names apart from its numbers: in a title, a heading, a row of
/// units or a comment.
///
/// Short units are also codes and words: `US` is a country, and `S` a size. So a mention is either
/// *certain*, and may be applied, or *doubtful*, and never is. A reader collects all mentions, and
/// ends with `problem`, so that a file whose unit is in doubt is refused.
struct UnitMention {
    /// The labels of a row or a column of units.
    private static let unitLabels: Set = [
        "unit", "units", "einheit", "einheiten", "unité", "unités", "unidad", "unidade", "unità",
    ]
    fileprivate static let latencyWords: Set = [
        "latency", "latencies", "latenz", "delay", "delays", "rtt", "rtts", "ping", "pings", "trip",
    ]
    /// The words that announce a unit: `in s`, `unit: s` or `latency / s`.
    fileprivate static let announcements = unitLabels.union(latencyWords).union([
        "in", "time", "times",
    ])

    /// The words with which a title says no more than that the table has latencies.
    static let wordsOfPlainTitles = announcements.union([
        "round", "one", "way", "link", "mean", "median", "average", "all", "values", "are",
        "from", "to",
    ])

    /// The units as the file spells them, without brackets. There is at least one.
    let names: [Substring]
    let isCertain: Bool
    /// The line number, counted from 1; 0 for none.
    let line: Int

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
    fileprivate static func isCapitalCode(_ word: Substring) -> Bool {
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

// MARK: - Running text

extension UnitMention {
    /// The number of bytes of a text that are searched.
    static var searchedLength: Int { 400 }
    /// The most mentions that are taken from the comments of a file.
    private static var maximumRemarkCount: Int { 20 }

    /// Reads a text; nil if it names no unit.
    ///
    ///     Latency in seconds    Latency in s     Times (us)         certain
    ///     Latency in US         Sites (US)       in us-east         doubtful
    ///     Over 60 seconds       US sites         The second run     nil
    init?(text: some StringProtocol, line: Int) {
        let start = String(decoding: text.utf8.prefix(Self.searchedLength), as: UTF8.self)
        let sentence = Sentence(start)

        var certain: [Substring] = []
        var doubtful: [Substring] = []
        for (index, word) in sentence.words.enumerated() {
            switch sentence.evidence(forUnitAt: index) {
            case .certain: certain.append(word)
            case .doubtful: doubtful.append(word)
            case .absent: break
            }
        }

        let names = certain.isEmpty ? doubtful : certain
        guard !names.isEmpty else { return nil }
        self.init(names: names, isCertain: !certain.isEmpty, line: line)
    }

    /// Reads a heading that suggests numbers which cannot be latencies as they are; nil for any
    /// other heading. The mention is doubtful: `latency_h`, `delay (min)`, `distance`.
    init?(unusableHeading heading: some StringProtocol, line: Int) {
        let words = LatencyUnit.words(inHeading: String(heading.prefix(100)))
        guard let last = words.last else { return nil }

        // By itself, `d` is only a name, and `min` a minimum.
        let endsInLongUnit =
            LatencyUnit.isUnit(last) && LatencyUnit.microseconds(per: last[...]) == nil
            && (words.count > 1 || last.count > 3)
        let length = LatencyUnit.wordForLength(inHeading: words.joined(separator: " "))
        guard let word = endsInLongUnit ? last : length else { return nil }
        self.init(names: [word[...]], isCertain: false, line: line)
    }

    /// Returns the units in a file's comments, and in members such as `"unit": "s"`. A line with
    /// nothing but a comment, such as `# in seconds`, counts as a title. All others are doubtful.
    static func remarks(in bytes: [UInt8]) -> [UnitMention] {
        var mentions: [UnitMention] = []
        let lines = bytes.split(separator: UInt8.lineFeed, omittingEmptySubsequences: false)
        for (number, line) in zip(1..., lines) where mentions.count < maximumRemarkCount {
            for remark in [comment(in: line), unitMember(in: line)] {
                guard let remark, let mention = UnitMention(text: remark, line: number),
                    mention.isCertain
                else { continue }

                let isWholeLine = line.drop { $0.ascii == " " }.starts(with: remark.utf8)
                let isTitle = UnitMention(title: [remark[...]], line: number)?.isCertain ?? false
                // In `# latency in us`, the word may be a region.
                let isCertain = isWholeLine && isTitle && mention.names != ["us"]
                mentions.append(isCertain ? mention : mention.doubtful)
            }
        }
        return mentions
    }

    /// Returns the comment in `line`. That may also be the key `comment` of GML or JSON, or the
    /// `label=` of a whole graph in DOT.
    static func comment(in line: ArraySlice<UInt8>) -> String? {
        var start = line.starts(with: "%".utf8) ? line.startIndex : nil
        var isInAttributes = false
        for index in line.indices where start == nil {
            switch line[index].ascii {
            case "#": start = index
            case "[": isInAttributes = true
            case "/" where line[index...].starts(with: "//".utf8): start = index
            case "/" where line[index...].starts(with: "/*".utf8): start = index
            case "<" where line[index...].starts(with: "<!--".utf8): start = index
            case "c" where line[index...].starts(with: "comment \"".utf8): start = index
            case "c" where line[index...].starts(with: "comment\":".utf8): start = index
            case "l" where !isInAttributes && line[index...].starts(with: "label=".utf8):
                start = index
            default: break
            }
        }
        return start.map { String(decoding: line[$0...].prefix(searchedLength), as: UTF8.self) }
    }

    /// Returns `unit s` for the first member such as `"unit": "s"` or `time_unit=s` in `line`.
    private static func unitMember(in line: ArraySlice<UInt8>) -> String? {
        // Most lines are rows of a table, of which there may be a million.
        guard line.contains(where: ":=\"".utf8.contains) else { return nil }

        let member = /(?i)units?["']?\s*[:="]\s*["']?(\p{L}+)/
        for index in line.indices where line[index].ascii == "u" || line[index].ascii == "U" {
            guard line[(index + 1)...].starts(with: "nit".utf8) else { continue }
            let text = String(decoding: line[index...].prefix(40), as: UTF8.self)
            if let name = text.prefixMatch(of: member)?.1, isUnitName(name) {
                return "unit \(name)"
            }
        }
        return nil
    }
}

/// A text divided into words, which are runs of letters and digits.
private struct Sentence {
    enum Evidence { case absent, doubtful, certain }

    /// The words that begin a duration or a rate: `over ten seconds`.
    private static let durationWords: Set = ["per", "every", "over", "for", "last", "few"]

    let words: [Substring]
    private let text: String

    init(_ source: String) {
        // `rttUs` has two words.
        var text = ""
        for character in source {
            if character.isUppercase && text.last?.isLowercase == true { text.append(" ") }
            text.append(character)
        }
        self.text = text
        words = text.split { !$0.isLetter && !$0.isNumber }
    }

    func evidence(forUnitAt index: Int) -> Evidence {
        let word = words[index]
        guard UnitMention.isUnitName(word) else { return .absent }

        // In a table, `min` is a minimum, and `m` or `day` may be anything.
        let timeUnit = OptionText.Unit(ofLatency: word)
        let isSupported = LatencyUnit.microseconds(per: word) != nil
        guard isSupported || word.count > 4 else { return .absent }

        // `seconds` can only be a unit, unlike `s`, `second` or `miles`.
        let isSpelledOut =
            timeUnit != nil && word.utf8.count > 2 && word.lowercased() != "second"
            && !UnitMention.isCapitalCode(word)

        if words.count == 1 || isMarked(index) || isAnnounced(index) {
            return isSpelledOut ? .certain : evidence(forAnnouncedCodeAt: index)
        }

        let wordsBefore = words[..<index].suffix(2).map { $0.lowercased() }
        let followsNumber = wordsBefore.last?.allSatisfy(\.isNumber) ?? false
        if followsNumber { return .absent }
        if isSpelledOut {
            return wordsBefore.contains(where: Self.durationWords.contains) ? .doubtful : .certain
        }

        // `Latency between our sites, s`, but not `Latency at 9 values/s`.
        let standsAtEnd =
            index == words.count - 1 && gap(before: index).allSatisfy(" -,:".contains)
        let isAboutLatency = words.contains { UnitMention.latencyWords.contains($0.lowercased()) }
        guard standsAtEnd, isAboutLatency, word.count <= 2, !UnitMention.isCapitalCode(word) else {
            return .absent
        }
        return word.lowercased() == "us" ? .doubtful : .certain
    }

    /// Judges a word such as `us` or `NS`, which stands where a unit would.
    private func evidence(forAnnouncedCodeAt index: Int) -> Evidence {
        let word = words[index]
        let isBeforeBracket = text[word.endIndex...].first.map(")]".contains) ?? false
        let endsPhrase = index == words.count - 1 || isBeforeBracket

        if UnitMention.isCapitalCode(word) {
            guard endsPhrase else { return .absent }
            return isMarked(index) && word != "US" ? .certain : .doubtful
        }

        // `in us-east` and `in second place` go on.
        let mayBeginName = ["us", "second"].contains(word.lowercased())
        return mayBeginName && !endsPhrase ? .doubtful : .certain
    }

    /// Returns true for a word after a bracket or an underscore, except the plural in `link(s)`.
    private func isMarked(_ index: Int) -> Bool {
        let gap = gap(before: index)
        let isPlural = index > 0 && gap == "(" && words[index] == "s"
        return !isPlural && (gap.last.map("([_".contains) ?? false)
    }

    private func isAnnounced(_ index: Int) -> Bool {
        let isAfterApostrophe = gap(before: index) == "'" || gap(before: index) == "’"
        guard index > 0, !isAfterApostrophe else { return false }
        return UnitMention.announcements.contains(words[index - 1].lowercased())
    }

    private func gap(before index: Int) -> Substring {
        let start = index > 0 ? words[index - 1].endIndex : text.startIndex
        return text[start..<words[index].startIndex]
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
