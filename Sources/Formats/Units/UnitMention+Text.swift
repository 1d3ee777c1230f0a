import Text

/// Finds the units in running text, such as a title or a comment.
extension UnitMention {
    /// The number of bytes of a text that are searched.
    private static var searchedLength: Int { 400 }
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

    /// Returns the units in a file's comments, such as `# in seconds`, and in members such as
    /// `"unit": "s"`. Nothing says which numbers they are for, so all are doubtful.
    static func remarks(in bytes: [UInt8]) -> [UnitMention] {
        var mentions: [UnitMention] = []
        let lines = bytes.split(separator: UInt8.lineFeed, omittingEmptySubsequences: false)
        for (number, line) in zip(1..., lines) where mentions.count < maximumRemarkCount {
            for remark in [comment(in: line), unitMember(in: line)] {
                guard let remark, let mention = UnitMention(text: remark, line: number),
                    mention.isCertain
                else { continue }
                mentions.append(mention.doubtful)
            }
        }
        return mentions
    }

    /// Returns the comment in `line`. That may also be the key `comment` of GML or JSON, or the
    /// `label=` of a whole graph in DOT.
    private static func comment(in line: ArraySlice<UInt8>) -> String? {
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
