/// An error about a file, a stream or a run: a sentence that says what is wrong and how to correct
/// it. Programs print it without the usage message, which would not help.
package struct InputFailure: Error, Equatable, CustomStringConvertible {
    package let description: String

    package init(_ description: String) {
        self.description = description
    }
}
