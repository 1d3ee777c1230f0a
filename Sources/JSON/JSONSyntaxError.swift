/// A syntax error in a JSON text.
public struct JSONSyntaxError: Error, Hashable, Sendable {
    /// The offset of the first wrong byte, counted from 0.
    public let offset: Int
    /// A description of the expected syntax.
    public let expected: String
    /// A description of the text found instead.
    public let found: String
}

extension JSONSyntaxError: CustomStringConvertible {
    /// A message such as `byte 17: expected ',' or ']', found the end`.
    public var description: String { "byte \(offset): expected \(expected), found \(found)" }
}
