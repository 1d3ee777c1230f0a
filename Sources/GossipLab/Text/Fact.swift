import Engine
import Files
import Text

/// One fact of a report: a name in a column of its own, and the text beside it.
///
///     challenge 3e passed
///     digest       bbc3f19cfe9eca01
///
/// A long text continues on further lines, with an empty name. Words that must stay together, such
/// as a number and its unit, are joined by `nonBreakingSpace`, which `lines` prints as a space.
///
/// The extensions create the facts that several reports share. A failable initializer returns nil
/// if its fact does not apply.
struct Fact {
    static let nonBreakingSpace = "\u{A0}"

    static let nameWidth = 12

    let name: String
    let text: String

    init(_ name: String, _ text: String) {
        self.name = name
        self.text = text
    }

    /// Returns a fact for each of `texts`. Only the first has the `name`, so that they read as one.
    static func group(_ name: String, texts: [String]) -> [Fact] {
        texts.enumerated().map { index, text in Fact(index == 0 ? name : "", text) }
    }

    /// Returns ` (mean of 5 runs)`, to end a text whose numbers are means; empty for one run.
    static func meanRemark(runCount: Int) -> String {
        guard runCount > 1 else { return "" }
        return " " + "(mean of \(runCount.groupedWithNoun("run")))".nonBreaking
    }

    /// Returns the fact with `names` in place of the nodes' default names, such as `n0`.
    func withNodeNames(_ names: NodeNames) -> Fact { Fact(names.naming(name), names.naming(text)) }

    /// The fact in one line of any length. A line break in the text, such as in a file's name, is
    /// not kept, because the rest would look like another fact.
    var line: String { (name.padded(to: Self.nameWidth) + " " + text).onOneLine }

    /// Returns the fact in lines of at most `columns` characters; only a longer word exceeds them.
    func lines(columns: Int = 80) -> [String] { wrapped(to: columns).map(\.line) }

    /// Returns the lines of a fact whose `paragraphs` each begin a line; none without paragraphs.
    static func lines(_ name: String, paragraphs: [String]) -> [String] {
        group(name, texts: paragraphs).flatMap { $0.lines() }
    }

    func wrapped(to columns: Int = 80) -> [Fact] {
        // Some texts separate their items by two spaces. Wrapping would reduce these to one, so the
        // first is made non-breaking.
        let protectedText = text.replacing("  ", with: Self.nonBreakingSpace + " ")
        let lines = protectedText.wrapped(to: columns - Self.nameWidth - 1)
        guard !lines.isEmpty else { return [Fact(name, "")] }

        let printableLines = lines.map {
            $0.replacing(Self.nonBreakingSpace, with: " ").trimmingTrailingBlanks
        }
        return Self.group(name, texts: printableLines)
    }
}

extension [Fact] {
    var wrappedLines: [String] { flatMap { $0.lines() } }
}

// MARK: Building the text of a fact

extension String {
    var nonBreaking: String { replacing(" ", with: Fact.nonBreakingSpace) }

    /// The text, changed so that a `Fact` breaks it only after commas. A long part between two
    /// commas may still be broken at any space.
    var brokenAtCommas: String {
        let longPartLength = 60
        let parts = split(separator: ", ").map(String.init)
        return parts.map { $0.count < longPartLength ? $0.nonBreaking : $0 }.joined(separator: ", ")
    }
}
