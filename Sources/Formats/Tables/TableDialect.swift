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
    /// True if quoted text may span lines only if its closing mark also ends a field. Then a stray
    /// quotation mark, as in `5" disks`, does not swallow the rows below it.
    var expectsStrayQuotes = false
    /// True if fields may be written as Python prints them: in single quotes, with a backslash
    /// before a quotation mark, or as tuples. A dictionary after two fields is no field.
    var hasPythonLiterals = false
    /// If set, quotes may begin anywhere in a field, and their text is replaced by this function's
    /// result. Otherwise, they only count at the start of a field.
    var inlineQuoteTransform: (@Sendable (String) -> String)?
}
