import Testing
import Text

@testable import Files

@Suite struct TerminalTextTests {
    @Test(arguments: [
        ("\u{1B}[2J", "\\u{1b}[2J"), ("a\u{7}b\u{9B}", "a\\u{7}b\\u{9b}"), ("\0\r", "\\u{0}\\u{d}"),
        // It would show the rest from right to left.
        ("a\u{202E}b", "a\\u{202e}b"), ("a\u{200B}\u{2028}", "a\\u{200b}\\u{2028}"),
    ])
    func whatTerminalsObeyIsWrittenOut(text: String, shown: String) {
        #expect(text.terminalEscaped == shown)
        #expect(text.displayWidth == shown.count)
    }

    @Test(arguments: ["", "n0 → n1\n\té", "東京", "👩‍💻", "e\u{301}", "סין", "🏴󠁧󠁢󠁥󠁮󠁧󠁿"])
    func everythingElseStaysAsItIs(text: String) {
        #expect(text.terminalEscaped == text)
    }

    /// Widths as `wcswidth` of glibc 2.36 has them in a UTF-8 locale.
    @Test(arguments: [
        ("n0", 2), ("é", 1), ("e\u{301}", 1), ("東京", 4), ("ｱ", 1), ("Ａ", 2), ("한국", 4),
        ("😀", 2), ("→●⣿█", 4), ("🇩🇪", 2), ("⌚", 2), ("中a文", 5), ("、。", 4), ("٣", 1),
    ])
    func wideCharactersTakeTwoColumns(text: String, columns: Int) {
        #expect(text.displayWidth == columns)
    }
}
