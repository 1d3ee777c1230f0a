import Testing

@testable import GossipTUI

struct KeyInputTests {
    @Test("Characters, control characters and named keys become keys, in order")
    func keys() {
        let inputs: [CursesScreen.Input] = [
            .character("t"), .character("T"), .key(.up), .character("\u{03}"),
            .character("\r"), .key(.enter), .key(.left), .character("é"), .character("\u{1a}"),
        ]
        let keys: [Key] = [
            "t", "T", .up, .control("c"), .enter, .enter, .left, "é", .control("z"),
        ]
        #expect(Self.keys(in: inputs) == keys)
    }

    @Test("A pasted text is one input, and no keys")
    func paste() {
        let pasted = typed("a\u{1b}[200~please quit\r\u{1b}[201~b")
        #expect(Self.keys(in: pasted) == ["a", .paste("please quit\r"), "b"])
    }

    @Test("A pasted text may arrive in pieces, even within its marks, and lack its end")
    func pieces() {
        var reader = KeyReader()
        let start = ContinuousClock.now
        #expect(reader.keys(in: typed("\u{1b}[20"), at: start) == [])
        #expect(reader.keys(in: typed("0~q\u{1b}[2"), at: start) == [])
        #expect(reader.keys(in: typed("01~"), at: start) == [.paste("q")])
        #expect(reader.keys(in: typed("\u{1b}[200~q"), at: start) == [])
        #expect(reader.keys(in: typed("t"), at: start + .seconds(3)) == [.paste("q"), "t"])
    }

    @Test(
        "A paste without its end swallows no key that is pressed after it",
        arguments: ["t", "\u{1b}"])
    func endlessPaste(pressed: String) {
        var reader = KeyReader()
        let start = ContinuousClock.now
        #expect(reader.keys(in: typed("\u{1b}[200~please "), at: start) == [])
        // The network may pause, too, but then brings more than a key.
        #expect(reader.keys(in: typed("quit"), at: start + .milliseconds(300)) == [])
        let keys =
            reader.keys(in: typed(pressed), at: start + .milliseconds(500))
            + reader.keys(in: [], at: start + .milliseconds(700))
        #expect(keys == [.paste("please quit"), pressed == "t" ? "t" : .escape])
        #expect(reader.keys(in: typed("u"), at: start + .milliseconds(720)) == ["u"])
    }

    @Test("The mark at the end of a paste may come in two pieces, wherever it is cut")
    func cutMark() {
        let end = "\u{1b}[201~"
        for count in 1..<end.count {
            var reader = KeyReader()
            let start = ContinuousClock.now
            #expect(reader.keys(in: typed("\u{1b}[200~q" + end.prefix(count)), at: start) == [])
            #expect(
                reader.keys(in: typed(end.dropFirst(count) + "t"), at: start) == [.paste("q"), "t"])
        }
    }

    @Test func `A lone Esc is a key after a moment`() {
        var reader = KeyReader()
        let now = ContinuousClock.now
        #expect(reader.keys(in: typed("\u{1b}"), at: now) == [])
        #expect(reader.deadline == now + .milliseconds(125))
        #expect(reader.keys(in: [], at: now + .milliseconds(125)) == [.escape])
        #expect(reader.deadline == nil)
        #expect(Self.keys(in: typed("\u{1b}\u{1b}")) == [.escape, .escape])
    }

    @Test(
        arguments: [
            ("b", [.alt("b")]), ("q", [.alt("q")]), ("[1;3D", [.alt("b")]), ("[1;5C", [.alt("f")]),
            ("\u{1b}[D", [.alt("b")]), ("\u{7f}", [.control("w")]), ("\r", []), ("\u{1b}[A", []),
            ("O5D", []),
        ] as [(String, [Key])])
    func `An Alt key is never two keys`(rest: String, keys: [Key]) {
        #expect(Self.keys(in: typed("x\u{1b}" + rest + "y")) == ["x"] + keys + ["y"])
    }

    @Test(arguments: [15, 75, 150, 400], ["q", "O", "[", ":"] as [Character])
    func `A key that is typed after Esc counts`(milliseconds: Int, character: Character) {
        let found = keys(in: ["\u{1b}", String(character)], gap: .milliseconds(milliseconds))
        #expect(found == [.escape, .character(character)])
    }

    @Test(
        arguments: [("OA", .up), ("OD", .left), ("[A", .up), ("[5~", .pageUp)] as [(String, Key)])
    func `A sequence that lags behind its Esc is not typed`(sequence: String, key: Key) {
        let single = ["\u{1b}"] + sequence.map { String($0) }
        #expect(keys(in: single, gap: .milliseconds(75)) == [key])
        #expect(keys(in: ["\u{1b}", sequence], gap: .milliseconds(75)) == [key])
        #expect(keys(in: ["\u{1b}", sequence], gap: .milliseconds(400)) == [.escape, key])
    }

    @Test(
        "The sequence of an unknown key does nothing, whole or cut off",
        arguments: ["[15;6~", "[<0;12;3~", "OP", "[", "O", "[1;"])
    func unknownSequence(sequence: String) {
        #expect(Self.keys(in: typed("\u{1b}" + sequence)) == [])
    }

    @Test(
        "Keys that come as sequences which the terminal's description does not have",
        arguments: [
            ("[A", .up), ("OB", .down), ("[C", .right), ("[D", .left), ("[Z", .backTab),
            ("[3~", .delete), ("[5~", .pageUp), ("[6~", .pageDown), ("[H", .control("a")),
            ("OF", .control("e")),
        ] as [(String, Key)])
    func sequence(sequence: String, key: Key) {
        #expect(Self.keys(in: typed("x\u{1b}" + sequence + "y")) == ["x", key, "y"])
    }

    @Test("Keys around the sequence of an unknown key count")
    func around() {
        #expect(Self.keys(in: typed("a\u{1b}[15;6~3\u{1b}OPb")) == ["a", "3", "b"])
    }

    @Test("All that terminals send for the backspace key")
    func backspace() {
        let inputs: [CursesScreen.Input] = [
            .key(.backspace), .character("\u{7f}"), .character("\u{08}"),
        ]
        #expect(Self.keys(in: inputs) == [.backspace, .backspace, .backspace])
    }

    @Test(
        "Reports of the mouse",
        arguments: [
            ("[<0;12;3M", [.mouse(Mouse(gesture: .press, column: 11, row: 2))]),
            ("[<0;250;1m", [.mouse(Mouse(gesture: .release, column: 249, row: 0))]),
            ("[<32;12;3M", [.mouse(Mouse(gesture: .drag, column: 11, row: 2))]),
            ("[<64;12;3M", [.mouse(Mouse(gesture: .wheelUp, column: 11, row: 2))]),
            ("[<65;1;1M", [.mouse(Mouse(gesture: .wheelDown, column: 0, row: 0))]),
            ("[<2;12;3M", []), ("[<66;12;3M", []), ("[<0;0;3M", []), ("[<0;3M", []),
            ("[<0;1;2;3M", []), ("[<0;99999999999999999999;2M", []),
            ("[<0;9223372036854775807;4611686018427387904M", []), ("[<0;65536;1M", []),
        ] as [(String, [Key])])
    func mouse(report: String, keys: [Key]) {
        #expect(Self.keys(in: typed("a\u{1b}" + report + "b")) == ["a"] + keys + ["b"])
        let eightBit = typed("a\u{9b}" + String(report.dropFirst()) + "b")
        #expect(Self.keys(in: eightBit) == ["a"] + keys + ["b"])
    }

    @Test(
        "A report of the mouse in the older form does nothing",
        arguments: ["\u{1b}[M", "\u{9b}M"], [" !!", " q!", "0!q", "#;q", " \u{90}q", " \u{9b}q"])
    func olderMouse(start: String, body: String) {
        #expect(Self.keys(in: typed(start + body + "b")) == ["b"])
        #expect(keys(in: [start, body + "b"], gap: .milliseconds(200)) == ["b"])
        #expect(keys(in: [start, "b"], gap: .seconds(1)) == ["b"])
        // Two coordinates may have been read as one character.
        #expect(Self.keys(in: typed(start + " é\u{1b}[M" + body + "b")) == ["b"])
    }

    @Test func `Any byte may be a coordinate of the mouse, or part of a reply`() {
        for byte in [CursesScreen.Input.key(.backspace), .other] {
            #expect(Self.keys(in: typed("\u{1b}[M ") + [byte] + typed("qb")) == ["b"])
            #expect(Self.keys(in: typed("\u{1b}]l") + [byte] + typed("q\u{07}b")) == ["b"])
        }
    }

    @Test("What has no meaning is left out", arguments: [0x00, 0x1c, 0x1d, 0x9b] as [UInt8])
    func meaningless(code: UInt8) {
        #expect(Self.keys(in: [.character(Unicode.Scalar(code)), .other]) == [])
    }

    @Test(
        "A sequence or a report that arrives in pieces is what it is as a whole",
        arguments: [
            ("[<0;12;3m", .mouse(Mouse(gesture: .release, column: 11, row: 2))), ("[5~", .pageUp),
            ("OA", .up),
        ] as [(String, Key)])
    func pieces(sequence: String, key: Key) {
        let inputs = typed("\u{1b}" + sequence)
        for length in 1..<inputs.count {
            var reader = KeyReader()
            let now = ContinuousClock.now
            #expect(reader.keys(in: Array(inputs.prefix(length)), at: now) == [])
            #expect(reader.keys(in: [], at: now + .milliseconds(10)) == [])
            let rest = Array(inputs.dropFirst(length)) + typed("q")
            let gap = Duration.milliseconds(length == 1 ? 90 : 300)
            #expect(reader.keys(in: rest, at: now + gap) == [key, "q"])
        }
    }

    @Test("What comes long after a sequence that was cut off stands for itself")
    func late() {
        var reader = KeyReader()
        let now = ContinuousClock.now
        #expect(reader.keys(in: typed("\u{1b}[1;"), at: now) == [])
        #expect(reader.keys(in: typed("q"), at: now + .milliseconds(600)) == ["q"])
        // Alt and a bracket, typed by a person.
        #expect(reader.keys(in: typed("\u{1b}["), at: now + .seconds(2)) == [])
        #expect(reader.keys(in: typed("q"), at: now + .milliseconds(2_150)) == ["q"])
    }

    @Test("What cannot be in a sequence cuts it off", arguments: ["[\u{03}", "[1;\u{03}"])
    func cutOff(sequence: String) {
        #expect(Self.keys(in: typed("\u{1b}" + sequence)) == [.control("c")])
        #expect(Self.keys(in: typed("\u{1b}[1") + [.key(.up)]) == [.up])
    }

    // MARK: Replies

    private static let replies = [
        "P>|iTerm2 3.5.0\u{1b}\\", "P>|tmux 3.4\u{1b}\\", "P1$r0 q\u{1b}\\",
        "]11;rgb:1e1e/1e1e/2e2e\u{07}", "]lmy\rtitle\u{1b}\\", "_Gi=1;OK\u{1b}\\",
        "^quit now\u{1b}\\", "Xquit now\u{9c}", "[?62;4c", "[>1;10;0c",
    ].map { "\u{1b}" + $0 }

    @Test(arguments: replies)
    func `A reply is no key, wherever it is cut`(reply: String) {
        #expect(Self.keys(in: typed("a" + reply + reply + "b")) == ["a", "b"])

        for length in 1..<reply.count {
            let pieces = [String(reply.prefix(length)), reply.dropFirst(length) + "b"]
            for milliseconds in [10, 110] {
                // An opening that arrives alone is reported as an Alt key, which does nothing.
                let found = keys(in: pieces, gap: .milliseconds(milliseconds))
                #expect(found.filter { $0 != .alt(Array(reply)[1]) } == ["b"], "\(pieces)")
            }
        }
    }

    @Test(arguments: replies)
    func `A reply is no key if it arrives byte by byte`(reply: String) {
        let pieces = [String(reply.prefix(2))] + (reply.dropFirst(2) + "b").map { String($0) }
        let found = keys(in: pieces, gap: .milliseconds(5))
        #expect(found.filter { $0 != .alt(Array(reply)[1]) } == ["b"])
    }

    @Test func `A long reply is dropped, and so is its late end`() {
        let text = Array(repeating: String(repeating: "q", count: 4_096), count: 20)
        let pieces = ["\u{1b}]52;c;"] + text + ["\u{1b}", "\\b"]
        #expect(keys(in: pieces, gap: .milliseconds(30)) == ["b"])
        #expect(keys(in: ["\u{1b}P>|tm", "ux 3.4\u{1b}\\b"], gap: .seconds(1)) == ["b"])
    }

    @Test(
        arguments: ["]11;rgb:1e", "P>|tmux", "^quit now"],
        [("q", ["q"]), ("\u{1b}", [.escape]), ("\u{1b}[A", [.up]), (":t\r", [":", "t", .enter])]
            as [(String, [Key])])
    func `A reply without its end swallows no later key`(
        start: String, later: (text: String, keys: [Key])
    ) {
        #expect(keys(in: ["\u{1b}" + start, later.text], gap: .milliseconds(150)) == later.keys)
    }

    @Test(arguments: Array("P]_^X"))
    func `An Alt key that could open a reply is prompt, and swallows nothing`(opener: Character) {
        var reader = KeyReader()
        let now = ContinuousClock.now
        #expect(reader.keys(in: typed("\u{1b}\(opener)"), at: now) == [.alt(opener)])
        #expect(reader.keys(in: typed("1"), at: now + .milliseconds(60)) == ["1"])

        #expect(Self.keys(in: typed("\u{1b}\(opener)q")) == [.alt(opener), "q"])
        let afterEscape = keys(in: ["\u{1b}", "\(opener)", "q"], gap: .milliseconds(75))
        #expect(afterEscape == [.escape, .character(opener), "q"])
    }

    @Test(arguments: [
        "\u{90}>q\u{9c}", "\u{98}q\u{9c}", "\u{9d}q\u{07}", "\u{9e}q\u{1b}\\", "\u{9f}Gq\u{9c}",
        "\u{90}\u{1b}\\", "\u{9b}?62;4c", "\u{9b}0 q", "\u{9b}q",
    ])
    func `A reply with 8-bit controls is no key, and swallows none`(reply: String) {
        #expect(Self.keys(in: typed("a" + reply + reply + "b")) == ["a", "b"])
        #expect(Self.keys(in: typed("\u{1b}" + reply + "b")) == [.escape, "b"])

        let single = (reply + "b").map { String($0) }
        #expect(keys(in: single, gap: .milliseconds(40)) == ["b"])
        #expect(keys(in: [String(reply.dropLast()), "q"], gap: .milliseconds(600)) == ["q"])
    }

    @Test func `An 8-bit control ends only a paste that began with one`() {
        let text = "a\u{9b}201~q\u{90}"
        #expect(Self.keys(in: typed("\u{1b}[200~\(text)\u{1b}[201~b")) == [.paste(text), "b"])
        #expect(Self.keys(in: typed("\u{9b}200~q\u{9b}201~\u{9b}A")) == [.paste("q"), .up])
    }

    @Test func `A paste may contain the opening of a reply`() {
        #expect(
            Self.keys(in: typed("\u{1b}[200~\u{1b}]1\u{1b}[201~b")) == [.paste("\u{1b}]1"), "b"])
    }

    /// Returns the keys for inputs that arrive together, and are followed by silence.
    private static func keys(in inputs: [CursesScreen.Input]) -> [Key] {
        var reader = KeyReader()
        let now = ContinuousClock.now
        return reader.keys(in: inputs, at: now) + reader.keys(in: [], at: now + .seconds(1))
    }

    /// Returns the keys for pieces that arrive `gap` apart, with the reader woken at its deadlines.
    private func keys(in pieces: [String], gap: Duration) -> [Key] {
        var (reader, keys, now) = (KeyReader(), [Key](), ContinuousClock.now)
        for piece in pieces {
            keys += reader.keys(in: typed(piece), at: now)
            now += gap
            if let deadline = reader.deadline, deadline < now {
                keys += reader.keys(in: [], at: deadline)
            }
        }
        return keys + reader.keys(in: [], at: now + .seconds(1))
    }

    private func typed(_ text: String) -> [CursesScreen.Input] {
        text.unicodeScalars.map(CursesScreen.Input.character)
    }
}
