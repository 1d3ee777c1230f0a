/// Bracketed paste: the terminal marks the start and the end of a text that the user pastes, which
/// would otherwise look like keys.
enum Paste {
    static let enableSequence = "\u{1b}[?2004h"
    static let disableSequence = "\u{1b}[?2004l"

    static let startMarker = inputs("\u{1b}[200~")
    static let endMarker = inputs("\u{1b}[201~")

    /// The pause after which a paste counts as over, even if its end mark has not arrived.
    static let maxGap = Duration.seconds(2)
    /// The shorter pause after which a key that arrives alone counts as typed by the user. That
    /// key, too, ends a paste whose end mark has not arrived.
    static let typingGap = Duration.milliseconds(100)

    private static func inputs(_ text: String) -> [CursesScreen.Input] {
        text.unicodeScalars.map(CursesScreen.Input.character)
    }
}
