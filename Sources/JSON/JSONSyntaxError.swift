/// A syntax error in a JSON text.
package struct JSONSyntaxError: Error, Hashable, Sendable {
    /// The offset of the first wrong byte, counted from 0.
    package let offset: Int
    /// A description of the expected syntax.
    package let expected: String
    /// A description of the text found instead.
    package let found: String
}

extension JSONSyntaxError: CustomStringConvertible {
    /// A message such as `byte 17: expected ',' or ']', found the end`.
    package var description: String { "byte \(offset): expected \(expected), found \(found)" }
}
