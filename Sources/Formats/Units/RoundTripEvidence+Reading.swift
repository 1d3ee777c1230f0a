import Engine

/// Finds out whether a file has round-trip times, from its headings, titles and comments.
///
///     rtt_ms        # AWS round-trip times       Ping between sites     certain
///     # the time-out must exceed the RTT                                doubtful
///     # half of the RTT                                                 absent
///     one_way_ms                                                        oneWay
extension RoundTripEvidence {
    private static let roundTripWords: Set = [
        "rtt", "rtts", "ping", "pings", "roundtrip", "roundtrips",
    ]
    private static let oneWayWords: Set = ["oneway", "half", "halved", "halves", "divided"]
    /// The words, besides those of plain titles, that may follow `RTT` where it is the subject.
    private static let continuations: Set = ["between", "among", "of", "for", "matrix", "table"]

    /// The number of lines at the top of a file that may be titles.
    private static var titleLineCount: Int { 5 }
    private static var maximumCommentCount: Int { 40 }

    /// Reads the titles and comments in the `bytes` of `file`. The `names` are those of its nodes,
    /// groups and columns, which are no evidence.
    init(in bytes: [UInt8], file: String, ignoring names: [String]) {
        var texts: [(line: Int, text: String)] = []
        let lines = bytes.split(separator: UInt8.lineFeed, omittingEmptySubsequences: false)
        var titleCount = 0
        for (number, line) in zip(1..., lines) where texts.count < Self.maximumCommentCount {
            let comment = UnitMention.comment(in: line)
            if let comment { texts.append((number, comment)) }

            let isBlank = line.allSatisfy(" \t,;".utf8.contains)
            guard titleCount < Self.titleLineCount, comment == nil, !isBlank else { continue }
            titleCount += 1
            let start = line.prefix(UnitMention.searchedLength)
            texts.append((number, String(decoding: start, as: UTF8.self)))
        }

        self = .absent
        guard texts.contains(where: { Self.mayMentionRoundTrips($0.text) }),
            !texts.contains(where: { Self.saysOneWay($0.text) })
        else { return }

        func isName(_ word: String) -> Bool {
            names.contains { $0.lowercased().contains(word) && Self.words(in: $0).contains(word) }
        }
        for (line, text) in texts {
            let words = Self.words(in: text)
            guard let index = words.firstIndex(where: Self.roundTripWords.contains),
                !isName(words[index])
            else { continue }

            let beginsText = index < 3 || words[..<index].allSatisfy(Self.isPlain)
            let next = words.dropFirst(index + 1).first
            if beginsText, next.map({ Self.isPlain($0) || isName($0) }) ?? true {
                self = .certain
                return
            }
            if self == .absent { self = .doubtful(place: "\(file):\(line)") }
        }
    }

    /// Returns the evidence for the column below `heading`, which outweighs the rest of the file.
    func forColumn(_ heading: String) -> RoundTripEvidence {
        if Self.saysOneWay(heading) { return .oneWay }
        return Self.namesRoundTrips(heading) ? .certain : self
    }

    /// Returns true if a word of `heading` means a round trip, as in `rtt_ms` or `Round trip`.
    static func namesRoundTrips(_ heading: String) -> Bool {
        mayMentionRoundTrips(heading) && words(in: heading).contains(where: roundTripWords.contains)
    }

    /// A quick test, which spares most texts the division into words.
    private static func mayMentionRoundTrips(_ text: String) -> Bool {
        ["rtt", "ping", "trip"].contains(where: text.lowercased().contains)
    }

    private static func saysOneWay(_ text: String) -> Bool {
        text.contains(#/(?i)(rtt|trip|ping)s? ?/ ?2(?!\d)/#)
            || words(in: text).contains(where: oneWayWords.contains)
    }

    private static func isPlain(_ word: String) -> Bool {
        UnitMention.wordsOfPlainTitles.contains(word) || continuations.contains(word)
            || LatencyUnit.isUnit(word)
    }

    /// Returns the words in lower case, with `round trip` and `one way` as one word each.
    private static func words(in text: String) -> [String] {
        let start = String(text.prefix(UnitMention.searchedLength)).replacing("RTTs", with: "RTT")
        return LatencyUnit.words(inHeading: start).joined(separator: " ")
            .replacing("round trip", with: "roundtrip").replacing("one way", with: "oneway")
            .split(separator: " ").map(String.init)
    }
}
