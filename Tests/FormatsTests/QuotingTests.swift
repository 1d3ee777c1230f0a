import Engine
import Testing
import Text

@testable import Formats

/// Text for other programs. `Tests/Lab/test_quoting.py` has a real shell read it.
@Suite struct QuotingTests {
    /// Random texts of special characters, and of those that merge with them into one `Character`.
    private static let texts: [String] = {
        let pieces = [
            "'", "\"", "\\", ";", ",", "=", "-", "&", "#", "&#155;", "&#38;", "&amp;", " ", "a",
            "1",
            "\u{301}", "\u{200D}", "\u{D4E}", "\u{600}", "\u{7F}", "\u{9B}", "\u{202E}",
        ]
        var random = RandomStream(seed: 1, purpose: .node)
        return (0..<500).map { _ in
            (0...random.next() % 5).map { _ in pieces[Int(random.next() % UInt64(pieces.count))] }
                .joined()
        }
    }()

    @Test func `A word for a shell has quotes if it needs them`() {
        let words = [
            "a-1.txt": "a-1.txt", "": "''", "=ls": "'=ls'", "Köln": "'Köln'",
            "a'\u{301}": "'a'\\''\u{301}'", "-\u{1B}1": #""$(printf '\055\0331')""#,
            "a\r\nb\n": #""$(printf 'a\015\012b')"$'\n'"#,
        ]
        for (text, word) in words { #expect(text.shellQuoted == word) }
    }

    @Test func `A quoted word is read as one word`() throws {
        for text in Self.texts {
            let words = try [text, text].shellCommand.shellWords()
            #expect(words.count == 2 && text.shellQuoted.terminalEscaped == text.shellQuoted)
            if text.terminalEscaped == text { #expect(words == [text, text]) }
        }
    }

    @Test func `A cell is text or a number, but no formula`() {
        let cells = [
            "grid": "grid", "a,b": "\"a,b\"", "a\"b": "\"a\"\"b\"", "a\r\nb": "\"a; b\"", "": "",
            "-5": "-5", "+0.5": "+0.5", "-1e-05": "-1e-05", "-x": "'-x", "+x": "'+x",
            "=2+3.map": "'=2+3.map", "@SUM(A1,2)": "\"'@SUM(A1,2)\"", "-nan(a)": "'-nan(a)",
            "=\u{301}1+1": "'=\u{301}1+1", " =1": "' =1", "＝1": "'＝1", "a;=1+1": "\"a;'=1+1\"",
            "a\t=1": "\"a\t'=1\"", "a\n=1": "\"a;' =1\"", "\"\u{301}": "\"\"\"\u{301}\"",
            "a\u{9B}": "a\\u{9b}",
        ]
        for (text, cell) in cells { #expect(text.csvCell == cell) }
    }

    @Test func `Names and labels come back from DOT and JSON, which have no controls`() throws {
        for text in Self.texts {
            var graph = TopologyGraph(neighbors: [[NodeID(1)], [NodeID(0)]])
            (graph.names, graph.labels) = ([text, "other"], [nil, text.withSingleSpaces + "."])
            for file in [graph.dotText, graph.jsonText] {
                let read = try TopologyGraph(parsing: file)
                #expect(file.terminalEscaped == file)
                #expect(read.names == graph.names && read.labels == graph.labels, "\(file)")
            }
        }
    }
}
