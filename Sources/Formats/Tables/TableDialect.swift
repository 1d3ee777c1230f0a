/// The conventions that a kind of table adds to CSV (RFC 4180), which `TableReader` always follows.
///
/// For example, an edge list may have comments and Python literals, as in `a b {'weight': 5}`,
/// whereas the default dialect has neither.
struct TableDialect: Sendable {
    /// The places where a comment may begin.
    enum Comments: Sendable {
        case never
        /// `#` ends a line wherever it is, even in quotes.
        case anywhere
        /// `#`, `%` and `//` begin a line that is a comment; `#` and `//` may also follow a field.
        case betweenFields
    }

    /// The characters that may separate fields, in order of preference.
    var separators: [Unicode.Scalar] = ["\t", ";", ","]
    /// True if each row has its own separator: the first of `separators` that it has outside
    /// quotes, or else white space.
    var hasSeparatorPerRow = false
    var comments = Comments.never
    /// True if the file may have stray quotation marks, which must not swallow the rows below them.
    /// Quoted text may then span lines only if its closing mark is at the end of a field.
    var expectsStrayQuotes = false
    /// True if fields may be written as Python prints them: in single quotes, with a backslash
    /// before a quotation mark, or as tuples. A dictionary after two or more fields, as in
    /// `a b {'weight': 5}`, is kept apart from the row's fields.
    var hasPythonLiterals = false
    /// The replacement for quoted text, such as `Sao-Paulo` for `"Sao Paulo"`. With this function,
    /// a quote may begin anywhere in a field; without it, only at the start of a field.
    var inlineQuoteTransform: (@Sendable (String) -> String)?
}
