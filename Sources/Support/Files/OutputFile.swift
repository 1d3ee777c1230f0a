/// The output that an option such as `--output` names: a `DirectOutput` if the path is a stream,
/// such as `-` or a pipe, and otherwise an `AtomicFile`.
package struct OutputFile: ~Copyable {
    // Exactly one of the two is not nil. For `Optional`, see `AtomicFile.writeFailure`.
    private let stream: Optional<DirectOutput>
    private var file: Optional<AtomicFile>

    /// Opens the output. An existing file is replaced only if it is empty or of one of the `kinds`.
    package init(path: String, mayReplaceKinds kinds: [FileKind]) throws(SystemFailure) {
        if DirectOutput.isStream(path) {
            let stream = try DirectOutput(path: path)
            self.init(stream: stream, file: nil)
        } else {
            let file = try AtomicFile(path: path, mayReplaceKinds: kinds)
            self.init(stream: nil, file: file)
        }
    }

    private init(stream: DirectOutput?, file: consuming AtomicFile?) {
        self.stream = stream
        self.file = file
    }

    /// Throws if the output could not be opened now, and changes nothing. Call it before long work
    /// whose result is written only at the end.
    package static func checkWritable(
        _ path: String, mayReplaceKinds kinds: [FileKind]
    ) throws(SystemFailure) {
        if DirectOutput.isStream(path) {
            try DirectOutput.checkWritable(path)
        } else {
            _ = try AtomicFile(path: path, mayReplaceKinds: kinds)
        }
    }

    package var isTerminal: Bool { stream?.isTerminal ?? false }

    package mutating func write(_ text: String) throws(SystemFailure) {
        try write(Array(text.utf8))
    }

    package mutating func write(_ bytes: [UInt8]) throws(SystemFailure) {
        try stream?.write(bytes)
        try file?.write(bytes)
    }

    /// Completes the output; see `AtomicFile.finish`.
    package consuming func finish() throws(SystemFailure) {
        try file.take()?.finish()
    }
}
