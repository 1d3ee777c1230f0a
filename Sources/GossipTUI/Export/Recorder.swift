import Drawing
import Files

/// The recorder of `--record`, which keeps everything that the dashboard shows: as an animated SVG
/// (`ScreenSVG`) if the file's name ends in `.svg`, and for asciinema (`Asciicast`) if it ends in
/// `.cast`.
///
/// Call `record` for each screen, and `finish` at the end. The output goes to a temporary file,
/// which `finish` renames to the user's path. An asciicast is written as it grows; an SVG is kept
/// in memory, and written only by `finish`.
struct Recorder: ~Copyable {
    /// The limit for an animated SVG, in bytes. Once it is exceeded, later screens are ignored.
    private static let maxSVGBytes = 30_000_000

    private var file: AtomicFile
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
        guard isSVG || path.hasSuffix(".cast") else {
            throw SystemFailure("its name must end in .svg or .cast")
        }
        let file: AtomicFile = try AtomicFile(
            path: path, mayReplaceKinds: [isSVG ? ScreenSVG.fileKind : Asciicast.fileKind])
        self.init(file, isSVG: isSVG)
    }

    private init(_ file: consuming AtomicFile, isSVG: Bool) {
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
