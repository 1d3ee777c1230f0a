import Drawing
import Files
import Platform

/// The recorder of `--record`, which keeps everything that the dashboard shows: as an animated SVG
/// (`ScreenSVG`) if the file's name ends in `.svg`, and for asciinema (`Asciicast`) if it ends in
/// `.cast` or is a stream, such as a pipe.
///
/// Call `record` for each screen, and `finish` at the end. A file appears only then. An
/// asciicast is written as it grows; an SVG is kept in memory, and written only by `finish`.
struct Recorder: ~Copyable {
    /// The limit for an animated SVG, in bytes. Once it is exceeded, later screens are ignored.
    private static let maxSVGBytes = 30_000_000

    private var file: OutputFile
    private let isSVG: Bool
    /// The encoder of an asciicast; unused for an SVG.
    private var encoder = Asciicast()
    /// The animated SVG; nil before the first screen, and unused for an asciicast.
    private var picture: ScreenSVG?
    /// The first error. No screen is recorded after it, but `finish` keeps the earlier screens:
    /// after a failed write, beside any earlier recording.
    private(set) var failure: SystemFailure?

    /// Opens the file. Throws if `path` has other content than an earlier recording of ours.
    init(path: String) throws(SystemFailure) {
        let isSVG: Bool = path.hasSuffix(".svg")
        let isStream: Bool = DirectOutput.isStream(path)
        guard isSVG || isStream || path.hasSuffix(".cast") else {
            throw SystemFailure("its name must end in .svg or .cast")
        }
        let file: OutputFile = try OutputFile(
            path: path, mayReplaceKinds: [isSVG ? ScreenSVG.fileKind : Asciicast.fileKind])
        if file.isTerminal || DirectOutput.isStandardOutput(path) {
            throw SystemFailure(
                "the dashboard needs it for the screen: name a file, or print a recording with "
                    + "'--print 120x40 --format cast'")
        }

        // If the reader of a pipe leaves, only the recording should end.
        if isStream { signal(SIGPIPE, SIG_IGN) }
        self.init(file, isSVG: isSVG)
    }

    private init(_ file: consuming OutputFile, isSVG: Bool) {
        self.file = file
        self.isSVG = isSVG
    }

    /// Records a screen. `time` is in seconds since the start.
    mutating func record(_ canvas: Canvas, in theme: Theme, at time: Double) {
        guard failure == nil else { return }
        if isSVG {
            addToPicture(canvas, in: theme, at: time)
        } else {
            writeToAsciicast(canvas, in: theme, at: time)
        }
    }

    private mutating func writeToAsciicast(_ canvas: Canvas, in theme: Theme, at time: Double) {
        let lines = encoder.lines(showing: canvas, in: theme, at: time)
        guard !lines.isEmpty else { return }
        do {
            try file.write(lines.map { $0 + "\n" }.joined())
        } catch {
            failure = error
        }
    }

    private mutating func addToPicture(_ canvas: Canvas, in theme: Theme, at time: Double) {
        if picture == nil {
            picture = ScreenSVG(canvas, in: theme, at: time)
        } else {
            picture?.add(canvas, in: theme, at: time)
        }

        if let byteCount = picture?.byteCount, byteCount > Self.maxSVGBytes {
            failure = SystemFailure(
                "an animated SVG is limited to \(Self.maxSVGBytes / 1_000_000) MB")
        }
    }

    /// Completes the file. Returns nil on success, and otherwise the end of a sentence about the
    /// file, such as "was not written: …".
    consuming func finish() -> String? {
        do throws(SystemFailure) {
            if let picture { try file.write(picture.text + "\n") }
            try file.finish()
        } catch {
            return "was not written: \(error)"
        }
        guard let failure else { return nil }
        return "has only the start of the session: \(failure)"
    }
}
