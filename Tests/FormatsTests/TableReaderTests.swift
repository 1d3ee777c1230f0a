import Engine
import Testing

@testable import Formats

@Suite struct TableReaderTests {
    private static let pieces = [
        "a", "Zürich", "1.5", " ", ",", ";", "\t", "|", "\"", "'", "\n", "#", "(", "\u{301}",
        "\u{600}",
    ]

    private func text(of pieces: [String], atMost count: Int, _ random: inout RandomStream)
        -> String
    {
        (0..<random.integer(below: count + 1)).map { _ in
            pieces[random.integer(below: pieces.count)]
        }.joined()
    }

    private func rows(_ text: String, _ dialect: TableDialect, _ separator: Unicode.Scalar?)
        -> [TableRow]
    {
        TableReader(Array(text.utf8).withPlainLineBreaks, dialect: dialect).rows(
            separatedBy: separator)
    }

    @Test func whatRFC4180WritesIsReadBack() {
        for seed: UInt64 in 0..<500 {
            var random = RandomStream(seed: seed, purpose: .faults)
            let separator = TableDialect().separators[random.integer(below: 3)]
            let lineBreak = ["\n", "\r\n", "\r"][random.integer(below: 3)]
            var (file, line) = ("", 1)
            var expected: [TableRow] = []
            for _ in 0..<5 {
                // The reader removes blanks at the ends of a field.
                let ends = Self.pieces.filter { !$0.allSatisfy(\.isWhitespace) }
                let fields = (0...random.integer(below: 4)).map { _ in
                    random.coin()
                        ? ""
                        : ends[random.integer(below: ends.count)]
                            + text(of: Self.pieces, atMost: 4, &random) + "z"
                }
                let row = fields.map { field in
                    let needsQuotes = field.unicodeScalars.contains {
                        [separator, "\"", "\n"].contains($0)
                    }
                    let doubled = field.unicodeScalars.map { $0 == "\"" ? "\"\"" : String($0) }
                        .joined()
                    return needsQuotes || random.coin() ? "\"\(doubled)\"" : field
                }.joined(separator: String(separator))
                if !fields.allSatisfy(\.isEmpty) {
                    expected.append(TableRow(fields: fields, line: line, separator: separator))
                }
                file += row + lineBreak
                line += 1 + row.utf8.count { $0 == 0x0A }
            }
            #expect(
                rows(file, TableDialect(), separator) == expected,
                "seed \(seed): \(file.debugDescription)")
        }
    }

    @Test func anyTextGivesRowsInTheOrderOfItsLines() {
        let pieces = Self.pieces + ["\\", ")", "{", "%", "//", "#N/A", "sep=", "\r"]
        for seed: UInt64 in 0..<500 {
            var random = RandomStream(seed: seed, purpose: .faults)
            let file = text(of: pieces, atMost: 30, &random)
            let bytes = Array(file.utf8).withPlainLineBreaks
            let edgeList = TableReader(edgeList: bytes)
            for all in [
                rows(file, TableDialect(), ","), rows(file, LatencyMapLine.dialect, nil),
                edgeList.rows(separatedBy: edgeList.separator),
            ] {
                let lines = [0] + all.map(\.line) + [bytes.count { $0 == 0x0A } + 2]
                #expect(
                    zip(lines, lines.dropFirst()).allSatisfy { $0 < $1 },
                    "seed \(seed): \(file.debugDescription)")
            }
        }
    }

    @Test(arguments: [
        "a;b\n1,5;2", "sep=|\na|b\n1,5|2", "\n\"SEP=;\"\na;b\n1,5;2", "a, b\n\"1,5\", \"2\"",
    ])
    func aTableHasItsOwnSeparator(text: String) {
        let readings = TableRow.candidateParses(ofCSV: text).map { $0.map(\.fields) }
        #expect(readings.contains([["a", "b"], ["1,5", "2"]]))
        #expect((readings.count == 1) == text.contains("="))
    }

    @Test func aQuoteThatIsNeverClosedEndsWithItsLine() {
        let all = rows("a,\"b\nc,d", TableDialect(), ",")
        #expect(all.map(\.fields) == [["a", "b"], ["c", "d"]])
        #expect(all.map(\.lineOfOpenQuote) == [1, nil])
    }

    @Test func aStrayQuotationMarkSwallowsNoLatencies() throws {
        let map = try LatencyMapParser.parseMap(from: "Big 5\" disks\n\"a\",\"b\",7", fileName: "f")
        #expect(map.groups == ["a", "b"])
    }

    @Test func aCombiningMarkHidesNoSeparatorOfALatencyMap() throws {
        for line in ["a,\u{301}b,7", "\"a\"\u{301} \"b c\" 7"] {
            let row = try #require(rows(line, LatencyMapLine.dialect, nil).first)
            #expect(LatencyMapLine(row, number: 1).words.count == 3, "\(line)")
        }
    }
}
