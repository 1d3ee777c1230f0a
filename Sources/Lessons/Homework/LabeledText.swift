import Text

/// A text that is split at the first colon that ends a word: `Ada: link n0 n6` has the label `Ada`.
///
/// The colons of `10:02` and `https://` end no word. The colon of `**Ada:** link n0 n6` does.
struct LabeledText {
    let label: String
    /// The text after the colon, without the stars that end bold type in Markdown.
    let text: String

    /// Returns nil if `source` has no such colon.
    init?(_ source: String) {
        let scalars = source.unicodeScalars
        let colon = scalars.indices.first { index in
            guard scalars[index] == ":" else { return false }
            guard let next = scalars[index...].dropFirst().first else { return true }
            return next == " " || next == "\t" || next == "*"
        }
        guard let colon else { return nil }

        label = String(scalars[..<colon]).trimmed
        text = String(scalars[colon...].dropFirst()).drop { $0 == "*" }.trimmed
    }
}
