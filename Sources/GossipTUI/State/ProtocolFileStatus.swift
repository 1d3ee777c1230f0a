import Engine

/// The output and the mistakes of the protocol files on the screen.
struct ProtocolFileStatus: Hashable {
    /// A line that the file's code has printed.
    struct PrintedEntry: Hashable {
        /// The number of the event that follows the line, which gives its place in the log.
        let number: Int
        let line: NodeLogLine
    }

    /// The mistake that has stopped the run at the moment shown; nil if there is none.
    var failure: ProtocolFailure?
    /// The reason why the latest save cannot be loaded; nil if the run has the latest code.
    var rejectedSave: ProtocolFailure?
    /// The newest printed lines that pass the log's filter, oldest first.
    var printed: [PrintedEntry] = []
}
