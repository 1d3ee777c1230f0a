import Files

extension Exports {
    /// A kind of file that the dashboard exports; the raw value is its extension.
    ///
    /// Each kind recognizes its earlier exports, so as not to overwrite the user's other files.
    enum Kind: String, CaseIterable {
        /// The session (the scenario and the user's commands) with its statistics.
        case json
        /// The statistics as a table.
        case csv
        /// The screen as text.
        case txt
        /// The screen as a picture.
        case svg
        /// The last minute of the screen.
        case cast

        /// The patterns of the existing files that an export of this kind may replace. A pattern
        /// has the start of the file, with `%` for any number or version, and may test its text.
        var replaceableFileKinds: [FileKind] {
            switch self {
            case .json: Self.sessionPatterns
            case .csv: MetricsTable.fileKinds + CurveTable.fileKinds
            case .txt: [Self.screenPattern]
            case .svg: [ScreenSVG.fileKind]
            case .cast: [Asciicast.fileKind]
            }
        }

        /// The two patterns of a session file: with the line `"engine"`, and without it. A session
        /// that the user has opened and continued may be saved under its old name.
        private static let sessionPatterns: [FileKind] = ["  \"engine\": %,\n", ""].map {
            engineLine in
            let prefix = "{\n  \"version\": \"%\",\n\(engineLine)  \"scenario\": {\n"
            return FileKind(prefix: prefix, isUpdatedInPlace: true) { text in
                // The JSON report of a run begins in the same way, but has no commands.
                text.contains("\n  \"commands\": [")
            }
        }

        /// The pattern of a screen, whose first line ends with the clock, such as `0:12.50`, or
        /// with the number of a value, such as `value 3`.
        private static let screenPattern = FileKind(prefix: " GossipTUI  ") {
            $0.prefixMatch(of: /.*  ([0-9:]+\.[0-9]{2}|value [0-9]+) *\n/) != nil
        }

        /// Writes `text` and a line break to `path`. An existing file is replaced only if it is
        /// empty, of this kind, or one of `ownFiles`, which earlier exports wrote.
        func write(
            _ text: String, to path: String, ownFiles: Set<FileVersion> = []
        ) throws(SystemFailure) {
            var file = try AtomicFile(
                path: path, mayReplaceKinds: replaceableFileKinds, orFiles: ownFiles)
            try file.write(text + "\n")
            try file.finish()
        }
    }
}
